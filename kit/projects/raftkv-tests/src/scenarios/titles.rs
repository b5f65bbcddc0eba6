//! Describes the simple cases of a sweep, for the titles of its schedules.

/// Describes a case that is the number of `things`.
pub(super) fn number_of(things: &str) -> impl Fn(usize) -> String {
    move |count| format!("the number of {things} is {count}")
}

/// Describes a case that is true or false.
pub(super) fn either(if_true: &str, if_false: &str) -> impl Fn(bool) -> String {
    move |case| if case { if_true } else { if_false }.into()
}

/// Returns, for example, "1 write" or "2 writes".
pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
