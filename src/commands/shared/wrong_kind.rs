//! The error for a command that only works on one kind of exercise.

use backlings_base::exit::UsageError;
use backlings_course::{Course, Exercise};

/// Says that `exercise` is not `one`, such as "a server", and lists the exercises that are.
pub(crate) fn wrong_kind(
    course: &Course,
    exercise: &Exercise,
    [one, many]: [&str; 2],
    is_of_kind: impl Fn(&Exercise) -> bool,
) -> UsageError {
    let names: Vec<&str> = course
        .exercises()
        .iter()
        .filter(|other| is_of_kind(other))
        .map(|other| other.name.as_str())
        .collect();
    let others = match names.as_slice() {
        [] => format!("This course has no {many}."),
        names => format!("These exercises are {many}: {}", names.join(", ")),
    };

    let name = &exercise.name;
    UsageError(format!(
        "{name} is not {one}; run its tests with `backlings run {name}`\n{others}"
    ))
}
