//! Decides how much it means that the learner's code fails like a recorded wrong answer. Every slow
//! algorithm fails the same test with the same message, and so does every service that loses data.

use backlings_course::ExpectedFailure;
use backlings_judge::markers::{self, OVER_LIMIT};
use backlings_judge::{Certainty, Failure, Verdict, hashing};

/// How the kits and the runtimes report that there was no result to compare.
const NO_RESULT: [&str; 10] = [
    markers::ANY_TIMEOUT,
    markers::NO_RETURN,
    markers::DEADLOCK,
    markers::NO_RESPONSE,
    markers::CLOSED_CONNECTION,
    markers::ANY_EXIT,
    "assertion failed: ",
    "RecursionError",
    "stack overflow",
    "overflowed its stack",
];

/// Results with so few possible values that unrelated mistakes produce the same one.
const COARSE_RESULT: [&str; 4] = [
    markers::EXPECTED_STATUS,
    markers::WRONG_EXIT_STATUS,
    "left: true",
    "left: false",
];

/// How the kits report an exception, a panic or a missing return value.
const CRASH: [&str; 4] = [
    markers::PYTHON_EXCEPTION,
    markers::RUST_PANIC,
    markers::GO_PANIC,
    markers::NONE_RESULT,
];

/// Judges a match by the failures that the learner shares with the `known` wrong answer.
pub(super) fn of_match(
    verdict: &Verdict,
    known: &ExpectedFailure,
    stub: &ExpectedFailure,
) -> Certainty {
    let shared: Vec<&Failure> = verdict
        .failures
        .iter()
        .filter(|failure| known.tests.contains(&failure.test) && !failure.is_todo())
        .collect();

    if !shared.is_empty() && shared.iter().all(|failure| failure.says(&OVER_LIMIT)) {
        return Certainty::RuleOnly;
    }

    let is_telling = |failure: &&Failure| {
        let is_like_stub =
            stub.messages.get(&failure.test) == Some(&hashing::hash(&failure.message));
        !is_like_stub && is_specific(failure, verdict)
    };
    if shared.iter().any(is_telling) {
        Certainty::Likely
    } else {
        Certainty::Possible
    }
}

/// Returns whether a failure's message would probably differ for another mistake.
fn is_specific(failure: &Failure, verdict: &Verdict) -> bool {
    let is_coarse = failure.says(&COARSE_RESULT) || failure.says(&markers::BOOLEAN_RESULTS);
    if is_coarse || failure.says(&OVER_LIMIT) || failure.says(&NO_RESULT) {
        return false;
    }

    // A crash only says something if it takes a particular input, such as an empty list.
    let depends_on_input = failure.context().is_some() && !verdict.passed.is_empty();
    depends_on_input || !failure.says(&CRASH)
}

#[cfg(test)]
mod tests {
    use backlings_judge::markers::PYTHON_TIME_LIMIT;

    use super::*;

    const WRONG_VALUE: &str = "f([1, 2])\nexpected: 3\nactual:   2";
    const TOO_MUCH_WORK: &str = "f([1, 2])\nexpected: at most 4 reads\nactual:   9 reads";

    fn failing(messages: &[&str]) -> Verdict {
        let failures = messages.iter().enumerate().map(|(index, message)| Failure {
            test: format!("test_{index}"),
            message: message.to_string(),
            ..Failure::default()
        });
        Verdict {
            kind: backlings_judge::VerdictKind::TestsFailed,
            expected: failures.clone().map(|failure| failure.test).collect(),
            failures: failures.collect(),
            ..Verdict::default()
        }
    }

    fn certainty(verdict: &Verdict) -> Certainty {
        of_match(
            verdict,
            &verdict.failure_summary(),
            &ExpectedFailure::default(),
        )
    }

    #[test]
    fn only_a_wrong_value_identifies_a_mistake() {
        for (messages, expected) in [
            (&[WRONG_VALUE][..], Certainty::Likely),
            (&[TOO_MUCH_WORK, WRONG_VALUE], Certainty::Likely),
            (&[TOO_MUCH_WORK, PYTHON_TIME_LIMIT], Certainty::RuleOnly),
            (&["ann: the read timed out after 5 s"], Certainty::Possible),
            (
                &["GET /: expected status 200, got 500"],
                Certainty::Possible,
            ),
            (
                &["f(1)\nexpected: True\nactual:   False"],
                Certainty::Possible,
            ),
            (&[], Certainty::Possible),
        ] {
            assert_eq!(certainty(&failing(messages)), expected, "{messages:?}");
        }
    }

    #[test]
    fn a_crash_identifies_a_mistake_only_if_other_inputs_work() {
        let mut verdict = failing(&["f([])\nexpected: 0\nactual:   raised IndexError"]);
        assert_eq!(certainty(&verdict), Certainty::Possible);

        verdict.passed.push("other".into());
        assert_eq!(certainty(&verdict), Certainty::Likely);
    }

    #[test]
    fn failing_like_the_stub_identifies_nothing() {
        let verdict = failing(&[WRONG_VALUE]);
        let summary = verdict.failure_summary();
        assert_eq!(of_match(&verdict, &summary, &summary), Certainty::Possible);
    }
}
