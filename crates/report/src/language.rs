//! Says how much of a roadmap or a plan is in Rust, and how to switch.

use backlings_course::{Course, Exercise, Language};
use backlings_progress::Progress;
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
    let exercises = backlings_study::offered_exercises(course, context.writes_rust(), roadmap);
    let (rust, total) = (count_rust(exercises.iter().copied()), exercises.len());
    let languages = &progress.languages;
    if languages.problems().is_rust() {
        let in_python =
            |it: &&&Exercise| it.needs().writes_rust() && it.has_version(Language::Python);
        let switch = match exercises.iter().filter(in_python).count() {
            0 => "To switch to Python".into(),
            number => format!("To write {number} of those in Python"),
        };
        return Some(format!(
            "Rust is needed for {rust} of this roadmap's {total} exercises. {switch}, run \
             `backlings roadmap --language python`."
        ));
    }
    let optional = exercises
        .iter()
        .filter(|it| context.is_optional(it))
        .count();
    let rust_note = match (languages.writes_rust(), optional) {
        (true, _) => format!(
            " Rust is needed for {rust} of this roadmap's {total} exercises, which `backlings \
             roadmap --no-rust` makes optional."
        ),
        (false, 0) => String::new(),
        (false, _) => format!(
            " The roadmap's {} only in Rust, so you read their chapters instead. `backlings \
             roadmap --rust` adds them.",
            match optional {
                1 => "one other exercise exists".into(),
                _ => format!("{optional} other exercises exist"),
            }
        ),
    };
    Some(format!(
        "The exercises are in {}.{rust_note}",
        languages.problems()
    ))
}

/// Returns the mark for an exercise in which a learner of another language would write Rust.
pub fn rust_mark(progress: &Progress, exercise: &Exercise) -> Option<&'static str> {
    if backlings_study::is_optional(progress, exercise) {
        return Some("optional, in Rust");
    }
    backlings_study::requires_switch_to_rust(progress, exercise).then_some("in Rust")
}
