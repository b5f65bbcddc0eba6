//! Puts back the files of an exercise.

use std::fs;

use anyhow::{Context as _, ensure};
use backlings_base::paths;
use backlings_course::File;
use backlings_progress::{StateError, Store};

use crate::files::{self, Contents, FormerFile, ReplacedFiles, Saved};
use crate::rewind::earlier_code::load_snapshot;
use crate::{WorkingCopy, answers, projects, setup};

pub(super) fn has_edited_files(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedFiles,
    store: &Store,
) -> bool {
    let dir = copy.workspace.dir(copy.exercise);
    if files::files_hash(&dir, replaced.files.keys(), &[]) == replaced.result {
        return false;
    }

    let former = saved_files(copy, replaced, store).unwrap_or_default();
    replaced.files.keys().any(|name| {
        let name = files::current_file_name(copy.exercise, name);
        match Contents::of(&dir.join(&name)) {
            Contents::Missing => false,
            Contents::Opaque => true,
            Contents::Bytes(bytes) => {
                let file = File::new(name, bytes);
                !former.contains(&file) && !answers::are_starting_files(copy, [&file])
            }
        }
    })
}

fn saved_files(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedFiles,
    store: &Store,
) -> Result<Vec<File>, StateError> {
    match &replaced.snapshot {
        Some(name) => load_snapshot(copy.exercise, &store.snapshot(name)?, store),
        None => Ok(Vec::new()),
    }
}

/// Reverts each file that a step replaced, after saving the learner's later edits.
pub(super) fn put_back_files(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedFiles,
    why: &str,
    store: &mut Store,
) -> anyhow::Result<Saved> {
    let workspace = copy.workspace;
    let exercise = copy.exercise;
    setup::install_version(workspace, copy.course, exercise)?;

    let saved_files = saved_files(copy, replaced, store)?;

    let mut to_write = Vec::new();
    let mut to_delete = Vec::new();
    let mut to_move_back = Vec::new();
    let mut remarks = Vec::new();
    for (name, former) in &replaced.files {
        ensure!(
            files::is_plain_path(name),
            "the history names a file outside of {}: {name}",
            paths::shown(exercise.dir())
        );
        let name = files::current_file_name(exercise, name);

        match former {
            FormerFile::Present => {
                if let Some(file) = saved_files.iter().find(|it| it.name == name) {
                    to_write.push(file.clone());
                } else if let Some(bytes) = files::base_copy(workspace, exercise, &name) {
                    to_write.push(File::new(name, bytes));
                }
            }
            FormerFile::NeutralStub => {
                if let Some(bytes) = files::neutral_base_copy(workspace, exercise, &name) {
                    to_write.push(File::new(name, bytes));
                }
            }
            FormerFile::Missing => {
                let is_learners_note = projects::is_note(&name) && !exercise.files.contains(&name);
                if !is_learners_note {
                    to_delete.push(name);
                }
            }
            FormerFile::Moved(saved_name) => {
                let saved_path = store.snapshot_path(saved_name)?;
                if saved_path.symlink_metadata().is_ok() {
                    to_move_back.push((saved_path, workspace.dir(exercise).join(&name)));
                    to_delete.push(name);
                } else {
                    let path = workspace.display_path(&saved_path);
                    remarks.push(format!("{name} is unchanged, because {path} is missing."));
                }
            }
        }
    }

    let edited_files = files::edited_files(workspace, exercise, &files::base_files(copy));
    let mut saved = files::change_exercise_files(
        workspace,
        exercise,
        &to_write,
        &to_delete,
        &edited_files,
        why,
        store,
    )?;
    saved.remarks.extend(remarks);

    for (from, to) in to_move_back {
        backlings_base::fs_util::create_parent(&to)
            .and_then(|()| fs::rename(&from, &to))
            .with_context(|| format!("cannot move {} back to {}", from.display(), to.display()))?;
    }
    Ok(saved)
}
