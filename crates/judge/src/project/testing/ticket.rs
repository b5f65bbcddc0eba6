//! Judges what is specific to a ticket.

use std::path::Path;

use backlings_base::supervise::git;
use backlings_course::project::ticket::{REGRESSION_TEST, is_test};
use backlings_course::{Exercise, File};

use super::stage_tests::test_only;
use crate::project::exercise::StageRequest;
use crate::project::service::{Service, learner_tests};
use crate::{Judge, JudgeError, RunNote, TestFilter, Verdict, VerdictKind};

/// Returns a note if the learner's repository is in a state in which the files may not be the ones
/// that they mean to test.
pub(crate) fn repository_note(judge: &Judge, exercise: &Exercise) -> Option<RunNote> {
    if !exercise.is_ticket() || judge.stage_starts.is_none() {
        return None;
    }

    let repository = judge.dir.join(exercise.code_dir());
    let has = |name: &str| repository.join(".git").join(name).exists();
    if has("BISECT_START") {
        Some(RunNote::Bisecting)
    } else if has("rebase-merge") || has("rebase-apply") {
        Some(RunNote::Rebasing)
    } else {
        is_detached(&repository).then_some(RunNote::DetachedHead)
    }
}

/// Returns whether `HEAD` names a commit instead of a branch. This has to ask Git, because with the
/// reftable format, `.git/HEAD` is only a placeholder.
fn is_detached(repository: &Path) -> bool {
    let name = git::query(repository, &["rev-parse", "--symbolic-full-name", "HEAD"]);
    name.is_ok_and(|name| name.trim_ascii() == b"HEAD")
}

/// Tests the fix, and then the learner's regression test if the fix works or they have written the test
/// first. That takes longer, because their tests have to be built, and it may need another previous
/// revision.
pub(crate) fn test(
    request: &StageRequest<'_>,
    service: &mut Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let fix = TestFilter::Lacks {
        part: REGRESSION_TEST.into(),
        among: request.judge.plan.filter.clone().map(Box::new),
    };
    test_only(request, fix, service, verdict)?;

    let is_before_fix = verdict.kind == VerdictKind::TestsFailed && has_own_test(request)?;
    if !verdict.passed() && !is_before_fix {
        return Ok(());
    }

    learner_tests::prepare(request, service, verdict)?;
    if verdict.kind == VerdictKind::CompileFailed {
        verdict.failures.clear();
        return Ok(());
    }

    let mut result = request.new_verdict();
    result.lab_variables.clone_from(&verdict.lab_variables);
    let regression = TestFilter::Contains(REGRESSION_TEST.into());
    test_only(request, regression, service, &mut result)?;

    // The learner's own test shows them the steps, which the ticket's tests keep to themselves.
    if is_before_fix && let Some(failure) = result.failures.first() {
        verdict.first_shown = Some(failure.test.clone());
        verdict.notes.push(RunNote::TestBeforeFix);
    }
    verdict.run += result.run;
    verdict.append(result);
    Ok(())
}

/// Returns whether a learner has added or changed a test. A wrong answer is judged without its test, so
/// that its record applies whether or not a learner has written one.
fn has_own_test(request: &StageRequest<'_>) -> Result<bool, JudgeError> {
    if request.judge.stage_starts.is_none() {
        return Ok(false);
    }

    let original = request.course.stub(request.exercise)?;
    let mut files = request.sources.files.iter();
    Ok(files.any(|file| changes_tests(original.iter().find(|it| it.name == file.name), file)))
}

fn changes_tests(original: Option<&File>, file: &File) -> bool {
    let before = original.map(File::text).unwrap_or_default();
    let after = file.text();
    if is_test(file) {
        return !before.lines().eq(after.lines());
    }

    // Rust's unit tests are next to the code, under `#[test]` or `#[tokio::test]`.
    let count_tests = |text: &str| text.matches("test]").count();
    file.name.ends_with(".rs") && count_tests(&after) > count_tests(&before)
}
