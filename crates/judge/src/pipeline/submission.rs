//! Judges untrusted code from a clean state, with the compiler and the tests in the sandbox.

use std::sync::Arc;

use backlings_base::supervise::{Cancel, remove_dir};
use backlings_course::{Course, Exercise};

use crate::context::untrusted::Trust;
use crate::context::untrusted::receipts::{Confirmed, Receipts};
use crate::{EnvironmentError, Judge, Sources, Verdict};

/// Judges a submission in the private directory of `worker`, which no concurrent call may
/// share. The directory is removed before and after, so submissions can't see each other's
/// files. A pass is final only if the confirmed tests are [complete](Confirmed::is_complete).
///
/// # Errors
/// Fails if there is no usable toolchain, or the files can't be prepared.
pub fn judge(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    worker: &str,
    sandboxed: bool,
) -> Result<(Verdict, Confirmed), EnvironmentError> {
    // A missing toolchain is the grader's problem, so it must not become a verdict.
    judge.compiler(exercise.runner())?;

    let mut judge = judge.for_worker(worker);
    remove_dir(&judge.cache);
    let tests = course.tests(exercise)?;
    let receipts = Receipts::new(judge.cache.join("receipts"), exercise, &tests.text())?;
    let receipts = Arc::new(receipts);
    judge.trust = Trust::Untrusted {
        sandboxed,
        receipts: Arc::clone(&receipts),
    };

    let Ok(mut verdict) = judge.judge(course, exercise, sources, &Cancel::new(), &mut |_| {})
    else {
        remove_dir(&judge.cache);
        return Err(EnvironmentError::new("judging was canceled", "try again"));
    };

    let confirmed = receipts.check(exercise, &mut verdict);
    remove_dir(&judge.cache);
    Ok((verdict, confirmed))
}
