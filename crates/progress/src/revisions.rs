//! Keeps a bounded number of recently tested revisions of the learner's code, outside Git.
//!
//! A revision's directory has the layout of a snapshot. Its unchanged files are hard links to those of
//! the revision before it, so a save in a large project takes little time and space. Nothing is synced,
//! because the learner's own files are the original.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::attributes::set_mode;
use backlings_base::fs_util::{create_parent, entries, read_cache};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::files::atomic_write::replace_without_sync;
use crate::files::disk::RealDisk;
use crate::snapshots::{META, Meta, Snapshot, SnapshotContents};

const INDEX: &str = "index.json";

/// How many of the newest revisions are all kept.
const RECENT: usize = 10;
/// Before those, the last revision of each of this many minutes is kept. Autosave would otherwise push
/// out everything within seconds.
const MINUTES: usize = 15;
/// Older revisions are dropped once the newer ones have taken this much space.
const MAX_BYTES: u64 = 64 << 20;

/// How some code did in its tests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tested {
    pub exercise: String,
    pub at: Timestamp,
    /// The hash of the files, in hexadecimal.
    pub hash: String,
    pub passed_tests: usize,
    /// The number of tests, which is 0 if the code didn't get as far as running them.
    pub total_tests: usize,
    /// The number of leading parts that passed.
    pub passed_parts: usize,
    /// The stages of its project that were bypassed.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub bypassed: BTreeSet<String>,
}

/// Code that was tested recently.
#[derive(Clone, Debug)]
pub struct Revision {
    pub snapshot: Snapshot,
    pub tested: Tested,
}

#[derive(Clone, Serialize, Deserialize)]
struct Indexed {
    /// The name of the revision's directory.
    number: u64,
    /// The size of the files that aren't shared with the revision before it.
    added_bytes: u64,
    #[serde(flatten)]
    tested: Tested,
}

/// The directory with the revisions of one exercise or project.
pub(crate) struct RevisionsDir(pub(crate) PathBuf);

impl RevisionsDir {
    /// Returns the revisions, newest first.
    pub(crate) fn list(&self) -> Vec<Revision> {
        let describe = |indexed: Indexed| Revision {
            snapshot: Snapshot {
                path: self.path_of(indexed.number),
                at: indexed.tested.at,
                why: "tested".into(),
                hash: indexed.tested.hash.clone(),
            },
            tested: indexed.tested,
        };
        self.index().into_iter().map(describe).collect()
    }

    /// Adds a revision, and removes those that are no longer needed. The caller must hold the lock.
    pub(crate) fn add(&self, tested: &Tested, contents: &SnapshotContents<'_>) -> io::Result<()> {
        let mut index = self.index();
        if let Some(newest) = index.first()
            && newest.tested.hash == tested.hash
            && newest.tested.exercise == tested.exercise
        {
            return Ok(());
        }

        let previous_number = index.first().map(|newest| newest.number);
        let number = previous_number.unwrap_or(0).saturating_add(1);
        let added_bytes = self.write(number, previous_number, tested, contents)?;
        let revision = Indexed {
            number,
            added_bytes,
            tested: tested.clone(),
        };
        index.insert(0, revision);

        let numbers_to_keep = to_keep(&index);
        index.retain(|it| numbers_to_keep.contains(&it.number));
        replace_without_sync(&RealDisk, &self.0.join(INDEX), &serde_json::to_vec(&index)?)?;
        self.remove_all_except(&numbers_to_keep)
    }

    fn remove_all_except(&self, numbers: &BTreeSet<u64>) -> io::Result<()> {
        let dirs_to_keep: Vec<_> = numbers.iter().map(|number| self.path_of(*number)).collect();
        for dir in entries(&self.0) {
            if dir.is_dir() && !dirs_to_keep.contains(&dir) {
                fs::remove_dir_all(dir)?;
            }
        }
        Ok(())
    }

    /// Writes a revision's directory, and returns the size of the files that had to be copied.
    fn write(
        &self,
        number: u64,
        previous: Option<u64>,
        tested: &Tested,
        contents: &SnapshotContents<'_>,
    ) -> io::Result<u64> {
        let dir = self.path_of(number);
        if dir.exists() {
            // A writer was interrupted before it listed this revision.
            fs::remove_dir_all(&dir)?;
        }

        let mut added_bytes = 0;
        for (name, bytes) in &contents.files {
            let path = dir.join(name);
            create_parent(&path)?;

            let is_linked = match previous {
                Some(previous) => link_if_equal(&self.path_of(previous).join(name), &path, bytes),
                None => false,
            };
            if !is_linked {
                fs::write(&path, bytes)?;
                added_bytes += bytes.len() as u64;
            }
            if let Some(mode) = contents.attributes.modes.get(name) {
                // The copy of a private file is private too.
                set_mode(&path, mode | 0o600);
            }
        }
        for (name, mode) in &contents.attributes.dirs {
            set_mode(&dir.join(name), mode | 0o700);
        }

        let meta = Meta::new("tested", tested.at, &tested.hash, &contents.attributes);
        let text = toml::to_string(&meta).map_err(io::Error::other)?;
        backlings_base::fs_util::write(&dir.join(META), text)?;
        Ok(added_bytes)
    }

    fn index(&self) -> Vec<Indexed> {
        read_cache(&self.0.join(INDEX)).unwrap_or_default()
    }

    fn path_of(&self, number: u64) -> PathBuf {
        self.0.join(number.to_string())
    }
}

/// Links `path` to `earlier` if that has these contents, and if the file system has hard links.
fn link_if_equal(earlier: &Path, path: &Path, bytes: &[u8]) -> bool {
    fs::read(earlier).is_ok_and(|known| known == bytes) && fs::hard_link(earlier, path).is_ok()
}

/// Returns the numbers of the revisions to keep. `index` starts with the newest.
fn to_keep(index: &[Indexed]) -> BTreeSet<u64> {
    let minute = |revision: &Indexed| revision.tested.at.as_second().div_euclid(60);

    let mut numbers = BTreeSet::new();
    let mut last_minute = None;
    let mut total_bytes: u64 = 0;
    for revision in index {
        if numbers.len() == RECENT + MINUTES || total_bytes > MAX_BYTES {
            break;
        }

        let is_recent = numbers.len() < RECENT;
        let is_last_of_its_minute = last_minute != Some(minute(revision));
        if is_recent || is_last_of_its_minute {
            numbers.insert(revision.number);
            last_minute = Some(minute(revision));
            total_bytes = total_bytes.saturating_add(revision.added_bytes);
        }
    }

    // Also keep the newest exercise's best revision. The stages of a project share one directory, and
    // their numbers of tests aren't comparable.
    let exercise = index.first().map(|newest| &newest.tested.exercise);
    let comparable = index
        .iter()
        .filter(|it| Some(&it.tested.exercise) == exercise);
    let best = comparable.max_by_key(|it| (it.tested.passed_tests, it.number));
    numbers.extend(best.map(|it| it.number));
    numbers
}
