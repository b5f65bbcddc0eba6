//! Up to release 0.14, the learner's choices were only in the progress file, which Git couldn't merge.

use backlings_workspace::Context;

use crate::read_only::was_saved;

/// Records the choices in the history.
pub(crate) fn record(context: &mut Context) -> anyhow::Result<()> {
    was_saved(context.store.record_existing_state())?;
    Ok(())
}
