//! Up to release 0.14, the learner's choices were only in the progress file, which Git couldn't merge.

use backlings_base::logging::LogError;
use backlings_workspace::Context;

use crate::git_rules::add_git_rules;
use crate::read_only::was_saved;

/// Records the choices in the history, and adds the rules with which Git can merge it.
pub(crate) fn record(context: &mut Context) -> anyhow::Result<()> {
    let recorded = context.store.record_existing_state();
    if was_saved(recorded)? {
        add_git_rules(&context.workspace).log_error("adding the Git rules");
    }
    Ok(())
}
