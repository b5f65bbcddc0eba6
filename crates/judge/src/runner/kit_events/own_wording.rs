//! Finds the facts in a message that an exercise's tests word by themselves, instead of calling the kit.

use crate::verdict::markers::{OWN_ACTUAL, OWN_EXPECTED, OWN_INPUT, OWN_LIMITS};
use crate::{Failure, FailureKind};

/// Adds the facts that no event has reported.
pub(super) fn add_facts(failure: &mut Failure) {
    if failure.facts.kinds.is_empty() && failure.says(&OWN_LIMITS) {
        failure.facts.kinds.insert(FailureKind::WorkLimit);
    }

    let facts = &mut failure.facts;
    if facts.input.is_some() {
        return;
    }
    if let Some((input, results)) = failure.message.split_once(OWN_EXPECTED)
        && let Some((expected, actual)) = results.split_once(OWN_ACTUAL)
    {
        facts.input = Some(input.into());
        facts.expected = Some(expected.into());
        facts.actual = Some(actual.trim_start().into());
    } else if let Some((_, rest)) = failure.message.split_once(OWN_INPUT) {
        facts.input = rest.lines().next().map(String::from);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn described(message: &str) -> Failure {
        let mut failure = Failure {
            message: message.into(),
            ..Failure::default()
        };
        add_facts(&mut failure);
        failure
    }

    #[test]
    fn a_hand_written_message_has_its_input_and_its_kind() {
        let wrong = described("f(1)\nexpected: true\nactual:   false");
        assert_eq!(wrong.context(), Some("f(1)"));
        assert_eq!(wrong.facts.actual.as_deref(), Some("false"));
        assert!(wrong.facts.kinds.is_empty());

        let slow = described("expected at most 9 operations on elements\nwhile testing: f(2)");
        assert_eq!(slow.context(), Some("f(2)"));
        assert!(slow.is_over_limit());
    }
}
