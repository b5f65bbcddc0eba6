//! Keeps what Git carries in step with the saved code and the tickets, which it ignores.
//!
//! Git tracks no new plain copy of a learner's file. Before and after each command, this module packs
//! the snapshots, the stages' starts and the work on tickets into `.backlings/packed`, and unpacks what
//! Git has brought.

use backlings_course::Course;
use backlings_progress::Store;

use crate::{Workspace, git, projects};

/// The result of [`sync_with_git`].
pub struct Synced {
    pub notes: Vec<String>,
    /// After a failure, the next call tries again.
    pub error: Option<anyhow::Error>,
}

/// Packs what has changed on this computer, and unpacks what Git has brought. A read-only workspace
/// stays as it is.
pub fn sync_with_git(workspace: &Workspace, course: &Course, store: &mut Store) -> Synced {
    let mut notes = Vec::new();

    // The tickets come first, because they can add snapshots.
    let tickets = projects::sync_tickets(workspace, course, store, &mut notes);
    let copies = git::packed::sync_copies(workspace, course, store);

    let error = tickets.and(copies).err();
    if let Some(error) = &error {
        log::warn!("syncing with Git failed: {error:#}");
    }

    if error.is_some() && workspace.is_read_only() {
        return Synced { notes, error: None };
    }

    let consequence = "Git may not carry all of your saved code until a later command succeeds";
    Synced {
        notes,
        error: error.map(|error| error.context(consequence)),
    }
}
