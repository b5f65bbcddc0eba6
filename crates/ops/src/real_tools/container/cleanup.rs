//! Removes what a run creates, whether it passes, fails or is canceled.

use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

/// Calls `remove` before and after `work`. It removes `what`, and returns a note about each thing that
/// may be left.
pub(super) fn with_cleanup(
    session: &mut Session<'_>,
    what: &str,
    remove: impl Fn() -> Vec<String>,
    work: impl FnOnce(&mut Session<'_>) -> Result<(), Stop>,
) -> Result<(), Stop> {
    // A run that was killed may have left something behind.
    remove();

    let result = work(session);

    (session.on_step)(&format!("removing {what}"));
    session.report().notes.extend(remove());
    if session.cancel.is_cancelled() {
        return Err(Stop::Cancelled);
    }
    result
}
