//! Matches the hashes that earlier releases recorded for a Rust test's message.
//!
//! A message includes what the test printed after its panic, such as its input. Releases up to 0.19 left
//! that out for whichever test panicked first, so a record can have the hash of the first lines alone.

use std::collections::BTreeSet;

use backlings_course::{ExpectedFailures, Runner};

use super::{hash, hash_with_transcript};
use crate::{Failure, Verdict};

/// How many lines a panic's own message is assumed to have at most. Each one costs a hash.
const MAX_LINES: usize = 100;

/// Rewrites the recorded hashes of the verdict's messages as if this release had recorded them.
pub fn align(signatures: &mut ExpectedFailures, verdict: &Verdict) {
    for failure in &verdict.failures {
        let current = hash(&failure.message);
        let older = BTreeSet::from_iter(forms(failure, verdict.runner).map(hash_with_transcript));

        for known in signatures.wrong.values_mut().chain([&mut signatures.stub]) {
            if let Some(recorded) = known.messages.get_mut(&failure.test)
                && older.contains(recorded)
            {
                recorded.clone_from(&current);
            }
        }
    }
}

/// Returns the hashes that a record can have for a failure's message.
pub(crate) fn hashes(failure: &Failure, runner: Runner) -> BTreeSet<String> {
    forms(failure, runner).map(hash).collect()
}

/// Returns the message up to the end of each line where a panic's own message may end.
fn forms(failure: &Failure, runner: Runner) -> impl Iterator<Item = &str> {
    let message = failure.message.as_str();
    let lines = if runner.uses_cargo() { MAX_LINES } else { 0 };

    let line_ends = message.match_indices('\n').take(lines);
    line_ends.map(|(end, _)| &message[..end]).chain([message])
}

#[cfg(test)]
mod tests {
    use backlings_course::ExpectedFailure;

    use super::*;

    /// Returns whether a wrong answer with this `recorded` hash explains a failure.
    fn matches(recorded: String, message: &str, runner: Runner) -> bool {
        let with = |hash: String| {
            ExpectedFailure::new("tests_failed", vec!["a".into()])
                .with_messages([("a".into(), hash)].into())
        };
        let mut known = ExpectedFailures {
            stub: with(hash("not yet implemented")),
            wrong: [("one".into(), with(recorded))].into(),
        };
        let verdict = Verdict {
            runner,
            failures: vec![Failure {
                test: "a".into(),
                message: message.into(),
                ..Failure::default()
            }],
            ..Verdict::default()
        };

        align(&mut known, &verdict);
        known.recognize(&with(hash(message))).is_some()
    }

    #[test]
    fn a_record_matches_with_or_without_what_followed_the_panic() {
        let message = "left: 1\nright: 2\nin: two readers (seed 3)";

        assert!(matches(hash(message), message, Runner::Rust));
        assert!(matches(hash("left: 1\nright: 2"), message, Runner::Rust));
        assert!(!matches(hash("left: 1\nright: 3"), message, Runner::Rust));
        assert!(!matches(hash("left: 1\nright: 2"), message, Runner::Go));
    }

    #[test]
    fn a_record_that_hashed_the_transcript_still_matches() {
        let message = "ann: no body\n  transcript for ann (> sent, < received):\n    (empty)";
        let recorded = hash_with_transcript(message);

        assert_ne!(recorded, hash(message));
        assert!(matches(recorded, message, Runner::Rust));
    }
}
