//! Finds the subjects in which the learner needed the most help, and what to do about each.

use std::cmp::Reverse;

use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::{Activity, Progress, Round};

const MAX_SUBJECTS: usize = 3;
/// Seeing a solution counts as much as this many hints.
const SOLUTION_WEIGHT: u32 = 4;
/// A subject that took less help than this many hints isn't weak.
const MIN_WEIGHT: u32 = 2;

/// A chapter or, for the exercises that have none, a topic.
#[derive(Clone, Debug)]
pub struct WeakSubject<'c> {
    pub title: &'c str,
    /// The number of exercises whose solution the learner saw before they passed.
    pub solutions: u32,
    pub hints: u32,
    pub remedy: Remedy<'c>,
}

/// What clears the exercise that took the most help in a weak subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy<'c> {
    /// Solve this exercise again.
    Review(&'c str),
    /// Finish this exercise, or its review.
    Finish(&'c str),
}

/// An exercise whose latest round took help.
struct Helped<'c, 'a> {
    subject: &'c str,
    round: &'a Round,
    remedy: Remedy<'c>,
}

/// Returns the weakest few subjects, weakest first. Only an exercise's latest round counts, so a review
/// without help clears it. An exercise that has no remedy doesn't count.
pub fn weak_subjects<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
) -> Vec<WeakSubject<'c>> {
    let mut helped_exercises = Vec::new();
    for exercise in course.exercises() {
        if let Some(round) = latest_round(progress, activity, &exercise.name)
            && weight(round) > 0
            && let Some(remedy) = remedy(progress, exercise)
        {
            helped_exercises.push(Helped {
                subject: course.subject_of(exercise),
                round,
                remedy,
            });
        }
    }
    helped_exercises.sort_by_key(|it| (it.subject, Reverse(weight(it.round))));

    // Each group is one subject, and starts with the exercise that took the most help.
    let total_weight =
        |group: &[Helped<'_, '_>]| group.iter().map(|it| weight(it.round)).sum::<u32>();
    let latest_start = |group: &[Helped<'_, '_>]| group.iter().map(|it| it.round.began).max();
    let mut groups: Vec<_> = helped_exercises
        .chunk_by(|one, next| one.subject == next.subject)
        .collect();
    groups.retain(|group| total_weight(group) >= MIN_WEIGHT);
    groups.sort_by_key(|group| Reverse((total_weight(group), latest_start(group))));
    groups.truncate(MAX_SUBJECTS);

    let describe = |group: &[Helped<'c, '_>]| WeakSubject {
        title: group[0].subject,
        solutions: group.iter().map(|it| u32::from(it.round.solution)).sum(),
        hints: group.iter().map(|it| it.round.hints).sum(),
        remedy: group[0].remedy,
    };
    groups.into_iter().map(describe).collect()
}

fn latest_round<'a>(progress: &Progress, activity: &'a Activity, name: &str) -> Option<&'a Round> {
    let effort = activity.exercises.get(name)?;
    if progress.is_done(name) {
        effort.rounds.last()
    } else if effort.has_own_code {
        effort.open_round()
    } else {
        None
    }
}

fn weight(round: &Round) -> u32 {
    round.hints + SOLUTION_WEIGHT * u32::from(round.solution)
}

/// Returns `None` if the learner can't work on the exercise, or has passed one that can't be reviewed,
/// such as a stage.
fn remedy<'c>(progress: &Progress, exercise: &'c Exercise) -> Option<Remedy<'c>> {
    let name = &exercise.name;
    if progress.is_skipped(name) || progress.is_waiting(name) || unavailable(exercise).is_some() {
        return None;
    }

    if progress.awaits_pass(name) {
        return Some(Remedy::Finish(name));
    }
    exercise.can_be_reviewed().then_some(Remedy::Review(name))
}

#[cfg(test)]
mod tests {
    use backlings_progress::{Entry, Event, Store};
    use jiff::Timestamp;

    use super::*;
    use crate::fixture::course;

    struct Learner {
        store: Store,
        _dir: tempfile::TempDir,
    }

    impl Learner {
        /// Returns a learner who has tried an exercise and seen its solution.
        fn stuck_at(name: &str) -> Self {
            let dir = tempfile::tempdir().unwrap();
            let (store, _) = Store::open(&dir.path().join("state")).unwrap();
            let mut learner = Self { store, _dir: dir };

            learner.attempt(name, "tests_failed");
            let solution = Entry::event(Timestamp::now(), name, Event::Solution);
            learner.store.record(&solution).unwrap();
            learner
        }

        fn attempt(&mut self, name: &str, verdict: &str) {
            let time = std::time::Duration::ZERO;
            let entry = Entry::judged(Timestamp::now(), name, verdict, time, time, "ab");
            self.store.record(&entry).unwrap();
        }

        fn remedies(&self) -> Vec<Remedy<'static>> {
            let activity = crate::activity(course(), &self.store).unwrap();
            let subjects = weak_subjects(course(), self.store.progress(), &activity);
            subjects.iter().map(|it| it.remedy).collect()
        }
    }

    #[test]
    fn following_the_remedies_clears_a_subject_however_long_its_exercise_is() {
        for name in ["two_sum", "dynamic_array"] {
            let mut learner = Learner::stuck_at(name);
            assert_eq!(learner.remedies(), [Remedy::Finish(name)]);

            learner.attempt(name, "passed");
            assert_eq!(learner.remedies(), [Remedy::Review(name)]);

            learner.store.review(name, "ab", Timestamp::now()).unwrap();
            assert_eq!(learner.remedies(), [Remedy::Finish(name)]);

            learner.attempt(name, "passed");
            assert_eq!(learner.remedies(), []);
        }
    }

    #[test]
    fn a_stage_is_only_a_weak_spot_until_it_passes() {
        let mut learner = Learner::stuck_at("chat_echo");
        learner.attempt("chat_echo", "passed");
        assert_eq!(learner.remedies(), []);
    }

    #[test]
    fn a_skipped_exercise_is_not_a_weak_spot() {
        let mut learner = Learner::stuck_at("two_sum");
        let skip = |progress: &mut Progress| progress.set_skipped("two_sum", true);
        learner.store.update(skip).unwrap();
        assert_eq!(learner.remedies(), []);
    }
}
