//! Reads and writes the plain directory of a snapshot or a start, including backlings' own files.

use std::path::Path;
use std::{fs, io};

use backlings_base::attributes::{Attributes, mode};
use backlings_base::fs_util::{create_dir_all, list_files};
use backlings_course::File;
use backlings_judge::ProjectTree;
use backlings_progress::{Snapshot, sync_tree};
use tempfile::TempDir;

use super::format::{Manifest, is_safe_name};

pub(super) fn read(dir: &Path) -> io::Result<ProjectTree> {
    let mut files = Vec::new();
    let mut attributes = Attributes::default();

    let names = list_files(dir, |_| false)?;
    for name in names.into_iter().filter(|name| is_safe_name(name)) {
        let path = dir.join(&name);
        let metadata = path.symlink_metadata()?;
        if metadata.is_symlink() {
            attributes.links.insert(name, path.read_link()?);
        } else if metadata.is_file() && metadata.len() <= Snapshot::MAX_FILE_BYTES {
            attributes
                .modes
                .extend(mode(&metadata).map(|mode| (name.clone(), mode)));
            files.push(File::new(name, fs::read(path)?));
        }
    }
    Ok(ProjectTree::new(files, attributes))
}

/// Replaces `dir` in one step. A file without a mode gets the one that Git would check it out with.
pub(super) fn replace(dir: &Path, mut tree: ProjectTree, manifest: &Manifest) -> io::Result<()> {
    let staging = staging_for(dir)?;
    let new = staging.path().join("new");
    fs::create_dir(&new)?;

    if let Some(default) = mode(&new.metadata()?) {
        for (name, file) in &manifest.files {
            let mask = if file.is_executable { 0o777 } else { 0o666 };
            let modes = &mut tree.attributes.modes;
            modes.entry(name.clone()).or_insert(default & mask);
        }
    }
    tree.write(&new)?;
    sync_tree(&new)?;

    if dir.exists() {
        fs::rename(dir, staging.path().join("old"))?;
    }
    fs::rename(new, dir)
}

/// Removes `dir` in one step.
pub(super) fn remove(dir: &Path) -> io::Result<()> {
    let staging = staging_for(dir)?;
    fs::rename(dir, staging.path().join("old"))
}

fn staging_for(dir: &Path) -> io::Result<TempDir> {
    let parent = dir.parent().unwrap_or(dir);
    create_dir_all(parent)?;
    TempDir::with_prefix_in(".tmp-", parent)
}
