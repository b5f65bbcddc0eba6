//! Handles the context that a failing test prints after its panic message.
//!
//! Only Rust's note about backtraces marks the end of a message, and only the first panic in a
//! process has that note. The context therefore ends up in the output of whichever test fails
//! first, and in the message of every other test. A record can have the hash of either form.

use std::collections::BTreeSet;

use backlings_course::ExpectedFailures;

use super::{hash, hash_with_transcript};
use crate::Failure;
use crate::markers::{CONTEXT_LINE, SIMULATION_TRACE};

/// Rewrites the recorded hashes as if the tests had failed in the same order as in this run, and as
/// if this release had recorded them.
pub fn align(signatures: &mut ExpectedFailures, failures: &[Failure]) {
    for failure in failures {
        let other = other_form(failure);
        let forms = other.iter().chain([&failure.message]);
        let hashes = Vec::from_iter(forms.flat_map(|it| [hash(it), hash_with_transcript(it)]));
        for known in signatures.wrong.values_mut().chain([&mut signatures.stub]) {
            if let Some(recorded) = known.messages.get_mut(&failure.test)
                && hashes.contains(recorded)
            {
                *recorded = hash(&failure.message);
            }
        }
    }
}

/// Returns the hashes of a failure's message with and without the context.
pub(crate) fn hashes(failure: &Failure) -> BTreeSet<String> {
    let other = other_form(failure);
    let forms = other.iter().chain([&failure.message]);
    forms.map(|form| hash(form)).collect()
}

/// Returns the message without the context if it includes it, and with the context if it doesn't.
fn other_form(failure: &Failure) -> Option<String> {
    let message = &failure.message;
    if let Some(start) = context_start(message) {
        return Some(message[..start].to_string());
    }
    let output = format!("\n{}", failure.output);
    let start = context_start(&output)?;
    Some(format!("{message}{}", &output[start..]))
}

/// Returns the index of the line break before the context.
fn context_start(text: &str) -> Option<usize> {
    let input = text.find(&format!("\n{CONTEXT_LINE}"));
    let trace = text.find(SIMULATION_TRACE);
    [input, trace].into_iter().flatten().min()
}

#[cfg(test)]
mod tests {
    use backlings_course::ExpectedFailure;

    use super::*;

    #[test]
    fn a_record_that_hashed_the_transcript_still_matches() {
        let failure = Failure {
            test: "a".into(),
            message: "ann: no body\n  transcript for ann (> sent, < received):\n    (empty)".into(),
            ..Failure::default()
        };
        let with = |hash: String| {
            ExpectedFailure::new("tests_failed", vec!["a".into()])
                .with_messages([("a".into(), hash)].into())
        };
        let mut known = ExpectedFailures {
            stub: with(hash("not yet implemented")),
            wrong: [("one".into(), with(hash_with_transcript(&failure.message)))].into(),
        };
        let seen = with(hash(&failure.message));
        assert_eq!(known.recognize(&seen), None);
        align(&mut known, &[failure]);
        assert_eq!(known.recognize(&seen), Some("one"));
    }
}
