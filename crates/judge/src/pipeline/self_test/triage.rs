//! Runs the canary before blaming the learner for a failure that the environment may have caused.

use std::io::{self, ErrorKind};

use backlings_base::supervise::Cancel;
use backlings_course::Course;

use crate::toolchains::rust::artifacts::Artifacts;
use crate::toolchains::rust::workarounds::Workarounds;
use crate::{EnvironmentError, Judge, JudgeError, Level, Request, Verdict, VerdictKind};

/// The result of double-checking a verdict.
#[derive(PartialEq, Eq)]
pub enum Triage {
    /// The environment works, so the verdict is correct.
    Confirmed,
    /// Something was repaired, so the exercise must be judged again.
    Retry,
}

/// Runs the canary if the environment may have caused `verdict`. `used` must be read before the
/// attempt, because another job may have found better workarounds since then.
pub(crate) fn triage(
    request: &Request<'_>,
    verdict: &Verdict,
    used: &Workarounds,
) -> Result<Triage, JudgeError> {
    let Request { judge, course, .. } = request;
    let Ok(toolchain) = judge.toolchain() else {
        return Ok(Triage::Confirmed);
    };
    if !may_be_environmental(verdict) {
        return Ok(Triage::Confirmed);
    }

    let group = course.group(request.exercise);
    // If the dependencies failed to build, the verdict already explains why.
    let Some(artifacts) = judge.groups.known(group, course.bundle(), toolchain) else {
        return Ok(Triage::Confirmed);
    };

    let canary = judge.groups.canary(toolchain);
    match canary.run(&artifacts, request.cancel) {
        Ok(workarounds) if workarounds == *used => Ok(Triage::Confirmed),
        Ok(_) => Ok(Triage::Retry),
        Err(JudgeError::Environment(_)) if !group.crates.is_empty() => {
            canary.run(&Artifacts::default(), request.cancel)?;
            // The canary works without the group's crates, so they must be corrupt.
            judge.groups.forget(group);
            Ok(Triage::Retry)
        }
        Err(error) => Err(error),
    }
}

/// Checks that this machine can judge exercises. Runs the canary on its own, and then with each
/// dependency group that is already built.
///
/// # Errors
/// Returns the first problem found, with a suggested fix.
pub fn run(judge: &Judge, course: &Course) -> Result<(), EnvironmentError> {
    let toolchain = judge.toolchain()?;
    let canary = judge.groups.canary(toolchain);
    let never = Cancel::new();

    let built_groups = course
        .groups()
        .iter()
        .filter_map(|group| judge.groups.known(group, course.bundle(), toolchain))
        .filter(|artifacts| !artifacts.crates.is_empty());
    for artifacts in std::iter::once(Artifacts::default()).chain(built_groups) {
        if let Err(JudgeError::Environment(error)) = canary.run(&artifacts, &never) {
            return Err(error);
        }
    }
    Ok(())
}

/// Returns whether the environment may have caused `verdict`. This is false for a pass or an
/// ordinary failure.
fn may_be_environmental(verdict: &Verdict) -> bool {
    match &verdict.kind {
        VerdictKind::Passed
        | VerdictKind::TooMuchOutput { .. }
        | VerdictKind::OutOfMemory { .. } => false,
        // E0463 is a missing crate, such as the standard library.
        VerdictKind::CompileFailed => verdict
            .diagnostics
            .iter()
            .filter(|message| message.level == Level::Error)
            .any(|error| error.location.is_none() || error.rendered.contains("E0463")),
        VerdictKind::Environment { .. }
        | VerdictKind::NoTests { .. }
        | VerdictKind::Tampered { .. } => true,
        VerdictKind::Crashed { test: None, .. } => true,
        VerdictKind::TestsFailed | VerdictKind::TimedOut { .. } | VerdictKind::Crashed { .. } => {
            let failures = verdict.failures.iter();
            failures
                .flat_map(|failure| [&failure.message, &failure.output])
                .chain([&verdict.output])
                .any(|text| mentions_resource_error(text))
        }
    }
}

/// Looks for a resource or permission error in `text`. Rust prints OS errors as `(os error N)`.
fn mentions_resource_error(text: &str) -> bool {
    text.split("(os error ")
        .skip(1)
        .filter_map(|rest| rest.split(')').next()?.parse().ok())
        .any(is_resource_error)
}

fn is_resource_error(number: i32) -> bool {
    #[cfg(unix)]
    if let libc::EMFILE | libc::ENFILE = number {
        return true;
    }

    matches!(
        io::Error::from_raw_os_error(number).kind(),
        ErrorKind::StorageFull
            | ErrorKind::QuotaExceeded
            | ErrorKind::ReadOnlyFilesystem
            | ErrorKind::PermissionDenied
            | ErrorKind::OutOfMemory
            | ErrorKind::AddrNotAvailable
            | ErrorKind::NetworkDown
            | ErrorKind::NetworkUnreachable
    )
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn only_resource_errors_are_suspicious() {
        let text = |number: i32| format!("{}", io::Error::from_raw_os_error(number));
        for number in [libc::ENOSPC, libc::EMFILE, libc::EROFS, libc::EADDRNOTAVAIL] {
            assert!(mentions_resource_error(&text(number)), "{}", text(number));
        }
        for number in [libc::ENOENT, libc::ECONNREFUSED, libc::EAGAIN] {
            assert!(!mentions_resource_error(&text(number)), "{}", text(number));
        }
        assert!(!mentions_resource_error("(os error many)"));
    }
}
