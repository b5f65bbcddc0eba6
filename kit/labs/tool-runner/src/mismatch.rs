//! Words a wrong value the same way in every lab.

use std::fmt::Display;

use test_events::Facts;

/// Returns the message for a `problem`, followed by both values, and reports them to backlings.
pub fn mismatch(problem: &str, expected: impl Display, actual: impl Display) -> String {
    let (expected, actual) = (expected.to_string(), actual.to_string());
    let message = format!("{problem}\nexpected: {expected}\nactual:   {actual}");

    let facts = Facts::about(&message).input(problem);
    facts.comparison(&expected, &actual).report();
    message
}
