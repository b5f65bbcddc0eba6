//! Chooses among the alternative sets of exercises that meet a practice goal.

use backlings_course::{Course, Exercise, Practice};
use backlings_progress::Progress;

use crate::is_optional;

/// One set of exercises that meet a practice goal.
#[derive(Debug)]
pub struct Alternative<'c> {
    pub exercises: Vec<&'c Exercise>,
    /// How many of them are required.
    pub needed: usize,
    /// Whether the goal asks for more, but these are all that the learner's languages have.
    pub is_capped: bool,
}

impl Alternative<'_> {
    fn is_complete(&self, progress: &Progress) -> bool {
        let done = self
            .exercises
            .iter()
            .filter(|it| progress.is_done(&it.name));
        self.needed > 0 && done.count() >= self.needed
    }

    /// Returns whether the learner can complete this alternative without an optional exercise.
    pub fn is_open(&self, progress: &Progress) -> bool {
        let open = self
            .exercises
            .iter()
            .filter(|it| !is_optional(progress, it));
        open.count() >= self.needed.min(self.exercises.len())
    }
}

/// Returns the alternative that the learner has completed, or else the first one in their languages.
/// If all of them need Rust, it returns the goal's own exercises.
pub fn best_alternative<'c>(
    course: &'c Course,
    progress: &Progress,
    practice: &Practice,
) -> Alternative<'c> {
    let mut alternatives = vec![own_exercises(course, progress, practice)];
    alternatives.extend(practice.alternatives.iter().map(|names| Alternative {
        exercises: names.iter().filter_map(|it| course.exercise(it)).collect(),
        needed: names.len(),
        is_capped: false,
    }));
    let complete = alternatives.iter().position(|it| it.is_complete(progress));
    let open = || alternatives.iter().position(|it| it.is_open(progress));
    alternatives.swap_remove(complete.or_else(open).unwrap_or(0))
}

/// Returns the exercises that a goal itself selects. A filter selects whatever the course has on a
/// subject, so the part of that which the learner can pass will do.
fn own_exercises<'c>(course: &'c Course, progress: &Progress, goal: &Practice) -> Alternative<'c> {
    let selected = course.practice(goal);
    let can_pass = |it: &Exercise| !is_optional(progress, it) && !progress.is_bypassed(&it.name);
    let mut passable = selected.clone();
    passable.retain(|it| goal.exercises.contains(&it.name) || can_pass(it));

    // If the learner's languages have only some of what the goal asks for, that is enough.
    let goal_count = goal.count.unwrap_or(1);
    let falls_short = |count: usize| count > 0 && count < goal_count;
    let in_own_languages = selected
        .iter()
        .filter(|it| progress.languages.version_of(it).is_some())
        .count();
    let lacks_versions = falls_short(in_own_languages) && !goal.planned;
    if lacks_versions && falls_short(passable.len()) {
        return Alternative {
            needed: passable.len(),
            exercises: passable,
            is_capped: true,
        };
    }

    let exercises = if passable.len() >= goal_count {
        passable
    } else {
        selected
    };
    Alternative {
        needed: goal.count.unwrap_or(exercises.len()),
        exercises,
        is_capped: false,
    }
}
