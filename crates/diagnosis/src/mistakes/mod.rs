//! Recognizes a known mistake from the tests that fail and their messages.

mod certainty;
pub(crate) mod symptoms;

use backlings_base::iter::only;
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, Exercise, ExpectedFailure, ExpectedFailures, steps};
use backlings_judge::markers::{PARTIAL_SOLUTION, TODO_PREFIX};
use backlings_judge::{Request, Sources, Verdict, hashing};

use crate::{Certainty, Explained, KnownMistake};

/// Returns the known mistake that the sources clearly match, if any. A missing or unreadable record
/// of wrong answers is not the learner's fault, so it yields no hint instead of an error.
pub(crate) fn recognize_mistake(
    request: &Request<'_>,
    verdict: &Explained,
) -> Option<KnownMistake> {
    let course = request.course;
    let exercise = request.exercise;
    let sources = request.sources;

    let is_unfinished = !exercise.is_repair && unfinished(sources, verdict);
    let has_queries = exercise.has_independent_queries();
    // Unfinished code only gets a hint if a part or a query can be judged by itself.
    let has_separate_results = has_queries || !exercise.parts.is_empty();
    if verdict.filter.is_some() || (is_unfinished && !has_separate_results) {
        return None;
    }

    let exercise = &exercise.variant_in(&sources.files)?;
    let mut recorded = course.expected_failures(exercise).ok()??;
    if exercise.is_stage() {
        let language = ProjectConfig::among(&sources.files).ok()?.language;
        recorded = recorded.for_language(language);
    }

    let distinct = course.merge_shared_hints(exercise, &recorded);
    let mut aligned = distinct.clone();
    hashing::align(&mut aligned, verdict);

    let mut partial_match = recognize_in_part(&aligned, verdict);
    if partial_match.is_none() && has_queries {
        partial_match = recognize_first(&aligned, verdict);
    }
    let name = if is_unfinished {
        partial_match?
    } else {
        // A message may begin with another one, so an exact match comes first.
        recognize(&distinct, verdict)
            .or_else(|| recognize_in_record(exercise, &aligned, verdict))
            .or(partial_match)?
    };
    // A correct solution of the first parts is unfinished, not mistaken.
    if name.starts_with(PARTIAL_SOLUTION) {
        return None;
    }

    let mut answer = course.wrong_answer(exercise, &name).ok()?.ok()?;

    let mut certainty = certainty::of_match(verdict, recorded.wrong.get(&name)?, &aligned.stub);
    // A service is tested from outside, where many mistakes produce the same status or reply.
    if exercise.edits_project() {
        certainty = Certainty::Possible;
    }

    // A limit's rule is broken whatever the code looks like, but a hint has to fit the code.
    let mut rule = None;
    if certainty == Certainty::RuleOnly {
        rule = cited_rule(course, exercise, &answer.hint);
        if rule.is_none() {
            certainty = Certainty::Possible;
        }
    }
    if rule.is_none() {
        let solution = course.solution(exercise).ok()?;
        let fitting = |name| {
            let answer = course.wrong_answer(exercise, name).ok()?.ok()?;
            let base = course.wrong_answer_base(exercise, name, &solution).ok()?;
            let fits = answer.hint_fits(&sources.files, &base, exercise.edits_project());
            fits.then_some(answer)
        };
        let sharing = course.sharing_hint(exercise, &recorded, &name);
        answer = sharing.into_iter().find_map(fitting)?;
    }

    let hint = rule.unwrap_or(answer.hint);
    Some(KnownMistake {
        name: answer.name,
        why: answer.why,
        hint,
        certainty,
    })
}

/// Quotes the statement's rule that a hint such as "Rule 4: use a heap." is about.
fn cited_rule(course: &Course, exercise: &Exercise, hint: &str) -> Option<String> {
    let hint = hint.to_lowercase();
    let (_, rest) = hint.split_once("rule ")?;
    let digits = rest.split(|it: char| !it.is_ascii_digit()).next()?;
    let number = digits.parse().ok()?;

    let rule = course.rule_text(exercise, number)?;
    Some(format!("Rule {number}: {rule}"))
}

/// Recognizes a mistake from the current part alone, because the later parts haven't been written.
fn recognize_in_part(signatures: &ExpectedFailures, verdict: &Verdict) -> Option<String> {
    let mut seen = verdict.failure_summary();
    let part = verdict.failing_part()?;
    seen.messages
        .retain(|test, _| verdict.part_of(test) == Some(part));

    let is_like_stub = |(test, message)| signatures.stub.messages.get(test) == Some(message);
    if seen.messages.iter().all(is_like_stub) {
        return None;
    }

    // The earlier parts may not have run. They most likely still pass, but the mistake may break them too.
    recognize_stopped(signatures, &seen, &verdict.presumed_passing())
        .or_else(|| recognize_stopped(signatures, &seen, &verdict.passed))
        .map(str::to_string)
}

/// Recognizes a mistake from the first failure alone, because named queries are independent.
fn recognize_first(signatures: &ExpectedFailures, verdict: &Verdict) -> Option<String> {
    let first = verdict.failures.iter().find(|it| !it.is_todo())?;
    let mut seen = verdict.failure_summary();
    seen.messages.retain(|test, _| *test == first.test);
    recognize_stopped(signatures, &seen, &verdict.passed).map(str::to_string)
}

fn recognize_in_record(
    exercise: &Exercise,
    signatures: &ExpectedFailures,
    verdict: &Explained,
) -> Option<String> {
    let name = recognize(signatures, verdict);
    if name.is_some() || !exercise.varies {
        return name;
    }

    recognize_similar(signatures, verdict).map(str::to_string)
}

/// Returns the wrong answer that fails mostly like `verdict`. Its hint appears above the first failure,
/// so it has to fail that test.
fn recognize_similar<'a>(signatures: &'a ExpectedFailures, verdict: &Explained) -> Option<&'a str> {
    let name = signatures.recognize_similar(&verdict.failure_summary())?;
    let first = verdict.first_failure()?;

    let explains_first = signatures.wrong.get(name)?.tests.contains(&first.test);
    explains_first.then_some(name)
}

/// Returns the name of the wrong answer that fails like `verdict`.
fn recognize(signatures: &ExpectedFailures, verdict: &Verdict) -> Option<String> {
    let seen = verdict.failure_summary();
    let name = match verdict.unfinished {
        0 => signatures.recognize(&seen),
        _ => recognize_stopped(signatures, &seen, &verdict.passed),
    };
    name.map(str::to_string)
}

/// Returns the only wrong answer that agrees with every result of a run that was stopped early.
fn recognize_stopped<'a>(
    signatures: &'a ExpectedFailures,
    seen: &ExpectedFailure,
    passed: &[String],
) -> Option<&'a str> {
    let seen = &seen.messages;
    let matching = signatures.wrong.iter().filter(|(_, known)| {
        let same = |(test, message)| known.messages.get(test) == Some(message);
        let fails = |test| known.tests.contains(test);
        !seen.is_empty() && seen.iter().all(same) && !passed.iter().any(fails)
    });
    only(matching).map(|(name, _)| name.as_str())
}

/// Returns whether some steps are still unimplemented. Failures caused by missing steps say nothing
/// about the code that was written.
fn unfinished(sources: &Sources, verdict: &Verdict) -> bool {
    const MARK: &[u8] = steps::TODO_COMMENT.as_bytes();
    let reached = verdict.failures.iter().any(|failure| {
        failure.message.contains(TODO_PREFIX) || failure.output.contains(TODO_PREFIX)
    });
    reached
        || sources
            .files
            .iter()
            .any(|file| file.bytes.windows(MARK.len()).any(|window| window == MARK))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failing(tests: &[(&str, &str)]) -> ExpectedFailure {
        let names = tests.iter().map(|&(test, _)| test.into());
        let messages = tests.iter().map(|&(test, text)| (test.into(), text.into()));
        ExpectedFailure::new("tests_failed", names.collect()).with_messages(messages.collect())
    }

    #[test]
    fn a_similar_wrong_answer_has_to_fail_the_test_that_is_shown() {
        let verdict = |tests: &[&str]| {
            let failures = tests.iter().map(|&test| backlings_judge::Failure {
                test: test.into(),
                message: "expected a different body".into(),
                ..Default::default()
            });
            Verdict {
                kind: backlings_judge::VerdictKind::TestsFailed,
                expected: tests.iter().map(|&test| test.into()).collect(),
                failures: failures.collect(),
                ..Verdict::default()
            }
        };
        let known = ExpectedFailures {
            stub: failing(&[("d", "x")]),
            wrong: [("one".into(), verdict(&["b", "c"]).failure_summary())].into(),
        };

        assert_eq!(
            recognize_similar(&known, &verdict(&["b", "c", "d"]).into()),
            Some("one")
        );
        assert_eq!(
            recognize_similar(&known, &verdict(&["a", "b", "c"]).into()),
            None
        );
    }

    #[test]
    fn a_stopped_run_matches_the_only_wrong_answer_that_agrees_with_it() {
        let known = ExpectedFailures {
            stub: failing(&[]),
            wrong: [
                ("one".into(), failing(&[("a", "x"), ("b", "y")])),
                ("two".into(), failing(&[("a", "x"), ("c", "z")])),
            ]
            .into(),
        };
        let recognize = |seen, passed| recognize_stopped(&known, &failing(&[seen]), passed);
        let passed = ["b".to_string()];
        assert_eq!(recognize(("b", "y"), &[]), Some("one"));
        assert_eq!(recognize(("b", "other"), &[]), None);
        assert_eq!(recognize(("a", "x"), &[]), None);
        assert_eq!(recognize(("a", "x"), &passed), Some("two"));
    }
}
