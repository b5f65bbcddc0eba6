//! Scores a coding interview from the learner's history.

use backlings_progress::{Activity, Entry, Event, Names, StateError, Store};
use jiff::{SignedDuration, Timestamp};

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
        let mut stopwatch = Stopwatch {
            seconds: vec![0; problems.len()],
            since: 0,
        };
        let mut code_hashes: Vec<Vec<String>> = vec![Vec::new(); problems.len()];
        let mut active_index = 0;

        self.history(store, |entry, elapsed| {
            if elapsed > limit {
                return;
            }
            let entry = entry.with_current_name(names);
            let Some(index) = problems
                .iter()
                .position(|problem| problem.name == entry.exercise)
            else {
                return;
            };

            // Opening a problem ends the time on the previous one. A verdict charges it to the problem tested.
            let is_verdict = entry.event.is_empty();
            if entry.is(Event::Open) {
                stopwatch.charge(active_index, &problems[active_index], elapsed);
                active_index = index;
            } else if is_verdict && problems[index].is_unsolved() {
                let problem = &mut problems[index];
                stopwatch.charge(index, problem, elapsed);
                active_index = index;

                code_hashes[index].push(entry.hash.to_string());
                problem.parts = problem.parts.max(entry.parts.or(entry.subdivided_parts));
                problem.passed = pass_time(activity, &entry);
            }
        })?;

        // The remaining time goes to the active problem, or else to the first unsolved one.
        let last_index = if problems.get(active_index).is_some_and(Problem::is_unsolved) {
            Some(active_index)
        } else {
            problems.iter().position(Problem::is_unsolved)
        };
        if let Some(index) = last_index {
            stopwatch.charge(index, &problems[index], self.used().min(limit));
        }

        for (index, problem) in problems.iter_mut().enumerate() {
            // Testing the same code again, for example from a second terminal, isn't a new attempt.
            code_hashes[index].dedup();
            problem.attempts = Some(code_hashes[index].len());
            problem.seconds = Some(stopwatch.seconds[index]);
            if !problem.is_unsolved() {
                problem.parts = None;
            }
        }
        self.problems = problems;
        Ok(())
    }
}

/// Divides an interview's time among its problems.
struct Stopwatch {
    /// The time spent on each problem.
    seconds: Vec<u64>,
    /// The second of the interview up to which the time has been divided.
    since: i64,
}

impl Stopwatch {
    /// Adds the time up to `until` to a problem, unless it is solved.
    fn charge(&mut self, index: usize, problem: &Problem, until: SignedDuration) {
        if problem.is_unsolved() {
            self.seconds[index] += (until.as_secs() - self.since).max(0).unsigned_abs();
        }
        self.since = until.as_secs();
    }
}

/// Returns the time of a verdict if it completed a round.
fn pass_time(activity: &Activity, entry: &Entry<'_>) -> Option<Timestamp> {
    let effort = activity.exercises.get(&*entry.exercise)?;
    entry
        .time()
        .filter(|at| effort.rounds.iter().any(|round| round.at == *at))
}
