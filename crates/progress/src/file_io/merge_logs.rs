//! Merges two versions of an append-only JSON Lines log.

use std::collections::{HashSet, VecDeque};
use std::io;
use std::path::Path;

use backlings_base::encoding::decode_lossy;
use jiff::Timestamp;
use serde::Deserialize;

use super::disk::Disk;
use super::{atomic_write, git_merge};
use crate::error::StateError;

/// The size limit of a log that is read into memory, which is enough for over a million lines.
const MAX_BYTES: u64 = 256 * 1024 * 1024;

/// Reads a whole log. A missing log is empty.
pub fn read(disk: &dyn Disk, path: &Path) -> Result<String, StateError> {
    match atomic_write::read(disk, path, MAX_BYTES) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(String::new()),
        Err(error) => Err(StateError::io("read", path)(error)),
        Ok(bytes) => Ok(decode_lossy(&bytes).into_owned()),
    }
}

/// Adds the entries that only `copy` has to `log`. The two are interleaved by time, and each keeps
/// its own order. Merging again changes nothing. The caller must hold the lock.
pub fn merge(disk: &dyn Disk, log: &Path, copy: &Path) -> Result<(), StateError> {
    let ours = read(disk, log)?;
    let theirs = read(disk, copy)?;

    let mut seen_lines: HashSet<&[u8]> = lines(&ours).collect();
    let mut new_entries = VecDeque::new();
    for line in lines(&theirs) {
        let is_new = seen_lines.insert(line);
        if is_new && let Some(at) = time(line) {
            new_entries.push_back((at, line));
        }
    }
    if new_entries.is_empty() {
        return Ok(());
    }

    // The new entries were written after everything that the two logs share, whatever their times.
    let mut merged: Vec<&[u8]> = lines(&ours)
        .zip(lines(&theirs))
        .take_while(|(our_line, their_line)| our_line == their_line)
        .map(|(line, _)| line)
        .collect();
    let common_prefix_length = merged.len();

    for our_line in lines(&ours).skip(common_prefix_length) {
        let our_time = time(our_line);
        while let Some(&(their_time, their_line)) = new_entries.front()
            && our_time.is_some_and(|our_time| their_time < our_time)
        {
            merged.push(their_line);
            new_entries.pop_front();
        }
        merged.push(our_line);
    }
    merged.extend(new_entries.iter().map(|&(_, line)| line));

    write(disk, log, &merged)
}

/// Removes the conflict markers, which keeps the entries of both sides. The caller must hold the lock.
///
/// # Errors
/// Fails without a change if a conflict has anything other than entries, which may hide some.
pub fn remove_markers(disk: &dyn Disk, log: &Path) -> Result<(), StateError> {
    log::info!("removing the conflict markers from {}", log.display());

    let text = read(disk, log)?;
    let mut entries: Vec<&[u8]> = lines(&text).map(git_merge::without_diff_sign).collect();
    entries.retain(|line| !line.is_empty());

    let sections: Vec<_> = entries.split(|line| git_merge::is_marker(line)).collect();
    if let [_before, between_markers @ .., _after] = &sections[..]
        && between_markers
            .concat()
            .iter()
            .any(|line| !line.starts_with(b"{"))
    {
        return Err(StateError::io("merge", log)(git_merge::unknown_form()));
    }
    write(disk, log, &sections.concat())
}

fn write(disk: &dyn Disk, log: &Path, lines: &[&[u8]]) -> Result<(), StateError> {
    let mut bytes = lines.join(&b'\n');
    bytes.push(b'\n');
    atomic_write::replace(disk, log, &bytes)
}

fn lines(log: &str) -> impl Iterator<Item = &[u8]> {
    let lines = log.lines().map(|line| line.as_bytes().trim_ascii());
    lines.filter(|line| !line.is_empty())
}

fn time(line: &[u8]) -> Option<Timestamp> {
    #[derive(Deserialize)]
    struct Line {
        at: Timestamp,
    }
    Some(serde_json::from_slice::<Line>(line).ok()?.at)
}
