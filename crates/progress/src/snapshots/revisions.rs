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

use super::{META, Meta, Snapshot, SnapshotContents};
use crate::file_io::atomic_write::replace_without_sync;
use crate::file_io::disk::RealDisk;
use crate::model::passed_parts::PartCounts;

const INDEX: &str = "index.json";

/// How many of the newest revisions are all kept.
const RECENT: usize = 10;
/// Before those, the last revision of each of this many minutes is kept. Autosave would otherwise push
/// out everything within seconds.
const MINUTES: usize = 15;
/// The oldest revisions are dropped until the rest take at most this much space.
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
    /// What release 0.15 stored instead of `part_counts`. Read both with [`Self::passed_parts`].
    #[serde(rename = "passed_parts", skip_serializing_if = "Option::is_none")]
    pub original_parts: Option<usize>,
    #[serde(default, skip_serializing_if = "PartCounts::is_empty")]
    pub part_counts: PartCounts,
    /// The stages of its project that were bypassed.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub bypassed: BTreeSet<String>,
}

impl Tested {
    pub fn passed_parts(&self) -> PartCounts {
        let mut counts = self.part_counts.clone();
        counts.extend(
            self.original_parts
                .map(|count| (self.exercise.clone(), count)),
        );
        counts
    }

    pub fn has_passed(&self) -> bool {
        self.total_tests > 0 && self.passed_tests == self.total_tests
    }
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
    /// An upper bound on the size of the files that aren't shared with the revision before it.
    added_bytes: u64,
    /// The size of all of its files. Release 0.15 didn't store it.
    total_bytes: Option<u64>,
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
        if let Some(newest) = index.first_mut()
            && newest.tested.hash == tested.hash
            && newest.tested.exercise == tested.exercise
        {
            // The earlier run may have selected only some of the tests.
            if tested.passed_tests > newest.tested.passed_tests {
                newest.tested = Tested {
                    at: newest.tested.at,
                    ..tested.clone()
                };
                self.write_index(&index)?;
            }
            return Ok(());
        }

        let previous_number = index.first().map(|newest| newest.number);
        let number = previous_number.unwrap_or(0).saturating_add(1);
        let added_bytes = self.write(number, previous_number, tested, contents)?;
        let revision = Indexed {
            number,
            added_bytes,
            total_bytes: Some(contents.files.values().map(|it| it.len() as u64).sum()),
            tested: tested.clone(),
        };
        index.insert(0, revision);

        prune(&mut index);
        self.write_index(&index)?;
        self.remove_all_except(&index)
    }

    fn remove_all_except(&self, kept: &[Indexed]) -> io::Result<()> {
        let dirs_to_keep: Vec<_> = kept.iter().map(|it| self.path_of(it.number)).collect();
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

    fn write_index(&self, index: &[Indexed]) -> io::Result<()> {
        replace_without_sync(&RealDisk, &self.0.join(INDEX), &serde_json::to_vec(index)?)
    }

    fn path_of(&self, number: u64) -> PathBuf {
        self.0.join(number.to_string())
    }
}

/// Links `path` to `earlier` if that has these contents, and if the file system has hard links.
fn link_if_equal(earlier: &Path, path: &Path, bytes: &[u8]) -> bool {
    fs::read(earlier).is_ok_and(|known| known == bytes) && fs::hard_link(earlier, path).is_ok()
}

/// Removes the revisions that are too old or take too much space, but never the newest or the best
/// one. `index` starts with the newest.
fn prune(index: &mut Vec<Indexed>) {
    let best = best_number(index);
    let recent = recent_numbers(index);

    for position in (1..index.len()).rev() {
        let number = index[position].number;
        if Some(number) != best && !recent.contains(&number) {
            remove(index, position);
        }
    }

    for position in (1..index.len()).rev() {
        let sizes = index.iter().map(|it| it.added_bytes);
        let is_too_large = sizes.fold(0, u64::saturating_add) > MAX_BYTES;
        if is_too_large && Some(index[position].number) != best {
            remove(index, position);
        }
    }
}

/// Removes a revision. The next one is charged for its files, because it may have links to them.
fn remove(index: &mut Vec<Indexed>, position: usize) {
    let removed = index.remove(position);
    let next = &mut index[position - 1];

    let added_bytes = next.added_bytes.saturating_add(removed.added_bytes);
    next.added_bytes = added_bytes.min(next.total_bytes.unwrap_or(u64::MAX));
}

/// Returns the numbers of the newest revisions, and of the last one of each minute before those.
fn recent_numbers(index: &[Indexed]) -> BTreeSet<u64> {
    let minute = |revision: &Indexed| revision.tested.at.as_second().div_euclid(60);

    let mut numbers = BTreeSet::new();
    let mut last_minute = None;
    for revision in index {
        if numbers.len() == RECENT + MINUTES {
            break;
        }

        let is_recent = numbers.len() < RECENT;
        let is_last_of_its_minute = last_minute != Some(minute(revision));
        if is_recent || is_last_of_its_minute {
            numbers.insert(revision.number);
            last_minute = Some(minute(revision));
        }
    }
    numbers
}

/// Returns the number of the newest exercise's best revision. The stages of a project share one
/// directory, and their numbers of tests aren't comparable.
fn best_number(index: &[Indexed]) -> Option<u64> {
    let exercise = &index.first()?.tested.exercise;
    let comparable = index.iter().filter(|it| it.tested.exercise == *exercise);
    let best = comparable.max_by_key(|it| (it.tested.passed_tests, it.number))?;
    Some(best.number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_that_are_inherited_from_dropped_revisions_count_toward_the_bound() {
        const FILE_BYTES: u64 = 14 << 20;

        // The file changes at the start of each minute, and two more saves follow.
        let mut index = Vec::new();
        for number in 0..60 {
            let revision = Indexed {
                number,
                added_bytes: if number % 3 == 0 { FILE_BYTES } else { 0 },
                total_bytes: Some(FILE_BYTES),
                tested: Tested {
                    exercise: "stack".into(),
                    at: Timestamp::from_second(number.cast_signed() * 20).unwrap(),
                    hash: String::new(),
                    passed_tests: usize::from(number == 1),
                    total_tests: 2,
                    original_parts: None,
                    part_counts: PartCounts::new(),
                    bypassed: BTreeSet::new(),
                },
            };
            index.insert(0, revision);
            prune(&mut index);
        }

        let stored_files: BTreeSet<u64> = index.iter().map(|it| it.number / 3).collect();
        assert_eq!(stored_files, [0, 17, 18, 19].into());
    }
}
