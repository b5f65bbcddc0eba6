//! Maps a verdict to the exit code of the command that reports it.

use backlings_base::exit::Exit;
use backlings_judge::{Verdict, VerdictKind};
use backlings_workspace::judging::RecordStatus;

pub(crate) fn verdict_exit(verdict: &Verdict) -> Exit {
    match verdict.kind {
        VerdictKind::Passed => Exit::Passed,
        VerdictKind::Environment { .. } => Exit::Environment,
        _ => Exit::NotPassed,
    }
}

/// Like [`verdict_exit`], but a result that couldn't be stored is an environment error.
pub(crate) fn attempt_exit(verdict: &Verdict, status: RecordStatus) -> Exit {
    if status == RecordStatus::Lost {
        return Exit::Environment;
    }
    verdict_exit(verdict)
}
