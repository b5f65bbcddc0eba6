//! Snapshots of the learner's files, taken when they pass and before they are replaced.

pub(crate) mod revisions;

use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};
use std::{io, iter};

use backlings_base::attributes::Attributes;
use backlings_base::logging::LogError;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::error::StateError;
use crate::file_io::atomic_write;
use crate::file_io::disk::Disk;

/// The directory of all snapshots, in the state directory.
pub(super) const DIR: &str = "attempts";

/// The metadata file in each snapshot directory.
pub(super) const META: &str = "attempt.toml";

/// The name prefix of a snapshot directory that is still being written.
const STAGING: &str = ".tmp-";

/// A saved copy of an exercise's files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The snapshot's directory, which has the same layout as the exercise directory.
    pub path: PathBuf,
    /// When the snapshot was taken.
    pub at: Timestamp,
    /// Why it was taken, such as "passed", "reset", "update" or "restore".
    pub why: String,
    /// The hash of the files in hexadecimal, or an empty string if unknown.
    pub hash: String,
}

impl Snapshot {
    /// The size of the largest file that is read into memory to save or restore it.
    pub const MAX_FILE_BYTES: u64 = 16 << 20;

    /// Returns whether a file can't be saved under this relative path, because the metadata uses
    /// it. Some file systems are case-insensitive.
    pub fn reserves(path: &str) -> bool {
        let first = path.split('/').next().unwrap_or_default();
        first.eq_ignore_ascii_case(META)
    }
}

/// Why a snapshot isn't as it was saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Damage {
    /// The snapshot, or all of its code, isn't on this computer.
    Missing,
    /// These files are missing from it.
    Incomplete(Vec<String>),
    /// Two computers have used the same name, and Git has merged their snapshots.
    Mixed,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Meta {
    why: String,
    at: Timestamp,
    hash: String,
    /// The names of the files. Releases up to 0.15 didn't list them.
    #[serde(skip_serializing_if = "Option::is_none")]
    files: Option<Vec<String>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    modes: BTreeMap<String, u32>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    dirs: BTreeMap<String, u32>,
    /// Links are only recorded here, so nothing that reads a snapshot can follow one out of it.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    links: BTreeMap<String, PathBuf>,
}

impl Meta {
    pub(super) fn new(why: &str, at: Timestamp, hash: &str, attributes: &Attributes) -> Self {
        let Attributes { modes, dirs, links } = attributes.clone();
        Self {
            why: why.into(),
            at,
            hash: hash.into(),
            files: None,
            modes,
            dirs,
            links,
        }
    }
}

type Files<'a> = BTreeMap<String, &'a [u8]>;

/// What a snapshot contains.
pub struct SnapshotContents<'a> {
    /// File contents, keyed by `/`-separated paths relative to the exercise directory.
    pub files: Files<'a>,
    /// A project's modes, links and directories.
    pub attributes: Attributes,
}

impl<'a> SnapshotContents<'a> {
    /// Returns contents without attributes. If a name is repeated, its last entry counts.
    pub fn of<N: AsRef<str>, B: AsRef<[u8]>>(files: &'a [(N, B)]) -> Self {
        let files = files
            .iter()
            .map(|(name, bytes)| (name.as_ref().into(), bytes.as_ref()));
        Self {
            files: files.collect(),
            attributes: Attributes::default(),
        }
    }

    /// Rejects a name that is reserved, or that leads out of the snapshot.
    pub(super) fn check_names(&self) -> Result<(), StateError> {
        for path in self.files.keys() {
            if parts(path)? == [META] {
                return Err(bad(path, "the name is reserved"));
            }
        }
        Ok(())
    }
}

/// Saves a snapshot durably and returns its directory. If the latest snapshot has the same
/// contents, it is reused. Reusing an earlier one would hide the order of the changes.
pub(super) fn save(
    disk: &dyn Disk,
    state: &Path,
    folder: &str,
    contents: &SnapshotContents<'_>,
    why: &str,
    at: Timestamp,
    hash: &str,
) -> Result<PathBuf, StateError> {
    contents.check_names()?;
    let dirs = create_dirs(disk, state, folder)?;
    let exercise_dir = &dirs[dirs.len() - 1];
    remove_leftovers(disk, exercise_dir);

    let newest = names(disk, exercise_dir)?.pop();
    let newest_path = newest
        .as_ref()
        .map(|name| exercise_dir.join(name.to_string()));
    let path = match newest_path {
        Some(path) if has_contents(disk, &path, contents) => {
            log::debug!("reusing the identical snapshot {}", path.display());
            path
        }
        _ => {
            let path = exercise_dir.join(Name::after(newest, at).to_string());
            let meta = Meta {
                files: Some(contents.files.keys().cloned().collect()),
                ..Meta::new(why, at, hash, &contents.attributes)
            };
            write(disk, &path, &contents.files, &meta).map_err(StateError::io("write", &path))?;
            log::debug!("saved the snapshot {} ({why})", path.display());
            path
        }
    };

    sync_dirs(disk, &dirs)?;
    Ok(path)
}

/// Returns the directory of the newest snapshot with these contents, and makes sure that it is durable.
pub(super) fn reuse(
    disk: &dyn Disk,
    state: &Path,
    folder: &str,
    contents: &SnapshotContents<'_>,
) -> Result<Option<PathBuf>, StateError> {
    let dirs = create_dirs(disk, state, folder)?;
    let exercise_dir = &dirs[dirs.len() - 1];

    let identical = names(disk, exercise_dir)?
        .into_iter()
        .rev()
        .map(|name| exercise_dir.join(name.to_string()))
        .find(|path| has_contents(disk, path, contents));
    if identical.is_some() {
        sync_dirs(disk, &dirs)?;
    }
    Ok(identical)
}

/// Syncs from the innermost directory outward. Existing directories need that too, because a crashed
/// writer may have created them without syncing.
fn sync_dirs(disk: &dyn Disk, dirs: &[PathBuf]) -> Result<(), StateError> {
    for dir in dirs.iter().rev() {
        disk.sync_dir(dir).map_err(StateError::io("write", dir))?;
    }
    Ok(())
}

/// Lists an exercise's snapshots, oldest first.
pub(super) fn list(
    disk: &dyn Disk,
    state: &Path,
    folder: &str,
) -> Result<Vec<Snapshot>, StateError> {
    let mut exercise_dir = state.join(DIR);
    exercise_dir.extend(parts(folder)?);
    let names = names(disk, &exercise_dir)?.into_iter();
    let snapshots = names.map(|name| read(disk, exercise_dir.join(name.to_string()), name.time()));
    Ok(snapshots.collect())
}

/// Describes the snapshot at `path`. If its metadata is lost, it gets the time `fallback`.
pub(super) fn read(disk: &dyn Disk, path: PathBuf, fallback: Timestamp) -> Snapshot {
    let meta = meta(disk, &path).unwrap_or_else(|| Meta {
        at: fallback,
        ..Meta::default()
    });
    Snapshot {
        path,
        at: meta.at,
        why: meta.why,
        hash: meta.hash,
    }
}

/// Returns a snapshot's files as `(relative path, contents)` pairs, sorted by path. Earlier
/// releases copied files of any size, so those above [`Snapshot::MAX_FILE_BYTES`] are left out.
pub(super) fn load(disk: &dyn Disk, snapshot: &Path) -> Result<Vec<(String, Vec<u8>)>, StateError> {
    let mut files = Vec::new();
    collect(disk, snapshot, "", &mut files).map_err(StateError::io("read", snapshot))?;
    files.retain(|(path, _)| path != META);
    files.sort();
    Ok(files)
}

/// Returns a snapshot's attributes. Those of earlier releases have none.
pub(super) fn attributes(disk: &dyn Disk, snapshot: &Path) -> Result<Attributes, StateError> {
    let Meta {
        modes, dirs, links, ..
    } = meta(disk, snapshot).unwrap_or_default();
    for path in dirs.keys().chain(links.keys()) {
        parts(path)?;
    }
    Ok(Attributes { modes, dirs, links })
}

pub(super) fn damage(disk: &dyn Disk, snapshot: &Path) -> Option<Damage> {
    let is_missing = |path: &Path| matches!(atomic_write::find(disk, path), Ok(None));
    if is_missing(snapshot) {
        return Some(Damage::Missing);
    }

    let bytes = atomic_write::read(disk, &snapshot.join(META), Snapshot::MAX_FILE_BYTES)
        .unwrap_or_default();
    let meta = toml::from_slice::<Meta>(&bytes);
    let lines = bytes.split(|byte| *byte == b'\n');
    if meta.is_err() && lines.filter(|line| line.starts_with(b"at = ")).count() > 1 {
        return Some(Damage::Mixed);
    }

    let Some(mut names) = meta.unwrap_or_default().files else {
        let has_code = disk
            .list(snapshot)
            .ok()?
            .iter()
            .any(|item| item.name != META);
        return (!has_code).then_some(Damage::Missing);
    };
    names.retain(|name| is_missing(&snapshot.join(name)));
    (!names.is_empty()).then_some(Damage::Incomplete(names))
}

fn collect(
    disk: &dyn Disk,
    dir: &Path,
    prefix: &str,
    files: &mut Vec<(String, Vec<u8>)>,
) -> io::Result<()> {
    for item in disk.list(dir)? {
        // backlings only writes UTF-8 names, and any other file would be restored under the wrong
        // name.
        let Some(name) = item.name.to_str() else {
            continue;
        };
        let path = dir.join(name);
        if item.folder {
            collect(disk, &path, &format!("{prefix}{name}/"), files)?;
        } else if disk.stat(&path)?.len <= Snapshot::MAX_FILE_BYTES {
            let bytes = atomic_write::read(disk, &path, Snapshot::MAX_FILE_BYTES)?;
            files.push((format!("{prefix}{name}"), bytes));
        }
    }
    Ok(())
}

fn meta(disk: &dyn Disk, snapshot: &Path) -> Option<Meta> {
    let path = snapshot.join(META);
    let read = atomic_write::read(disk, &path, Snapshot::MAX_FILE_BYTES);
    let bytes = atomic_write::log_unless_missing(read, "reading", &path)?;
    toml::from_slice(&bytes)
        .map_err(|error| error.message().to_string())
        .log_error(format_args!("parsing {}", path.display()))
}

/// Returns whether a snapshot is intact, and contains exactly these files.
fn has_contents(disk: &dyn Disk, snapshot: &Path, contents: &SnapshotContents<'_>) -> bool {
    let files = &contents.files;

    // The sizes rule out most snapshots without reading them.
    let has_same_sizes = files.iter().all(|(name, bytes)| {
        disk.stat(&snapshot.join(name))
            .is_ok_and(|saved| saved.len == bytes.len() as u64)
    });

    has_same_sizes
        && damage(disk, snapshot).is_none()
        && attributes(disk, snapshot).is_ok_and(|saved| saved == contents.attributes)
        && load(disk, snapshot).is_ok_and(|saved| {
            saved.len() == files.len()
                && iter::zip(&saved, files)
                    .all(|(saved, file)| saved.0 == *file.0 && saved.1 == *file.1)
        })
}

/// Writes a snapshot durably to a staging directory and renames it into place, so that a partial
/// snapshot is never visible.
fn write(disk: &dyn Disk, path: &Path, files: &Files<'_>, meta: &Meta) -> io::Result<()> {
    let staging = path.with_file_name(format!("{STAGING}{}", std::process::id()));
    write_staging(disk, &staging, files, meta)
        .and_then(|()| disk.rename(&staging, path))
        .inspect_err(|_| discard_staging(disk, &staging))
}

fn discard_staging(disk: &dyn Disk, staging: &Path) {
    atomic_write::log_unless_missing(remove_tree(disk, staging), "removing", staging);
}

/// Creates the directory `staging` with the files and their metadata, and syncs all of it.
fn write_staging(
    disk: &dyn Disk,
    staging: &Path,
    files: &Files<'_>,
    meta: &Meta,
) -> io::Result<()> {
    disk.create_dir(staging)?;
    let mut created_dirs = vec![staging.to_path_buf()];
    let meta_text = toml::to_string(meta).map_err(io::Error::other)?;

    let files = files.iter().map(|(path, bytes)| (path.as_str(), *bytes));
    for (name, bytes) in files.chain([(META, meta_text.as_bytes())]) {
        let path = staging.join(name);
        // Create the missing parent directories below `staging`, outermost first.
        for (end, _) in name.match_indices('/') {
            let dir = staging.join(&name[..end]);
            if !created_dirs.contains(&dir) {
                disk.create_dir(&dir)?;
                created_dirs.push(dir);
            }
        }

        disk.create(&path)?;
        if let Some(mode) = meta.modes.get(name) {
            // The copy of a private file is private too.
            disk.set_mode(&path, mode | 0o600);
        }
        disk.append(&path, bytes)?;
        disk.sync(&path)?;
    }

    for (name, mode) in &meta.dirs {
        disk.set_mode(&staging.join(name), mode | 0o700);
    }
    created_dirs.iter().try_for_each(|dir| disk.sync_dir(dir))
}

/// Creates and returns each directory from the state directory down to the exercise's snapshot
/// directory.
fn create_dirs(disk: &dyn Disk, state: &Path, folder: &str) -> Result<Vec<PathBuf>, StateError> {
    let mut dirs = vec![state.to_path_buf()];
    for part in iter::once(DIR).chain(parts(folder)?) {
        let path = dirs[dirs.len() - 1].join(part);
        ensure_dir(disk, &path).map_err(StateError::io("write", &path))?;
        dirs.push(path);
    }
    Ok(dirs)
}

/// Creates a directory unless it exists. A file at that path is moved aside.
fn ensure_dir(disk: &dyn Disk, path: &Path) -> io::Result<()> {
    match disk.create_dir(path) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            if disk.stat(path)?.folder {
                return Ok(());
            }
            atomic_write::move_aside(disk, path)?;
            disk.create_dir(path)
        }
        made => made,
    }
}

/// Removes staging directories left behind by crashed writers.
fn remove_leftovers(disk: &dyn Disk, exercise_dir: &Path) {
    for item in disk.list(exercise_dir).unwrap_or_default() {
        if item.folder && item.name.to_string_lossy().starts_with(STAGING) {
            discard_staging(disk, &exercise_dir.join(&item.name));
        }
    }
}

fn remove_tree(disk: &dyn Disk, dir: &Path) -> io::Result<()> {
    for item in disk.list(dir)? {
        let path = dir.join(&item.name);
        if item.folder {
            remove_tree(disk, &path)?;
        } else {
            disk.remove(&path)?;
        }
    }
    disk.remove_dir(dir)
}

/// Splits a relative path into components, rejecting paths that could escape their directory.
pub(super) fn parts(path: &str) -> Result<Vec<&str>, StateError> {
    let parts: Vec<&str> = path.split('/').collect();
    let plain = parts.iter().map(|part| Component::Normal(part.as_ref()));
    if Path::new(path).components().ne(plain) {
        let why = "it must be a plain relative path inside the exercise directory";
        return Err(bad(path, why));
    }
    Ok(parts)
}

fn bad(path: &str, why: &'static str) -> StateError {
    StateError::BadPath {
        path: path.to_string(),
        why,
    }
}

/// The name of a snapshot directory: a timestamp, followed by a number that keeps apart the snapshots of
/// one second, also those of two computers. Names sort in creation order, even if the clock was set back.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Name {
    second: String,
    number: u32,
}

impl Name {
    /// A larger number can't be ours, and could overflow.
    const MAX_NUMBER: u32 = 999_999;

    fn after(newest: Option<Self>, at: Timestamp) -> Self {
        let milliseconds = at.subsec_millisecond().unsigned_abs();
        let name = Self {
            second: atomic_write::file_time(at),
            number: 1 + milliseconds,
        };
        let Some(newest) = newest.filter(|newest| *newest >= name) else {
            return name;
        };

        let number = newest.number + name.number;
        if number <= Self::MAX_NUMBER {
            return Self { number, ..newest };
        }
        let next_second = newest.time().saturating_add(SignedDuration::from_secs(1));
        Self {
            second: atomic_write::file_time(next_second.unwrap_or(at)),
            ..name
        }
    }

    fn parse(name: &str) -> Option<Self> {
        let (second, rest) = name.split_at_checked("2025-11-22T12-41-00Z".len())?;
        jiff::fmt::strtime::parse("%Y-%m-%dT%H-%M-%SZ", second).ok()?;
        let number = match rest.strip_prefix('-') {
            Some(number) => number.parse().ok()?,
            None if rest.is_empty() => 1,
            None => return None,
        };
        let second = second.to_string();
        let parsed = Self { second, number };
        // Accept only names that `Display` could have written.
        (number <= Self::MAX_NUMBER && parsed.to_string() == name).then_some(parsed)
    }

    fn time(&self) -> Timestamp {
        jiff::fmt::strtime::parse("%Y-%m-%dT%H-%M-%SZ", &self.second)
            .and_then(|time| time.to_datetime()?.to_zoned(jiff::tz::TimeZone::UTC))
            .map_or(Timestamp::UNIX_EPOCH, |time| time.timestamp())
    }
}

impl std::fmt::Display for Name {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.number {
            1 => write!(f, "{}", self.second),
            number => write!(f, "{}-{number}", self.second),
        }
    }
}

/// Lists the snapshot names in a directory, oldest first. A missing directory counts as empty.
fn names(disk: &dyn Disk, exercise_dir: &Path) -> Result<Vec<Name>, StateError> {
    let items = match disk.list(exercise_dir) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
        items => items.map_err(StateError::io("read", exercise_dir))?,
    };
    let mut names: Vec<_> = items
        .iter()
        .filter_map(|item| Name::parse(item.name.to_str()?))
        .collect();
    names.sort();
    Ok(names)
}
