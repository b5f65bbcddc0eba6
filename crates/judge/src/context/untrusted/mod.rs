//! Confines untrusted code to the sandbox, and keeps it from faking a pass.

pub(crate) mod go;
pub(crate) mod python;
pub(crate) mod receipts;
mod rust;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use backlings_base::supervise::{Sandbox, Supervisor};
use backlings_course::{Exercise, File};

use super::staging::Stage;
use crate::labs::needs::find_program;
use crate::{Access, EnvironmentError, Judge, Request};
use receipts::Receipts;

/// Code appended to `tests.rs` to detect redefined assertions. A `macro_rules!` above `mod tests;`
/// would silently shadow these macros, but this import makes the name ambiguous (E0659). The
/// path `::core` won't do, because a submission can give that name to its own crate.
const OWN_ASSERTIONS: &str = "
#[allow(warnings)]
const _: fn() = || {
    extern crate core as real_core;
    use real_core::{assert, assert_eq, assert_ne, matches, panic};
    assert!(matches!((), ())); // A submission must not redefine this macro.
    assert_eq!((), ()); // A submission must not redefine this macro.
    assert_ne!((), ()); // A submission must not redefine this macro.
    panic!(); // A submission must not redefine this macro.
};
";

/// Whether the code being judged is trusted.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Trust {
    /// The user's own code.
    Trusted,
    Untrusted {
        sandboxed: bool,
        receipts: Arc<Receipts>,
    },
}

/// Returns the supervisor for compiling the code. In the sandbox, the compiler can write only
/// to `write` and its temporary directory.
pub(crate) fn supervisor_for(judge: &Judge, write: Option<&Path>) -> Supervisor {
    if judge.trust.is_sandboxed() {
        judge.supervisor.sandboxed(sandbox(judge, write))
    } else {
        judge.supervisor.clone()
    }
}

/// Returns the supervisor for running the tests. In the sandbox, they can also write receipts,
/// and they have no network.
pub(crate) fn test_supervisor(
    judge: &Judge,
    exercise: &Exercise,
    write: Option<&Path>,
) -> Supervisor {
    let Trust::Untrusted {
        sandboxed: true,
        receipts,
    } = &judge.trust
    else {
        return judge.supervisor.clone();
    };

    let mut sandbox = sandbox(judge, write);
    // A program from conda or in the teacher's home directory isn't among the system's files.
    for program in exercise.needs().programs {
        if let Ok(path) = find_program(*program)
            && let Ok(real) = path.canonicalize()
        {
            sandbox.read.extend([real.with_file_name("../lib"), path]);
        }
    }

    sandbox.write.push(receipts.dir.clone());
    sandbox.offline = true;
    judge.supervisor.sandboxed(sandbox)
}

/// Returns the supervisor for a driver that needs to `read` these paths. In the sandbox, it can
/// write only receipts and temporary files, and it has no network.
pub(crate) fn driver_supervisor(
    request: &Request<'_>,
    mut read: Vec<PathBuf>,
) -> Result<Supervisor, EnvironmentError> {
    let judge = request.judge;
    let receipts = match &judge.trust {
        Trust::Trusted => return judge.own_code_supervisor(request.exercise, &Access::default()),
        Trust::Untrusted {
            sandboxed: false, ..
        } => return Ok(judge.supervisor.clone()),
        Trust::Untrusted { receipts, .. } => receipts,
    };

    read.push(judge.cache.clone());
    Ok(judge.supervisor.sandboxed(Sandbox {
        read,
        write: vec![receipts.dir.clone()],
        offline: true,
    }))
}

fn sandbox(judge: &Judge, write: Option<&Path>) -> Sandbox {
    let mut read = vec![judge.cache.clone(), judge.groups.target.clone()];
    read.extend(judge.toolchain().iter().flat_map(|it| it.directories()));
    Sandbox {
        read,
        write: Vec::from_iter(write.map(PathBuf::from)),
        offline: false,
    }
}

impl Trust {
    pub(crate) fn is_sandboxed(&self) -> bool {
        matches!(
            self,
            Self::Untrusted {
                sandboxed: true,
                ..
            }
        )
    }

    /// Returns the receipts that the tests have to write, if the code is untrusted.
    pub(crate) fn receipts(&self) -> Option<&Receipts> {
        match self {
            Self::Trusted => None,
            Self::Untrusted { receipts, .. } => Some(receipts),
        }
    }

    /// Protects `tests.rs` from untrusted code that redefines macros or fakes test results.
    pub(crate) fn guard(&self, original_files: &mut Vec<File>) {
        let Self::Untrusted { receipts, .. } = self else {
            return;
        };
        if let Some(tests) = original_files
            .iter_mut()
            .find(|file| file.name == "tests.rs")
        {
            tests.bytes = (rust::tests_source(receipts) + OWN_ASSERTIONS).into_bytes();
        }
        original_files.push(rust::key_file(receipts));
    }

    /// Deletes the staged files that the compiler needed but untrusted code must not read.
    pub(crate) fn remove_secrets(&self, stage: &Stage, exercise: &Exercise) -> io::Result<()> {
        match self {
            Self::Trusted => Ok(()),
            Self::Untrusted { receipts, .. } => {
                rust::remove_key_file(receipts, &stage.root.join(exercise.dir()))
            }
        }
    }
}
