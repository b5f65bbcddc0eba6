//! The reasons why a project can't be replaced.

use std::io;
use std::path::PathBuf;

/// Why a project wasn't replaced. Each message says what state the project is in.
#[derive(Debug, thiserror::Error)]
pub enum ReplaceError {
    #[error(
        "{} is in the way of the new code, and can't be saved in a snapshot; move it somewhere \
         else and try again (your project is unchanged)",
        .0.display()
    )]
    InTheWay(PathBuf),
    #[error("{} changed while the new code was being prepared, so it was not replaced; try again", .0.display())]
    Edited(PathBuf),
    #[error(
        "cannot write to {}: {cause}; check the free disk space and the permissions, and try \
         again (your project is unchanged)",
        dir.display()
    )]
    Unwritable { dir: PathBuf, cause: io::Error },
    #[error(
        "cannot finish replacing {}: {cause}; check the free disk space and the permissions. The \
         next command will finish the job, and `backlings restore {stage}` can then undo it",
        dir.display()
    )]
    Unfinished {
        dir: PathBuf,
        stage: String,
        cause: io::Error,
    },
}

impl ReplaceError {
    pub(super) fn unwritable(dir: impl Into<PathBuf>) -> impl FnOnce(io::Error) -> Self {
        |cause| Self::Unwritable {
            dir: dir.into(),
            cause,
        }
    }
}
