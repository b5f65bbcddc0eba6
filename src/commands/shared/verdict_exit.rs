//! Maps a verdict to the exit code of the command that reports it.

use backlings_base::exit::Exit;
use backlings_judge::{Verdict, VerdictKind};

pub(crate) fn verdict_exit(verdict: &Verdict) -> Exit {
    match verdict.kind {
        VerdictKind::Passed => Exit::Passed,
        VerdictKind::Environment { .. } => Exit::Environment,
        _ => Exit::NotPassed,
    }
}
