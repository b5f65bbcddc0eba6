//! Finds work that was saved in the [clone](SourceClone), and copies it to the workspace.

use std::path::{Path, PathBuf};
use std::time::SystemTime;

use backlings_base::fs_util::{modified, write};
use backlings_course::{ContentHash, Exercise, File};
use backlings_judge::formatting::is_equivalent;
use backlings_progress::Store;
use backlings_study::note::Note;

use crate::files::{self, Contents, Saved};
use crate::setup::{self, SourceClone};
use crate::{WorkingCopy, Workspace, answers};

/// The edited files of one version of an exercise. There is at least one.
pub struct CloneEdit {
    clone: PathBuf,
    version: Exercise,
    files: Vec<File>,
}

impl CloneEdit {
    pub fn note(&self) -> Note {
        Note::CloneEdit {
            clone: self.clone.clone(),
            path: format!("{}/{}", self.version.dir(), self.files[0].name),
        }
    }

    /// Records that the learner is being asked about this edit. Returns `false` if they already were.
    pub fn mark_as_offered(&self, workspace: &Workspace) -> bool {
        let dir = workspace.cache_dir().join("clone-edits");
        let path = dir.join(self.version.version_key());
        let hash = ContentHash::of(files::snapshot_entries(&self.files)).to_string();
        !Contents::of(&path).is(hash.as_bytes()) && write(&path, hash).is_ok()
    }
}

/// Returns when the clone's copy was last saved. This is cheap enough to poll.
pub fn saved_in_clone(copy: WorkingCopy<'_>) -> Option<SystemTime> {
    let clone = SourceClone::find(copy.workspace, copy.course)?;
    let stubs = copy.exercise.versions().flat_map(setup::stubs);
    stubs
        .filter_map(|(_, path)| modified(&clone.join(path)))
        .max()
}

/// Returns the clone's edit to any version, unless the workspace has the same or newer work.
pub fn clone_edit(copy: WorkingCopy<'_>) -> Option<CloneEdit> {
    let clone = SourceClone::find(copy.workspace, copy.course)?;
    let last_save = copy
        .exercise
        .versions()
        .filter(|version| answers::is_started(copy.workspace, copy.course, version))
        .flat_map(setup::stubs)
        .filter_map(|(_, path)| modified(&copy.workspace.root().join(path)))
        .max();

    for version in copy.exercise.versions() {
        let files = edits_in(copy, &clone, version, last_save);
        if !files.is_empty()
            && let Some(version) = copy.exercise.in_language(version.language())
        {
            return Some(CloneEdit {
                clone,
                version,
                files,
            });
        }
    }
    None
}

/// Returns the stubs of a version that were edited in the clone after `last_save`.
fn edits_in(
    copy: WorkingCopy<'_>,
    clone: &Path,
    version: &Exercise,
    last_save: Option<SystemTime>,
) -> Vec<File> {
    let mut files = Vec::new();
    for (name, path) in setup::stubs(version) {
        let Contents::Bytes(bytes) = Contents::of(&clone.join(&path)) else {
            continue;
        };
        if modified(&clone.join(&path)) <= last_save {
            continue;
        }
        let Ok(original) = copy.course.bundle().read(&path) else {
            continue;
        };

        let is_edit = !is_equivalent(name, &original, &bytes)
            && !Contents::of(&copy.workspace.root().join(&path)).is(&bytes)
            && SourceClone::read(clone.into()).is_edited(version, &path);
        if is_edit {
            files.push(File::new(name, bytes));
        }
    }
    files
}

/// Copies the clone's edit into the workspace, after saving a snapshot. The clone isn't changed.
pub fn copy_clone_edit(copy: WorkingCopy<'_>, store: &mut Store) -> anyhow::Result<Saved> {
    let workspace = copy.workspace;
    let course = copy.course;
    let Some(CloneEdit { version, files, .. }) = clone_edit(copy) else {
        anyhow::bail!("The clone no longer has a newer edit, so nothing was copied.");
    };

    setup::install_version(workspace, course, &version)?;
    let edited_files = files::edited_files(
        workspace,
        &version,
        &files::course_files(workspace, course, &version)?,
    );
    let saved =
        files::write_exercise_files(workspace, &version, &files, &edited_files, "copy", store)?;
    Ok(saved)
}
