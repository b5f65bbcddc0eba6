//! Judges untrusted code from a clean state, with the compiler and the tests in the sandbox.

mod instrument;
mod receipts;

pub use receipts::Confirmed;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use backlings_base::supervise::{Cancel, Sandbox, Supervisor, remove_dir};
use backlings_course::{Course, Exercise, File, Runner};

use super::staging::Stage;
use crate::labs::needs::find_program;
use crate::{EnvironmentError, Judge, Sources, Verdict};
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
    /// Untrusted Python or Go code, whose tests write no receipts.
    Unconfirmed { sandboxed: bool },
}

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
    judge.trust = match exercise.runner() {
        Runner::Python | Runner::Go => Trust::Unconfirmed { sandboxed },
        Runner::Rust => {
            let tests = course.tests(exercise)?;
            let tests = tests.text();
            let receipts = Receipts::new(judge.cache.join("receipts"), exercise, &tests)?;
            Trust::Untrusted {
                sandboxed,
                receipts: Arc::new(receipts),
            }
        }
    };

    let Ok(mut verdict) = judge.judge(course, exercise, sources, &Cancel::new(), &mut |_| {})
    else {
        remove_dir(&judge.cache);
        return Err(EnvironmentError::new("judging was canceled", "try again"));
    };

    let confirmed = match &judge.trust {
        Trust::Untrusted { receipts, .. } => receipts.check(exercise, &mut verdict),
        _ => Confirmed::as_reported(&verdict),
    };
    remove_dir(&judge.cache);
    Ok((verdict, confirmed))
}

/// Returns the supervisor for compiling the code. In the sandbox, the compiler can write only
/// to `write` and its temporary directory.
pub(crate) fn supervisor_for(judge: &Judge, write: Option<&Path>) -> Supervisor {
    match judge.trust {
        Trust::Untrusted {
            sandboxed: true, ..
        } => judge.supervisor.sandboxed(sandbox(judge, write)),
        _ => judge.supervisor.clone(),
    }
}

/// Returns the supervisor for running the tests. In the sandbox, they can also write receipts,
/// and they have no network if the system allows that.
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
            && let Ok(path) = path.canonicalize()
        {
            sandbox.read.extend([path.with_file_name("../lib"), path]);
        }
    }

    sandbox.write.push(receipts.dir.clone());
    sandbox.offline = Sandbox::network_gap().is_none();
    judge.supervisor.sandboxed(sandbox)
}

/// Returns the supervisor for a driver that needs to `read` these paths. In the sandbox, it can
/// write only to its temporary directory, and it has no network if the system allows that.
pub(crate) fn driver_supervisor(judge: &Judge, mut read: Vec<PathBuf>) -> Supervisor {
    if judge.trust != (Trust::Unconfirmed { sandboxed: true }) {
        return judge.supervisor.clone();
    }
    read.push(judge.cache.clone());
    judge.supervisor.sandboxed(Sandbox {
        read,
        write: Vec::new(),
        offline: Sandbox::network_gap().is_none(),
    })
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
    /// Protects `tests.rs` from untrusted code that redefines macros or fakes test results.
    pub(crate) fn guard(&self, original_files: &mut Vec<File>) {
        let Self::Untrusted { receipts, .. } = self else {
            return;
        };
        if let Some(tests) = original_files
            .iter_mut()
            .find(|file| file.name == "tests.rs")
        {
            tests.bytes = (receipts.tests_source() + OWN_ASSERTIONS).into_bytes();
        }
        original_files.push(receipts.key_file());
    }

    /// Deletes the staged files that the compiler needed but untrusted code must not read.
    pub(crate) fn remove_secrets(&self, stage: &Stage, exercise: &Exercise) -> io::Result<()> {
        match self {
            Self::Trusted | Self::Unconfirmed { .. } => Ok(()),
            Self::Untrusted { receipts, .. } => {
                receipts.remove_key_file(&stage.root.join(exercise.dir()))
            }
        }
    }
}
