//! Keeps what merely looking at the course changes, such as the current exercise, out of the files
//! that Git tracks. It moves into the history along with the learner's next real change.

use backlings_base::logging::LogError;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::error::StateError;
use crate::file_io::atomic_write;
use crate::file_io::disk::Disk;
use crate::file_io::paths::Paths;
use crate::format_1;
use crate::model::Progress;
use crate::model::change::Change;

/// A larger file is ignored.
const MAX_BYTES: u64 = 16 * 1024 * 1024;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Browsing {
    pub(crate) changes: Vec<Change>,
    /// The exercise on which watch mode last started, from which working time is measured.
    pub(crate) opened: Option<Opened>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Opened {
    pub(crate) exercise: String,
    pub(crate) at: Timestamp,
}

impl Browsing {
    /// Reads the file, and applies its changes to `progress`. Those whose old value has changed
    /// since, for example through `git pull`, are dropped.
    pub(crate) fn load_into(disk: &dyn Disk, paths: &Paths, progress: &mut Progress) -> Self {
        // Without the file, the learner is where they last worked.
        let bytes = atomic_write::read(disk, &paths.browsing, MAX_BYTES)
            .log_error("reading the browsing state");
        let mut browsing: Self = bytes
            .and_then(|bytes| {
                serde_json::from_slice(&bytes).log_error("parsing the browsing state")
            })
            .unwrap_or_default();

        browsing
            .changes
            .iter_mut()
            .for_each(format_1::convert_change);

        let applies = |change: &Change| progress.get(change.key, &change.name) == change.from;
        browsing.changes.retain(applies);
        progress.set_all(&browsing.changes);
        browsing
    }

    /// Returns `progress` without these changes.
    pub(crate) fn revert(&self, progress: &Progress) -> Progress {
        let mut reverted = progress.clone();
        for change in &self.changes {
            reverted.set(change.key, &change.name, &change.from);
        }
        reverted
    }

    /// Writes the file. The caller must hold the lock.
    pub(crate) fn save(&self, disk: &dyn Disk, paths: &Paths) -> Result<(), StateError> {
        let save = || {
            paths.create_local_dir(disk)?;
            atomic_write::replace_without_sync(disk, &paths.browsing, &serde_json::to_vec(self)?)
        };
        save().map_err(StateError::io("write", &paths.browsing))
    }
}
