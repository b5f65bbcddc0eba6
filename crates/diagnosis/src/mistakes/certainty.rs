//! Decides how much it means that the learner's code fails like a recorded wrong answer. Every slow
//! algorithm fails the same test with the same message, and so does every service that loses data.

use backlings_course::ExpectedFailure;

use crate::verdict::markers::{OPERATION_LIMIT, PYTHON_TIME_LIMIT};
use crate::verdict::normalize;
use crate::{Failure, KnownMistake, Verdict};

/// How the kits report that code needed too much time, memory or work.
const OVER_LIMIT: [&str; 12] = [
    PYTHON_TIME_LIMIT,
    OPERATION_LIMIT,
    "of CPU time",
    "didn't return in time",
    "exceeded the limit of ",
    "expected: at most ",
    "steps on the large database",
    "allocated more than ",
    "made more than ",
    "read more than ",
    "actual:   called ",
    "too slow",
];

/// How the kits report that there was no result to compare.
const NO_RESULT: [&str; 10] = [
    "timed out",
    "didn't return",
    "deadlock",
    "no response",
    "closed the connection",
    "exited with ",
    "assertion failed: ",
    "RecursionError",
    "stack overflow",
    "overflowed its stack",
];

/// Results with so few possible values that unrelated mistakes produce the same one.
const COARSE_RESULT: [&str; 8] = [
    "expected status ",
    "wrong exit status",
    "actual:   true",
    "actual:   false",
    "actual:   True",
    "actual:   False",
    "left: true",
    "left: false",
];

/// How the kits report an exception, a panic or a missing return value.
const CRASH: [&str; 4] = ["raised ", "panicked", "panic: ", "actual:   None"];

/// How sure it is that the learner made a [`KnownMistake`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Certainty {
    /// The wrong results or the code point to this mistake.
    Likely,
    /// Other mistakes have the same symptom.
    Possible,
    /// The code only exceeds a limit, so the hint quotes the statement's rule and names no cause.
    RuleOnly,
}

impl KnownMistake {
    /// Returns the hint, after a label that says how far to trust it.
    pub fn labeled(&self) -> String {
        match self.certainty {
            Certainty::Likely => format!("Likely cause: {}", self.hint),
            Certainty::Possible => format!("Possible cause: {}", self.hint),
            Certainty::RuleOnly => self.hint.clone(),
        }
    }
}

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

    if !shared.is_empty() && shared.iter().all(|failure| says(failure, &OVER_LIMIT)) {
        return Certainty::RuleOnly;
    }

    let is_telling = |failure: &&Failure| {
        let is_like_stub =
            stub.messages.get(&failure.test) == Some(&normalize::hash(&failure.message));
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
    if says(failure, &OVER_LIMIT) || says(failure, &NO_RESULT) || says(failure, &COARSE_RESULT) {
        return false;
    }

    // A crash only says something if it takes a particular input, such as an empty list.
    let depends_on_input = failure.context().is_some() && !verdict.passed.is_empty();
    depends_on_input || !says(failure, &CRASH)
}

/// Returns whether the code needed too much time, memory or work.
pub(crate) fn is_over_limit(failure: &Failure) -> bool {
    says(failure, &OVER_LIMIT)
}

fn says(failure: &Failure, phrases: &[&str]) -> bool {
    phrases
        .iter()
        .any(|phrase| failure.message.contains(phrase))
}

#[cfg(test)]
mod tests {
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
            kind: crate::VerdictKind::TestsFailed,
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
