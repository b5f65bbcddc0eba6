//! Restores an exercise's tests and provided files, after saving the learner's edits to them.

use backlings_base::fs_util::write;
use backlings_course::{File, Runner};
use backlings_judge::formatting::is_equivalent;
use backlings_progress::{Store, locks_work};

use crate::files::{self, Contents, EDITED_TESTS, StartingFiles};
use crate::{WorkingCopy, Workspace, git, setup};

/// Restores an exercise's tests and provided files if they were changed or deleted, and returns
/// notes for the learner. Edited files are saved in a snapshot first, and files that were only
/// reformatted are left alone.
pub fn restore_provided_files(copy: WorkingCopy<'_>, store: &mut Store) -> Vec<String> {
    let mut notes = match try_restore(copy, store) {
        Ok(notes) => notes,
        Err(error) => vec![format!(
            "the course's tests are used for judging, but your copy differs and could not \
             be restored: {error:#}"
        )],
    };
    notes.extend(filesystem_warning(copy.workspace));
    notes
}

fn try_restore(copy: WorkingCopy<'_>, store: &mut Store) -> anyhow::Result<Vec<String>> {
    let workspace = copy.workspace;
    let course = copy.course;
    let exercise = copy.exercise;

    let mut notes = Vec::new();
    let StartingFiles { files, newer } = files::starting_files(copy)?;
    if newer {
        notes.push(files::older_course_warning(course));
    }

    // An old commit may have an earlier release's files. The judge uses its own copies anyway.
    let is_checked_out = git::wrote_last(workspace, &workspace.dir(exercise), &files);
    if is_checked_out && git::is_work_set_aside(workspace) {
        return Ok(notes);
    }

    let has_forwarders = files
        .iter()
        .any(|file| exercise.is_from_python_kit(&file.name));
    if has_forwarders {
        notes.extend(setup::install_python_kit(workspace, course)?);
    } else if exercise.runner() == Runner::Go {
        notes.extend(setup::install_go_module(workspace, course)?);
    }

    for file in &files {
        if !exercise.files.contains(&file.name) {
            notes.extend(restore_provided_file(copy, file, store)?);
        }
    }
    Ok(notes)
}

/// Writes a test or a provided file, unless the learner's copy is equivalent. Returns notes.
fn restore_provided_file(
    copy: WorkingCopy<'_>,
    file: &File,
    store: &mut Store,
) -> anyhow::Result<Vec<String>> {
    let workspace = copy.workspace;
    let exercise = copy.exercise;
    let name = &file.name;

    let mut note = match Contents::of(&workspace.dir(exercise).join(name)) {
        Contents::Bytes(bytes) if is_equivalent(name, &bytes, &file.bytes) => {
            return Ok(Vec::new());
        }
        Contents::Bytes(bytes) if files::matches_base(workspace, exercise, name, &bytes) => {
            files::record_installed(workspace, copy.course)?;
            format!("{name} was updated")
        }
        Contents::Missing if !files::has_base_copy(workspace, exercise, name) => {
            format!("{name} was added")
        }
        Contents::Missing => format!("{name} was missing and has been restored"),
        _ => format!("{name} was modified, so the original was restored"),
    };

    let write = std::slice::from_ref(file);
    let saved = files::write_exercise_files(workspace, exercise, write, &[], EDITED_TESTS, store)?;
    files::save_base_copy(workspace, exercise, file)?;

    if let Some(path) = &saved.path {
        note += &format!("; your copy was saved in {}", workspace.display_path(path));
    }
    let mut notes = vec![note];
    notes.extend(saved.moved_notes(workspace));
    Ok(notes)
}

/// Returns a one-time warning if the file system doesn't support locks.
fn filesystem_warning(workspace: &Workspace) -> Option<String> {
    let marker = workspace.cache_dir().join("told-of-locks");
    if marker.exists() || locks_work(&workspace.state_paths().lock) {
        return None;
    }
    write(&marker, b"").ok()?;
    Some(
        "this file system does not support locks: run only one `backlings` process at a \
         time in this workspace, or they may overwrite each other's progress"
            .into(),
    )
}
