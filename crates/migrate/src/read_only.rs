//! Lets a workspace open although it is read-only.

use std::io;

/// Returns whether a step has saved its changes. A failure is an error unless the workspace is
/// read-only. Either way, the next command tries again.
pub(crate) fn was_saved<T, E: Into<anyhow::Error>>(result: Result<T, E>) -> anyhow::Result<bool> {
    let Err(error) = result else {
        return Ok(true);
    };

    let error: anyhow::Error = error.into();
    if is_access_denied(&error) {
        log::info!("skipping a migration in a read-only workspace: {error:#}");
        return Ok(false);
    }
    Err(error.context("your progress could not be migrated to this release"))
}

fn is_access_denied(error: &anyhow::Error) -> bool {
    error
        .chain()
        .filter_map(|cause| cause.downcast_ref::<io::Error>())
        .any(|cause| {
            matches!(
                cause.kind(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem
            )
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_only_workspace_skips_a_migration_without_an_error() {
        let error = io::Error::from(io::ErrorKind::ReadOnlyFilesystem);
        assert!(!was_saved::<(), _>(Err(error)).unwrap());
    }
}
