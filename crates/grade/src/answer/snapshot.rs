//! Finds the answer that `review` or `reset` set aside in a submitted workspace.

use std::collections::{BTreeMap, HashMap};

use backlings_base::logging::LogError as _;
use backlings_progress::toml_sides;
use backlings_workspace::STATE;
use backlings_workspace::git::packed::{Manifest, OBJECTS, PACKED, decompress};

use super::finding::Answer;
use super::names::{names, split};
use super::target::{Target, text, under};
use super::text::normalize;
use crate::extract::{Found, PROGRESS, SNAPSHOTS};

const METADATA: &str = "attempt.toml";
const MAX_UNPACKED_BYTES: usize = 16 << 20;

/// Returns the workspace directory, if `path` is an exercise's file in a workspace.
fn workspace(path: &str) -> Option<&str> {
    path.rfind("exercises/").map(|at| &path[..at])
}

/// The exercises that are being reviewed, keyed by the path of their workspace.
pub(super) struct Reviews<'f>(HashMap<&'f str, toml::Table>);

impl<'f> Reviews<'f> {
    pub(super) fn read(all: &'f [Found]) -> Self {
        let suffix = format!("{STATE}/{PROGRESS}");
        let reviews = all.iter().filter_map(|found| {
            let root = found.path.strip_suffix(&suffix)?;
            Some((root, progress_table(&text(found), "review")?))
        });
        Self(reviews.collect())
    }

    /// Returns whether the file at `path` is a review of the exercise that is still in progress.
    pub(super) fn contains(&self, target: &Target<'_>, path: &str) -> bool {
        let reviews = workspace(path).and_then(|root| self.0.get(root));
        reviews.is_some_and(|reviews| names(target.exercise).any(|name| reviews.contains_key(name)))
    }
}

/// Reads one table of a progress file, which Git may have merged.
pub(super) fn progress_table(progress: &str, key: &str) -> Option<toml::Table> {
    let merged = || {
        toml_sides(progress)?[0]
            .parse()
            .log_error("parsing submitted progress")
    };
    let mut table: toml::Table = progress.parse().ok().or_else(merged)?;
    table.remove(key)?.try_into().ok()
}

/// Returns the last passing snapshot of the exercise file at `path`, or else the one that a
/// review replaced.
pub(super) fn last_pass(target: &Target<'_>, path: &str, all_files: &[Found]) -> Option<Answer> {
    let state = format!("{}{STATE}/", workspace(path)?);
    let folder = snapshots_dir(target, path)?;

    let mut snapshots = unpack(all_files, &state, &folder);
    for found in under(all_files, &format!("{state}{folder}")) {
        snapshots.push(Found {
            path: found.path.clone(),
            bytes: found.bytes.clone(),
        });
    }
    snapshots.sort_by(|one, two| one.path.cmp(&two.path));
    let dir = best_snapshot(&snapshots)?;

    // A snapshot leaves out the files that weren't edited.
    let mut files = BTreeMap::new();
    for file in &target.stub {
        files.insert(file.name.clone(), file.bytes.clone());
    }
    for file in under(&snapshots, dir) {
        let name = &file.path[dir.len()..];
        if let Some(bytes) = student_file(target, name, file) {
            files.insert(name.into(), bytes);
        }
    }

    Some(Answer {
        path: format!("{dir}{}", target.main()),
        version: target.exercise.language(),
        sources: target
            .check(files)
            .log_error("reading a submitted snapshot")?,
    })
}

/// Returns the files of the packed snapshots in `folder`, which are all that a Git repository has.
fn unpack(all_files: &[Found], state: &str, folder: &str) -> Vec<Found> {
    let packed = format!("{state}{PACKED}/");
    let read = |found: &Found| decompress(found.bytes.as_ref()?);

    let mut files = Vec::new();
    let mut total_bytes = 0;
    // The newest come first, in case the limit is reached.
    for found in under(all_files, &format!("{packed}{folder}")).iter().rev() {
        let Some(manifest) = found.bytes.as_deref().and_then(Manifest::parse) else {
            continue;
        };

        let metadata =
            (manifest.metadata.into_iter()).map(|(name, text)| (name, text.into_bytes()));
        let code = manifest.files.into_iter().filter_map(|(name, file)| {
            let object = under(all_files, &format!("{packed}{OBJECTS}/{}", file.id)).first()?;
            Some((name, read(object)?))
        });

        // The metadata is last, so a snapshot that was cut short is never chosen.
        for (name, bytes) in code.chain(metadata) {
            total_bytes += name.len() + bytes.len();
            if total_bytes > MAX_UNPACKED_BYTES {
                return files;
            }
            files.push(Found {
                path: format!("{state}{}/{name}", &found.path[packed.len()..]),
                bytes: Some(bytes),
            });
        }
    }
    files
}

/// Returns the directory in the state directory with the snapshots of the exercise file at `path`.
fn snapshots_dir(target: &Target<'_>, path: &str) -> Option<String> {
    let root = workspace(path)?;
    let (dir, _) = split(path);
    let mut exercise_dir = dir[root.len()..].strip_prefix("exercises/")?.to_string();

    if let Some(subdirectory) = target.exercise.subdirectory()
        && let Some(shared) = exercise_dir.strip_suffix(&format!("/{subdirectory}/"))
    {
        exercise_dir = target.exercise.version_key_for(shared) + "/";
    }

    Some(format!("{SNAPSHOTS}/{exercise_dir}"))
}

/// Returns the directory of the latest pass, or else of the latest review.
fn best_snapshot(snapshots: &[Found]) -> Option<&str> {
    let (_, dir) = snapshots.iter().filter_map(rank_snapshot).max()?;
    Some(dir)
}

/// Orders snapshots by these fields in turn, so that the best one is the greatest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SnapshotRank<'f> {
    is_pass: bool,
    timestamp: &'f str,
    /// Comparing the length first orders the counters numerically.
    counter_length: usize,
    counter: &'f str,
}

/// Returns a snapshot's rank and directory, if `file` is the metadata of a pass or a review.
fn rank_snapshot(file: &Found) -> Option<(SnapshotRank<'_>, &str)> {
    let dir = file.path.strip_suffix(METADATA)?;
    let metadata: toml::Table = text(file)
        .parse()
        .log_error("parsing a submitted snapshot")?;
    let is_pass = match metadata.get("why")?.as_str()? {
        "passed" => true,
        "review" => false,
        _ => return None,
    };

    // A name is a timestamp, followed by a counter if the timestamp isn't unique.
    let (timestamp, counter) = dir.trim_end_matches('/').rsplit_once('Z')?;
    let rank = SnapshotRank {
        is_pass,
        timestamp,
        counter_length: counter.len(),
        counter,
    };
    Some((rank, dir))
}

/// Returns the contents of a snapshot's file, unless it is a link or isn't the student's.
fn student_file(target: &Target<'_>, name: &str, found: &Found) -> Option<Vec<u8>> {
    let exercise = target.exercise;
    let is_given = exercise.given.iter().any(|given| given == name);
    if is_given || name == METADATA || name == exercise.tests_file() {
        return None;
    }

    let bytes = found.bytes.as_ref()?;
    let is_text = name.ends_with(".rs") || exercise.files.iter().any(|file| file == name);
    Some(if is_text {
        normalize(bytes)
    } else {
        bytes.clone()
    })
}
