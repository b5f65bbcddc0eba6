//! Scores a coding interview from the learner's history.

use backlings_progress::{Activity, Event, Names, StateError, Store};
use jiff::SignedDuration;

use super::{Mock, Problem};

impl Mock {
    /// Fills in each problem's pass, time and attempts from the history.
    pub fn score(
        &mut self,
        store: &Store,
        activity: &Activity,
        names: &Names,
    ) -> Result<(), StateError> {
        let limit = self.limit();
        let mut problems = self.problems.clone();
        let mut seconds = vec![0; problems.len()];
        let mut hashes: Vec<Vec<String>> = vec![Vec::new(); problems.len()];
        let (mut active, mut since) = (0, 0);
        let mut spend = |index: usize, problem: &Problem, until: SignedDuration| {
            if problem.is_unsolved() {
                seconds[index] += (until.as_secs() - since).max(0).unsigned_abs();
            }
            since = until.as_secs();
        };
        self.history(store, |entry, used| {
            let entry = entry.with_current_name(names);
            let index = problems.iter().position(|one| one.name == entry.exercise);
            let Some(index) = index.filter(|_| used <= limit) else {
                return;
            };
            if entry.is(Event::Open) {
                spend(active, &problems[active], used);
                active = index;
            } else if entry.event.is_empty() && problems[index].is_unsolved() {
                spend(index, &problems[index], used);
                active = index;
                hashes[index].push(entry.hash.to_string());
                problems[index].parts = problems[index].parts.max(entry.parts);
                let effort = activity.exercises.get(&*entry.exercise);
                let rounds = effort.into_iter().flat_map(|effort| &effort.rounds);
                let mut passes = rounds.map(|round| round.at);
                problems[index].passed = passes.find(|at| Some(*at) == entry.time());
            }
        })?;
        let mut unsolved = std::iter::once(active).chain(0..problems.len());
        if let Some(index) =
            unsolved.find(|&index| problems.get(index).is_some_and(Problem::is_unsolved))
        {
            spend(index, &problems[index], self.used().min(limit));
        }
        for ((problem, seconds), mut hashes) in problems.iter_mut().zip(seconds).zip(hashes) {
            // Testing the same code again, for example from a second terminal, isn't a new attempt.
            hashes.dedup();
            problem.parts = problem.parts.filter(|_| problem.is_unsolved());
            problem.seconds = Some(seconds);
            problem.attempts = Some(hashes.len());
        }
        self.problems = problems;
        Ok(())
    }
}
