//! Finds the conflict copies that sync programs create when a file changes on two machines.
//!
//! They all add a label to the end of the file's stem. Labels can be localized or just a machine's
//! name, so almost any label counts.

use std::path::{Path, PathBuf};

use super::atomic_write::{self, parent_dir};
use super::disk::{Disk, Item};
use crate::error::{Notice, StateError};

/// These words mark a copy that the learner made, which is left alone.
const MANUAL_LABELS: [&str; 5] = ["backup", "bak", "copy", "old", "orig"];

/// Returns the conflict copies of a file, sorted by name. The file itself may be missing.
pub(crate) fn of_file(disk: &dyn Disk, path: &Path) -> Vec<PathBuf> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    siblings(disk, path, |item| {
        let name = Path::new(&item.name);
        let other = name.file_stem().unwrap_or_default().to_string_lossy();
        !item.folder && name.extension() == path.extension() && is_labeled(&other, &stem)
    })
}

/// Returns the files that were moved aside from `path` because they seemed corrupted, sorted by name.
pub(crate) fn moved_aside(disk: &dyn Disk, path: &Path) -> Vec<PathBuf> {
    let prefix = format!(
        "{}.damaged-",
        path.file_name().unwrap_or_default().display()
    );
    siblings(disk, path, |item| {
        let name = item.name.to_string_lossy();
        !item.folder && name.starts_with(&prefix) && !name.contains(".merged-")
    })
}

/// Returns the conflict copies of a directory, sorted by name.
pub(crate) fn of_dir(disk: &dyn Disk, path: &Path) -> Vec<PathBuf> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    siblings(disk, path, |item| {
        item.folder && is_labeled(&item.name.to_string_lossy(), &name)
    })
}

fn siblings(disk: &dyn Disk, path: &Path, keep: impl FnMut(&Item) -> bool) -> Vec<PathBuf> {
    // If the directory is unreadable, reading the original reports that.
    let items = disk.list(parent_dir(path)).unwrap_or_default();
    let items = items.into_iter().filter(keep);
    let mut paths: Vec<PathBuf> = items.map(|item| path.with_file_name(item.name)).collect();
    paths.sort();
    paths
}

fn is_labeled(stem: &str, original: &str) -> bool {
    let label = stem.strip_prefix(original).unwrap_or_default();
    let mut words = label.split(|c: char| !c.is_alphabetic());
    let first_word = words.find(|word| !word.is_empty()).unwrap_or_default();
    let is_manual = MANUAL_LABELS.contains(&first_word.to_lowercase().as_str());
    match label.chars().next() {
        Some(' ' | '-' | '(' | '[') => !is_manual,
        Some('.' | '_') => label.contains("conf"),
        _ => false,
    }
}

/// Renames a copy after it has been merged into `original`, so that it isn't merged again.
pub fn retire(disk: &dyn Disk, copy: &Path, original: &Path) -> Result<Notice, StateError> {
    log::info!("merged {} into {}", copy.display(), original.display());

    let kept =
        atomic_write::rename_with(disk, copy, "merged").map_err(StateError::io("rename", copy))?;
    Ok(Notice(format!(
        "merged a conflict copy into {}; the copy is kept as \"{}\"",
        original.display(),
        kept.file_name().unwrap_or_default().display()
    )))
}

/// Names a copy that couldn't be merged.
pub(crate) fn not_merged(copy: &Path, error: &StateError) -> Notice {
    log::warn!("merging {} failed: {error}", copy.display());
    Notice(format!(
        "the conflict copy \"{}\" was not merged and doesn't count yet: {error}",
        copy.display()
    ))
}

/// Names a copy of a directory, which is never merged automatically.
pub(crate) fn dir_notice(copy: &Path, original: &Path) -> Notice {
    Notice(format!(
        "\"{}\" looks like a conflict copy and is ignored; move what you need to {}, then delete \
         the copy",
        copy.display(),
        original.display()
    ))
}
