//! Reads the progress files of releases up to 0.14, whose history didn't have every change.

use std::io;
use std::path::{Path, PathBuf};

use super::ProgressFile;
use super::format::Stored;
use crate::file_io::conflict_copies;
use crate::file_io::disk::Disk;
use crate::file_io::paths::Paths;
use crate::history;
use crate::model::Progress;

/// Returns the progress of a workspace that only releases up to 0.14 have written to. There, the file
/// has the last word. Returns `None` if it doesn't say which of the history's lines it reflects.
pub(crate) fn upgrade(
    disk: &dyn Disk,
    paths: &Paths,
    stored: &Stored,
    history_bytes: u64,
) -> io::Result<Option<Progress>> {
    let offset = stored.history_bytes;
    if stored.history_head.is_some() || offset > history_bytes {
        return Ok(None);
    }
    let is_at_line_start =
        offset == 0 || history::tail(disk, &paths.history, offset)?.ends_with(b"\n");
    if !is_at_line_start {
        return Ok(None);
    }

    log::info!("converting the progress of release 0.14 or earlier");
    let mut progress = stored.progress.clone();
    if stored.are_parts_stale {
        history::read_from(disk, &paths.history, 0, |line| {
            progress.follow_parts(&line.entry);
        })?;
    }
    history::read_from(disk, &paths.history, offset, |line| {
        if let Some(record) = line.record() {
            progress.apply(&record);
        }
    })?;
    Ok(Some(progress))
}

/// Returns the progress files that Git had merged, and that those releases moved aside as corrupted.
/// The choices in them are stored nowhere else.
pub(crate) fn rejected_merges(disk: &dyn Disk, progress: &Path) -> Vec<PathBuf> {
    let mut files = conflict_copies::moved_aside(disk, progress);
    files.retain(|path| {
        matches!(
            ProgressFile::read(disk, path),
            Ok(ProgressFile::Merged { .. })
        )
    });
    files
}
