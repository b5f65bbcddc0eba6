//! Says where a ticket's code is.
//!
//! The tickets of one language take turns in one working directory, and a file names the ticket that
//! owns it. The others wait in `tickets/.saved`. During a switch, the owner has files in both places.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::Exercise;
use backlings_course::project::TICKETS;

/// The directories of the tickets that share a working directory.
pub struct TicketDirs {
    pub working: PathBuf,
    /// Holds a directory for each ticket that has been put aside.
    pub saved: PathBuf,
}

impl TicketDirs {
    pub fn of(workspace: &Path, ticket: &Exercise) -> Self {
        let working = workspace.join(ticket.code_dir());
        let name = working.file_name().unwrap_or_default();
        let saved = workspace.join(TICKETS).join(".saved").join(name);
        Self { working, saved }
    }

    /// This is outside the working directory, where `git clean` would delete it.
    pub fn owner_file(&self) -> PathBuf {
        self.saved.join("open.txt")
    }

    /// Returns the name of the ticket whose files are in the working directory.
    pub fn owner(&self) -> Option<String> {
        let name = fs::read_to_string(self.owner_file()).ok()?;
        Some(name.trim().to_string()).filter(|name| backlings_course::is_name(name))
    }

    /// Returns whether all of a ticket's files are in the working directory.
    pub fn is_open(&self, name: &str) -> bool {
        self.owner().as_deref() == Some(name)
            && !self.saved.join(name).exists()
            && self.working.exists()
    }
}
