//! Tells the machine's errors from those that a submission causes.

use std::io;

use backlings_base::supervise::SuperviseError;

/// A nested archive couldn't be copied to a temporary file.
#[derive(Debug, thiserror::Error)]
#[error("cannot write a temporary file ({0}); free some disk space or set TMPDIR")]
pub(super) struct TempFileError(pub(super) io::Error);

/// Returns whether the machine, rather than the submission, caused an error.
pub(crate) fn is_environment_error(error: &anyhow::Error) -> bool {
    error.is::<which::Error>() || error.is::<SuperviseError>() || error.is::<TempFileError>()
}
