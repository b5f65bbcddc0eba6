//! Confines a command that the learner starts in their own terminal, through a lab's `lab` command.

use std::ffi::OsString;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

use crate::supervise::{Place, Supervisor};

/// The hidden first argument of `backlings __confine DIR PROGRAM [ARGUMENTS]`, which `tool-runner` writes.
pub(in crate::supervise) const CONFINE_ARG: &str = "__confine";

/// Replaces this process with a program that can write only to one directory. Returns `None` if the
/// arguments are incomplete.
///
/// If the machine can't confine writes, the program runs anyway. A lab that has scripts is then
/// only served with the learner's consent.
pub(in crate::supervise) fn run(mut args: impl Iterator<Item = OsString>) -> Option<ExitCode> {
    let dir = PathBuf::from(args.next()?);
    let program = args.next()?;

    let supervisor = Supervisor::from_current_exe().ok()?;
    let place = Place {
        scratch: dir.clone(),
        files: dir.clone(),
    };
    let mut command = match supervisor.script_policy(&place) {
        Ok(Some(mut policy)) => {
            policy.sandbox.write = vec![dir];
            policy.command(&program)
        }
        Ok(None) => Command::new(&program),
        Err(error) => {
            eprintln!("cannot start {}: {error}", program.display());
            return Some(ExitCode::from(126));
        }
    };

    let error = command.args(args).exec();
    eprintln!("cannot start {}: {error}", program.display());
    Some(ExitCode::from(126))
}
