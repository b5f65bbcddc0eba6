//! Decides how much it means that the learner's code fails like a recorded wrong answer. Every slow
//! algorithm fails the same test with the same message, and so does every service that loses data.

use backlings_course::ExpectedFailure;
use backlings_judge::{Failure, FailureKind, Verdict, hashing};

use crate::Certainty;

/// The kinds of failures that have no result to compare, or only a status.
const UNSPECIFIC_KINDS: [FailureKind; 6] = [
    FailureKind::WrongStatus,
    FailureKind::Blocked,
    FailureKind::Timeout,
    FailureKind::ClosedConnection,
    FailureKind::Exit,
    FailureKind::StartupExit,
];

/// How runtimes, libraries and servers word a failure without a result, or with a Boolean one.
const UNSPECIFIC_PHRASES: [&str; 8] = [
    "timed out",
    "deadlock",
    "assertion failed: ",
    "RecursionError",
    "stack overflow",
    "overflowed its stack",
    "left: true",
    "left: false",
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

    if !shared.is_empty() && shared.iter().all(|failure| failure.is_over_limit()) {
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
    // A remark may follow the result.
    let actual = failure.facts.actual.as_deref().unwrap_or_default();
    let actual = actual.lines().next().unwrap_or_default();

    let is_boolean = matches!(actual, "true" | "false" | "True" | "False");
    let is_unspecific =
        UNSPECIFIC_KINDS.iter().any(|&kind| failure.is(kind)) || failure.says(&UNSPECIFIC_PHRASES);
    if is_boolean || is_unspecific || failure.is_over_limit() {
        return false;
    }

    // A crash or a missing result only says something if it takes a particular input, such as an empty list.
    let is_crash = failure.is(FailureKind::Crash) || actual == "None";
    let depends_on_input = failure.context().is_some() && !verdict.passed.is_empty();
    depends_on_input || !is_crash
}

#[cfg(test)]
mod tests {
    use backlings_judge::Facts;

    use super::*;

    fn failure(kind: Option<FailureKind>, actual: &str) -> Failure {
        Failure {
            message: format!("f([]) returned {actual}"),
            facts: Box::new(Facts {
                kinds: kind.into_iter().collect(),
                input: Some("f([])".into()),
                actual: Some(actual.into()),
                ..Facts::default()
            }),
            ..Failure::default()
        }
    }

    fn failing(failures: &[&Failure]) -> Verdict {
        let failures = failures.iter().enumerate().map(|(index, &it)| Failure {
            test: format!("test_{index}"),
            ..it.clone()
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
        let wrong_value = failure(None, "2");
        let boolean = failure(None, "False");
        let deadlock = failure(None, "deadlock detected");
        let too_much_work = failure(Some(FailureKind::WorkLimit), "9 reads");
        let too_slow = failure(Some(FailureKind::CpuLimit), "nothing");
        let wrong_status = failure(Some(FailureKind::WrongStatus), "500");

        for (failures, expected) in [
            (&[&wrong_value][..], Certainty::Likely),
            (&[&too_much_work, &wrong_value], Certainty::Likely),
            (&[&too_much_work, &too_slow], Certainty::RuleOnly),
            (&[&deadlock], Certainty::Possible),
            (&[&wrong_status], Certainty::Possible),
            (&[&boolean], Certainty::Possible),
            (&[], Certainty::Possible),
        ] {
            assert_eq!(certainty(&failing(failures)), expected, "{failures:?}");
        }
    }

    #[test]
    fn a_crash_identifies_a_mistake_only_if_other_inputs_work() {
        let mut verdict = failing(&[&failure(Some(FailureKind::Crash), "IndexError")]);
        assert_eq!(certainty(&verdict), Certainty::Possible);

        verdict.passed.push("other".into());
        assert_eq!(certainty(&verdict), Certainty::Likely);
    }

    #[test]
    fn failing_like_the_stub_identifies_nothing() {
        let verdict = failing(&[&failure(None, "2")]);
        let summary = verdict.failure_summary();
        assert_eq!(of_match(&verdict, &summary, &summary), Certainty::Possible);
    }
}
