//! Judges untrusted code from a clean state, with the compiler and the tests in the sandbox.

use std::sync::Arc;

use backlings_base::supervise::{Cancel, remove_dir};
use backlings_course::{Course, Exercise};

use crate::context::untrusted::Trust;
use crate::context::untrusted::receipts::{Confirmed, Receipts};
use crate::{EnvironmentError, Judge, Sources, Verdict, VerdictKind};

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

    if sandboxed {
        name_hidden_library(&mut verdict);
    }

    let confirmed = receipts.check(exercise, &mut verdict);
    remove_dir(&judge.cache);
    Ok((verdict, confirmed))
}

/// The toolchain worked when it was found, so a library that it now misses is one that the sandbox hides.
fn name_hidden_library(verdict: &mut Verdict) {
    if let VerdictKind::Environment { what, help } = &mut verdict.kind
        && what.contains("error while loading shared libraries")
    {
        *help = "the sandbox hides that library, so put a toolchain first on your PATH whose \
            libraries are in its own directory or the system's"
            .into();
    }
}

/// Checks that code in the sandbox can use the judge's cache.
///
/// # Errors
/// Fails if it can't, and says where to put the cache instead.
pub fn check_cache(judge: &Judge) -> Result<(), EnvironmentError> {
    let dir = judge.cache_dir("tmp")?;
    if judge.supervisor.sandbox_reaches(&dir)? {
        return Ok(());
    }

    Err(EnvironmentError::new(
        format!(
            "nothing was graded: the sandbox has none of root's privileges, and can't enter {}",
            judge.cache.display()
        ),
        "Pass `--cache DIR` with a directory that isn't below another user's, or grade as that user.",
    ))
}
