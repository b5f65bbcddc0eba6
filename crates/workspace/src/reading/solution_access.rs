//! Decides whether the learner may see a solution, and whether that counts as help.

use backlings_course::Exercise;
use backlings_progress::{Entry, Event, PartNumber, Progress, StateError, Store};
use backlings_study::passed_parts;
use jiff::Timestamp;

/// What it takes to see an exercise's solution.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SolutionAccess {
    /// The learner hasn't solved this problem, so it takes the last hint or `--spoil`. Seeing it counts
    /// as help.
    #[default]
    Locked,
    /// They are solving it again in a review. They may see it, but that counts as help.
    InReview,
    /// They have passed, so seeing it doesn't count.
    Free,
}

impl SolutionAccess {
    pub fn of(progress: &Progress, exercise: &Exercise) -> Self {
        let name = &exercise.name;
        // The review of an incident draws a cause that the learner hasn't found yet.
        let has_several_causes = !exercise.causes().is_empty();

        if !progress.has_passed_own_tests(name) {
            Self::Locked
        } else if !progress.in_review(name) {
            Self::Free
        } else if has_several_causes {
            Self::Locked
        } else {
            Self::InReview
        }
    }
}

/// Records that the learner has seen the solution to an exercise or to its `part`, if that counts as help.
///
/// # Errors
/// Fails if the history can't be written.
pub fn record_solution_use(
    exercise: &Exercise,
    part: Option<PartNumber>,
    store: &mut Store,
) -> Result<(), StateError> {
    if SolutionAccess::of(store.progress(), exercise) == SolutionAccess::Free {
        return Ok(());
    }

    let name = &exercise.name;
    match part {
        Some(part) if part.number <= passed_parts(store, exercise) => Ok(()),
        Some(part) => store.record_part_solution(name, part),
        None => store.record(&Entry::event(Timestamp::now(), name, Event::Solution)),
    }
}
