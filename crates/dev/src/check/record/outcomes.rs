//! Compares the outcome of the stub or a wrong answer with the recorded one.
//!
//! A new message only counts if five runs in a row print it, because some differ by chance. With
//! `varies = true`, messages never count.

use std::fmt;

use backlings_course::ExpectedFailure;

use crate::check::stable_messages::CONFIRMING_RUNS;
use crate::check::target::TargetResult;

/// The recorded outcome of one target.
#[derive(Clone, Copy)]
pub(in crate::check) struct RecordedOutcome<'a> {
    pub(in crate::check) outcome: &'a ExpectedFailure,
    /// Whether the failing tests and their messages depend on timing.
    pub(in crate::check) varies: bool,
    /// Whether it was recorded for the exercise's current files.
    pub(in crate::check) is_current: bool,
}

/// How an outcome differs from the recorded one.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::check) enum Difference {
    New,
    Removed,
    /// The verdict or the failing tests differ.
    Failures,
    /// This test fails with another message, so the mistake is no longer recognized.
    Message(String),
}

impl fmt::Display for Difference {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::New => write!(formatter, "is new"),
            Self::Removed => write!(formatter, "was removed"),
            Self::Failures => write!(formatter, "fails differently"),
            Self::Message(test) => write!(formatter, "fails {test} with a different message"),
        }
    }
}

impl RecordedOutcome<'_> {
    /// Returns the difference that fails the check, if there is one.
    pub(in crate::check) fn difference(self, result: &TargetResult) -> Option<Difference> {
        if !self.outcome.agrees(&result.outcome, self.varies) {
            return Some(Difference::Failures);
        }
        if self.varies {
            return None;
        }

        let changed = result.messages.changed_since(self.outcome);
        Some(Difference::Message(changed.first()?.to_string()))
    }

    /// Returns whether a message seems to have changed, but too few runs have shown it.
    pub(in crate::check) fn needs_another_run(self, result: &TargetResult) -> bool {
        result.runs < CONFIRMING_RUNS
            && self.outcome.agrees(&result.outcome, self.varies)
            && !result.messages.changed_since(self.outcome).is_empty()
    }

    /// Returns the outcome to record. It keeps whatever differs only by chance, so that recording
    /// again produces no diff.
    pub(in crate::check) fn updated(self, result: &TargetResult) -> ExpectedFailure {
        let recorded = self.outcome;
        let seen = &result.outcome;

        let still_applies = if self.is_current {
            recorded.agrees(seen, self.varies)
        } else {
            recorded.agrees(seen, false) && recorded.messages.keys().eq(seen.messages.keys())
        };
        if !still_applies {
            return seen.clone();
        }

        let changed = result.messages.changed_since(recorded);
        let mut updated = recorded.clone();
        for (test, hash) in &mut updated.messages {
            // One disturbed run, such as a timeout on a busy machine, must not preserve a message
            // that the edited exercise can no longer print.
            let is_unconfirmed = !self.is_current && !result.all_messages.contains(hash);
            if (is_unconfirmed || changed.contains(&test.as_str()))
                && let Some(new_hash) = seen.messages.get(test)
            {
                hash.clone_from(new_hash);
            }
        }
        updated
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::check::stable_messages::StableMessages;

    /// In `failures`, "a1" is the test "a" with the message "1".
    fn outcome(failures: &str) -> ExpectedFailure {
        let messages: BTreeMap<String, String> = failures
            .split(' ')
            .map(|it| (it[..1].into(), it[1..].into()))
            .collect();
        ExpectedFailure::new("tests_failed", messages.keys().cloned().collect())
            .with_messages(messages)
    }

    /// Returns a result in which only the tests in `stable` had the same message in every run.
    fn result(failures: &str, stable: &str) -> TargetResult {
        let outcome = outcome(failures);
        let messages = outcome
            .messages
            .iter()
            .filter(|(test, _)| stable.contains(test.as_str()))
            .map(|(test, hash)| (test.clone(), [hash.clone()].into()));
        TargetResult {
            messages: StableMessages(messages.collect()),
            outcome,
            ..TargetResult::default()
        }
    }

    fn current(outcome: &ExpectedFailure, varies: bool) -> RecordedOutcome<'_> {
        RecordedOutcome {
            outcome,
            varies,
            is_current: true,
        }
    }

    #[test]
    fn other_tests_and_stable_new_messages_are_differences() {
        let known = outcome("a1 b1");
        let difference = |seen, stable| current(&known, false).difference(&result(seen, stable));

        assert_eq!(difference("a1 b1", "ab"), None);
        assert_eq!(difference("a1", "a"), Some(Difference::Failures));
        assert_eq!(
            difference("a1 b2", "ab"),
            Some(Difference::Message("b".into()))
        );
        assert_eq!(difference("a1 b2", "a"), None);
    }

    #[test]
    fn a_varying_outcome_only_needs_one_recorded_failure() {
        let known = outcome("a1 b1");
        let difference = |seen| current(&known, true).difference(&result(seen, "abc"));

        assert_eq!(difference("b2 c2"), None);
        assert_eq!(difference("c1"), Some(Difference::Failures));
    }

    #[test]
    fn only_what_has_changed_is_updated() {
        let known = outcome("a1 b1");
        let updated = |varies, seen, stable| current(&known, varies).updated(&result(seen, stable));

        assert_eq!(updated(false, "a2 b2", "a"), outcome("a2 b1"));
        assert_eq!(updated(false, "a2 c2", ""), outcome("a2 c2"));
        assert_eq!(updated(true, "a2 c2", ""), known);
    }

    #[test]
    fn an_outdated_record_only_keeps_the_messages_that_a_run_printed() {
        let known = outcome("a1 b3");
        let outdated = RecordedOutcome {
            is_current: false,
            ..current(&known, false)
        };
        let unstable = TargetResult {
            all_messages: ["2", "3", "4"].map(String::from).into(),
            ..result("a2 b4", "")
        };

        assert_eq!(outdated.updated(&unstable), outcome("a2 b3"));
    }

    #[test]
    fn an_outdated_record_gets_the_new_tests_and_any_missing_messages() {
        let seen = result("a1 c1", "ac");
        let without_messages = ExpectedFailure::new("tests_failed", seen.outcome.tests.clone());

        for known in [outcome("a1 b1"), without_messages] {
            let outdated = RecordedOutcome {
                is_current: false,
                ..current(&known, true)
            };
            assert_eq!(outdated.updated(&seen), seen.outcome);
        }
    }
}
