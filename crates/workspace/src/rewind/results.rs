//! Summarizes how a command has changed the learner's results, for its message.

use std::ops::RangeInclusive;

use backlings_base::text::first_few;
use backlings_course::Course;
use backlings_progress::Progress;
use backlings_study::PassedParts;

/// The exercises in each list are in the course's order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultChanges {
    pub removed_passes: Vec<String>,
    pub added_passes: Vec<String>,
    /// The unfinished exercises that have lost passed parts, each with their numbers.
    pub removed_parts: Vec<(String, RangeInclusive<usize>)>,
    /// The unfinished exercises that have gained passed parts, each with their numbers.
    pub added_parts: Vec<(String, RangeInclusive<usize>)>,
    /// The current exercise, if it has changed.
    pub new_place: Option<String>,
}

impl ResultChanges {
    pub fn between(course: &Course, before: &Progress, after: &Progress) -> Self {
        let mut changes = Self::default();
        for exercise in course.exercises() {
            let name = &exercise.name;
            let parts_before = PassedParts::of(before, exercise).count;
            let parts_after = PassedParts::of(after, exercise).count;
            let is_unfinished = before.awaits_pass(name) && after.awaits_pass(name);

            if before.is_done(name) && !after.is_done(name) {
                changes.removed_passes.push(name.clone());
            } else if after.is_done(name) && !before.is_done(name) {
                changes.added_passes.push(name.clone());
            } else if is_unfinished && parts_after < parts_before {
                let numbers = parts_after + 1..=parts_before;
                changes.removed_parts.push((name.clone(), numbers));
            } else if is_unfinished && parts_after > parts_before {
                let numbers = parts_before + 1..=parts_after;
                changes.added_parts.push((name.clone(), numbers));
            }
        }

        if after.current != before.current {
            changes.new_place.clone_from(&after.current);
        }
        changes
    }

    /// Returns at most one sentence for each kind of change, apart from the place.
    pub fn describe(&self) -> Vec<String> {
        let sentences = [
            passes(&self.removed_passes).map(|it| format!("Removed {it}.")),
            parts(&self.removed_parts).map(|it| format!("Removed {it}.")),
            passes(&self.added_passes).map(|it| format!("Restored {it}.")),
            parts(&self.added_parts).map(|it| format!("Restored {it}.")),
        ];
        sentences.into_iter().flatten().collect()
    }
}

fn passes(names: &[String]) -> Option<String> {
    match names {
        [] => None,
        [name] => Some(format!("your pass of {name}")),
        _ => Some(format!("{} passes: {}", names.len(), first_few(names))),
    }
}

fn parts(exercises: &[(String, RangeInclusive<usize>)]) -> Option<String> {
    let names = Vec::from_iter(exercises.iter().map(|(name, _)| name.clone()));
    match exercises {
        [] => None,
        [(name, numbers)] if numbers.start() == numbers.end() => {
            Some(format!("your pass of part {} of {name}", numbers.start()))
        }
        [(name, numbers)] => Some(format!(
            "your passes of parts {} to {} of {name}",
            numbers.start(),
            numbers.end()
        )),
        _ => Some(format!("the passed parts of {}", first_few(&names))),
    }
}
