//! Reviews in which the learner submits their old answer.

use std::fs;

use backlings_judge::{Verdict, VerdictKind};
use backlings_study::note::Note;
use backlings_workspace::judging::{Occasion, RecordStatus, Recorded, record};
use backlings_workspace::{Context, WorkingCopy, rewind};
use test_support::hello;

fn save(context: &Context, code: &str) {
    let path = context.course.exercises()[0].main_path();
    backlings_base::fs_util::write(&context.workspace.root().join(path), code).unwrap();
}

fn attempt(context: &mut Context, code: &str, kind: VerdictKind) -> Recorded {
    save(context, code);
    let exercise = &context.course.exercises()[0];
    let sources = context.sources(exercise).unwrap();
    let mut verdict = Verdict::empty(&exercise.name, sources.hash);
    verdict.kind = kind;

    let copy = WorkingCopy::new(&context.workspace, &context.course, exercise);
    record(
        copy,
        &verdict.into(),
        &sources,
        Occasion::Change,
        &mut context.store,
    )
}

/// Starts a review of an answer that passed twice, and was then edited once more.
fn in_review() -> (tempfile::TempDir, Context) {
    let (dir, mut context) = hello::context();
    attempt(&mut context, "// first", VerdictKind::Passed);
    attempt(&mut context, "// tidied", VerdictKind::Passed);
    save(&context, "// untested");

    let exercise = context.course.exercises()[0].clone();
    rewind::reset_for_review(&mut context, &exercise).unwrap();
    let stub = fs::read(context.workspace.root().join(exercise.main_path()));
    assert_eq!(stub.unwrap(), b"// empty\n");
    (dir, context)
}

fn reviews_done(context: &Context) -> usize {
    context.activity().unwrap().exercises["hello"].repetitions()
}

#[test]
fn any_old_answer_ends_the_review_without_counting() {
    for code in ["// first", "// tidied", "// untested"] {
        let (_dir, mut context) = in_review();
        let Recorded { status, note, .. } = attempt(&mut context, code, VerdictKind::Passed);

        assert_eq!(status, RecordStatus::ReviewEnded, "{code}");
        assert!(matches!(note, Some(Note::OldAnswer { .. })), "{code}");
        assert!(!context.store.progress().awaits_pass("hello"));
        assert_eq!(reviews_done(&context), 0);
    }
}

#[test]
fn a_new_answer_counts() {
    let (_dir, mut context) = in_review();
    let recorded = attempt(&mut context, "// new", VerdictKind::Passed);
    assert_eq!(recorded.status, RecordStatus::Stored);
    assert_eq!(recorded.note, None);
    assert_eq!(reviews_done(&context), 1);
}

#[test]
fn the_same_answer_counts_after_another_attempt() {
    let (_dir, mut context) = in_review();
    attempt(&mut context, "// fi", VerdictKind::TestsFailed);
    let recorded = attempt(&mut context, "// first", VerdictKind::Passed);
    assert_eq!(recorded.status, RecordStatus::Stored);
    assert_eq!(recorded.note, None);
    assert_eq!(reviews_done(&context), 1);
}
