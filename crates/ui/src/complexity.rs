//! Renders the feedback on an answer about time or space complexity.

use backlings_course::Resource;
use backlings_study::interview::ComplexityAnswer;

use super::{Mark, Style, sanitize};

/// Explains what the feedback is based on.
pub const DISCLAIMER: &str = "Complexity answers are compared with the reference solution and \
    common alternatives. Your code isn't analyzed, so its complexity may differ.";

/// Says in one line whether an answer matches the reference solution.
pub fn feedback(resource: Resource, answer: &ComplexityAnswer, style: &Style) -> String {
    let reference = &answer.reference;
    let (mark, message) = match (&answer.answer, answer.accepted) {
        (Some(text), true) => (Mark::Passed, format!("{text} is accepted")),
        (Some(text), false) => (Mark::Failed, format!("{text} doesn't match")),
        (None, _) => (Mark::Pending, "skipped".into()),
    };
    let message = format!("{}: {message} (reference: {reference})", resource.name());
    let message = sanitize::one_line(&message, &Style::plain());
    format!("{} {message}", style.sign(mark))
}
