//! Says how much of a roadmap or a plan is in Rust, and how to switch.

use backlings_course::{Course, Exercise, Language};
use backlings_study::plan::example_command;
use backlings_workspace::Context;

/// Returns the number of exercises in which the learner writes Rust.
pub(crate) fn count_rust<'c>(exercises: impl IntoIterator<Item = &'c Exercise>) -> usize {
    exercises
        .into_iter()
        .filter(|it| it.needs().writes_rust())
        .count()
}

/// Returns whether the course offers anything in Python instead of Rust.
pub(crate) fn has_python(course: &Course) -> bool {
    let mut exercises = course.exercises().iter();
    exercises.any(|it| it.has_version(Language::Python))
}

/// Describes a roadmap's languages. Returns `None` if the course offers no choice.
pub fn roadmap_note(context: &Context, roadmap: &str) -> Option<String> {
    let (course, progress) = (&context.course, context.store.progress());
    if !has_python(course) {
        return None;
    }
    let mut exercises = course.exercises_in_order(roadmap);
    exercises.retain(|exercise| !course.is_warm_up(exercise));
    let (rust, total) = (count_rust(exercises.iter().copied()), exercises.len());
    let mut note = format!("Rust is needed for {rust} of this roadmap's {total} exercises.");
    if progress.languages.problems().is_rust() {
        let in_python =
            |it: &&&Exercise| it.needs().writes_rust() && it.has_version(Language::Python);
        note += &match exercises.iter().filter(in_python).count() {
            0 => " To write the coding problems for interviews in Python".into(),
            number => format!(" To write {number} of those in Python"),
        };
        note += ", run `backlings plan --language python`.";
    } else {
        note +=
            " The coding problems are in Python; `backlings plan --language rust` switches back.";
        let has_plans = course.guide().is_ok_and(|guide| guide.plan.is_some());
        if has_plans && progress.interview_plan.is_none() {
            note += &format!(
                " For an interview plan without Rust, run {}.",
                example_command()
            );
        }
    }
    Some(note)
}
