//! `progress.toml`, which caches the result of replaying the history.
//!
//! [`ProgressFile`] reads the file or a copy of it, in whatever condition it is. [`recover`] combines it
//! with the history and with the changes from [`browsing`].

pub(crate) mod browsing;
pub(crate) mod format;
mod import;
pub(crate) mod legacy;
pub(crate) mod recover;

use std::io;
use std::path::Path;

use backlings_base::encoding::decode;

use crate::error::StateError;
use crate::file_io::disk::Disk;
use crate::file_io::{atomic_write, git_merge};
use crate::history::graph::Graph;
use crate::model::Progress;
use format::{Parsed, Stored};
use import::Import;

/// A larger progress file is treated as corrupted. For comparison, 100 exercises take 10 kB.
const MAX_FILE_BYTES: u64 = 16 * 1024 * 1024;

#[derive(Clone, Debug)]
pub(crate) enum ProgressFile {
    Absent,
    Good {
        bytes: Vec<u8>,
        stored: Stored,
    },
    /// Git has merged two versions of the file.
    Merged {
        sides: Box<[Stored; 2]>,
        /// Whether both sides come from releases that log every change.
        is_logged: bool,
        has_markers: bool,
    },
    /// The file uses a newer format.
    Newer {
        version: i64,
        progress: Progress,
    },
    Damaged {
        why: String,
        salvage: Progress,
    },
}

impl ProgressFile {
    pub(crate) fn read(disk: &dyn Disk, path: &Path) -> Result<Self, StateError> {
        let stat = atomic_write::find(disk, path).map_err(StateError::io("read", path))?;
        match stat {
            None => return Ok(Self::Absent),
            Some(stat) if stat.folder => return Ok(Self::unusable("it is a directory")),
            Some(_) => {}
        }

        match atomic_write::read(disk, path, MAX_FILE_BYTES) {
            Ok(bytes) => Ok(Self::parse(bytes)),
            Err(error) => match error.kind() {
                io::ErrorKind::FileTooLarge => Ok(Self::unusable("it is too large")),
                io::ErrorKind::NotFound => Ok(Self::Absent),
                _ => Err(StateError::io("read", path)(error)),
            },
        }
    }

    fn unusable(why: &str) -> Self {
        Self::Damaged {
            why: why.into(),
            salvage: Progress::default(),
        }
    }

    fn parse(bytes: Vec<u8>) -> Self {
        let parsed = format::parse(&bytes);
        if let Ok(text) = decode(&bytes)
            && is_merged(&text, &parsed)
            && let Some(merged) = Self::parse_merged(&text)
        {
            return merged;
        }

        match parsed {
            Parsed::Good(stored) => Self::Good { bytes, stored },
            Parsed::Newer(version, progress) => Self::Newer { version, progress },
            Parsed::Damaged(why, salvage) => Self::Damaged {
                why,
                salvage: salvage.progress,
            },
        }
    }

    /// Parses both sides of a file that Git has merged. Returns `None` if either is incomplete.
    fn parse_merged(text: &str) -> Option<Self> {
        let texts = git_merge::sides(text, format::home_of);
        if !texts.iter().all(|side| format::is_complete(side)) {
            return None;
        }

        let sides = match texts.map(|side| format::parse(side.as_bytes())) {
            [Parsed::Newer(version, progress), _] | [_, Parsed::Newer(version, progress)] => {
                return Some(Self::Newer { version, progress });
            }
            [
                Parsed::Good(ours) | Parsed::Damaged(_, ours),
                Parsed::Good(theirs) | Parsed::Damaged(_, theirs),
            ] => [ours, theirs],
        };
        Some(Self::Merged {
            sides: Box::new(sides),
            is_logged: format::has_checksum_of_each_side(&git_merge::union(text)),
            has_markers: git_merge::has_markers(text),
        })
    }

    /// Describes the file's condition for the log.
    pub(crate) fn condition(&self) -> String {
        match self {
            Self::Absent => "missing".into(),
            Self::Good { .. } => "valid".into(),
            Self::Merged { .. } => "merged by Git".into(),
            Self::Newer { version, .. } => format!("in the newer format {version}"),
            Self::Damaged { why, .. } => format!("corrupted ({why})"),
        }
    }

    /// Returns the progress that the file is known to have had. That of a merged file is unreliable.
    pub(crate) fn progress(&self) -> Option<&Progress> {
        match self {
            Self::Good { stored, .. } => Some(&stored.progress),
            Self::Newer { progress, .. } => Some(progress),
            Self::Damaged { salvage, .. } => Some(salvage),
            Self::Absent | Self::Merged { .. } => None,
        }
    }

    /// Prepares to import what the history lacks.
    pub(crate) fn import(&self, graph: &Graph) -> Import {
        match self {
            Self::Good { stored, .. } => Import::valid(stored, graph),
            Self::Merged {
                sides, is_logged, ..
            } => Import::merged(sides.as_slice(), *is_logged, graph),
            _ => Import::salvaged(self.progress().into_iter().cloned().collect()),
        }
    }
}

fn is_merged(text: &str, parsed: &Parsed) -> bool {
    let is_damaged = matches!(parsed, Parsed::Damaged(..));
    format::is_merged(&git_merge::union(text))
        || is_damaged && git_merge::toml_sides(text).is_some()
}
