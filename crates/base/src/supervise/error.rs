//! Errors that prevent a job from running.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

/// A job could not be started or monitored. This is never the fault of the job's program.
#[derive(Debug, thiserror::Error)]
pub enum SuperviseError {
    /// The program does not exist.
    #[error("`{}` does not exist; check the path, or install it", program.display())]
    NotFound {
        /// The path that was tried.
        program: PathBuf,
    },
    /// Any other operating system error.
    #[error("{what}")]
    Io {
        /// What failed, where, and what to do about it.
        what: String,
        /// The underlying error.
        source: io::Error,
    },
    /// The machine has run out of a resource.
    #[error("cannot start or monitor a program: out of {what}; {help}")]
    Exhausted {
        /// The exhausted resource.
        what: &'static str,
        /// The suggested action.
        help: &'static str,
        /// The underlying error.
        source: io::Error,
    },
}

impl SuperviseError {
    pub(super) fn no_scratch(parent: &Path, source: io::Error) -> Self {
        let what = format!(
            "cannot create a temporary directory in `{}`; check that you have write permission",
            parent.display()
        );
        Self::io(what, source)
    }

    /// Wraps `source` as [`Self::Exhausted`] if a resource ran out, and otherwise uses the message
    /// `what`.
    pub(super) fn io(what: impl Into<String>, source: io::Error) -> Self {
        match exhausted_resource(&source) {
            Some((what, help)) => Self::Exhausted { what, help, source },
            None => Self::Io {
                what: what.into(),
                source,
            },
        }
    }

    /// Explains why `program` could not be started in `dir`.
    pub(super) fn starting(program: &Path, dir: &Path, source: io::Error) -> Self {
        let name = program.display();
        if matches!(
            source.kind(),
            ErrorKind::NotFound | ErrorKind::NotADirectory
        ) {
            if !dir.is_dir() {
                let what = format!(
                    "cannot start `{name}`: the working directory `{}` does not exist; create it",
                    dir.display()
                );
                return Self::io(what, source);
            }
            if !program.exists() {
                return Self::NotFound {
                    program: program.to_owned(),
                };
            }
        }

        let why = match source.kind() {
            ErrorKind::NotFound => {
                "the interpreter or dynamic loader it needs is missing; install it".to_owned()
            }
            ErrorKind::PermissionDenied => format!(
                "permission denied; try `chmod +x '{name}'`, and check that its file system is \
                 not mounted `noexec` and that you can access `{}`",
                dir.display()
            ),
            ErrorKind::ExecutableFileBusy => "it is still being written; try again".to_owned(),
            ErrorKind::ArgumentListTooLong => {
                "its arguments and environment are too long; unset large variables".to_owned()
            }
            _ => "the operating system rejected it; check that it was built for this platform"
                .to_owned(),
        };
        Self::io(format!("cannot start `{name}`: {why}"), source)
    }
}

/// Returns the resource that ran out and the suggested action, if `error` is of that kind.
fn exhausted_resource(error: &io::Error) -> Option<(&'static str, &'static str)> {
    const PROCESSES: (&str, &str) = (
        "processes",
        "close other programs, or raise the limit with `ulimit -u`",
    );
    const MEMORY: (&str, &str) = ("memory", "close other programs");
    const DISK: (&str, &str) = ("disk space", "delete files you no longer need");

    #[cfg(unix)]
    if let Some(libc::EMFILE | libc::ENFILE) = error.raw_os_error() {
        return Some(("open files", "raise the limit with `ulimit -n`"));
    }

    match error.kind() {
        ErrorKind::WouldBlock => Some(PROCESSES),
        ErrorKind::OutOfMemory => Some(MEMORY),
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => Some(DISK),
        _ => None,
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn an_exhausted_resource_is_reported_with_help() {
        let message = |errno| {
            let error = SuperviseError::io("cannot do it", io::Error::from_raw_os_error(errno));
            assert!(
                matches!(error, SuperviseError::Exhausted { .. }),
                "{error:?}"
            );
            error.to_string()
        };
        assert!(message(libc::EAGAIN).contains("out of processes; close other programs"));
        assert!(message(libc::ENOMEM).contains("out of memory; close other programs"));
        assert!(message(libc::ENOSPC).contains("out of disk space; delete"));
        assert!(message(libc::EDQUOT).contains("out of disk space; delete"));
        assert!(message(libc::EMFILE).contains("out of open files; raise the limit"));
        assert!(message(libc::ENFILE).contains("out of open files; raise the limit"));
    }

    #[test]
    fn other_errors_keep_their_message_and_source() {
        let error = SuperviseError::io("cannot do it", io::Error::from_raw_os_error(libc::EIO));
        assert_eq!(error.to_string(), "cannot do it");
        let source =
            std::error::Error::source(&error).and_then(|source| source.downcast_ref::<io::Error>());
        assert_eq!(source.and_then(io::Error::raw_os_error), Some(libc::EIO));
    }

    #[test]
    fn a_spawn_error_names_what_is_missing() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("program");
        let missing = || io::Error::from_raw_os_error(libc::ENOENT);
        assert!(
            matches!(SuperviseError::starting(&file, dir.path(), missing()), SuperviseError::NotFound { program } if program == file)
        );
        let no_dir = SuperviseError::starting(&file, &dir.path().join("folder"), missing());
        assert!(
            no_dir.to_string().contains("the working directory"),
            "{no_dir}"
        );
        std::fs::write(&file, "").unwrap();
        let no_interpreter = SuperviseError::starting(&file, dir.path(), missing());
        assert!(
            no_interpreter.to_string().contains("interpreter"),
            "{no_interpreter}"
        );
        let long =
            SuperviseError::starting(&file, dir.path(), io::Error::from_raw_os_error(libc::E2BIG));
        assert!(long.to_string().contains("too long"), "{long}");
    }
}
