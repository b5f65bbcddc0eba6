//! The message for a valid manifest that the simulator can't run.

/// Returns an error that says that `what` is a limitation, and how to `rewrite` the file.
pub(crate) fn unsupported<T>(what: &str, rewrite: &str) -> Result<T, String> {
    Err(sim_common::limitation::message(what, rewrite))
}
