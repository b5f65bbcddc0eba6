//! Stores the base copies, and compares the learner's files with them.
//!
//! A file's *base copy* is the course's file as backlings last installed it. Base copies are
//! stored in `.backlings/laid` and let us distinguish the learner's changes from the course's.

use std::path::PathBuf;
use std::{fs, io};

use backlings_base::fs_util::{entries, replace};
use backlings_course::{Exercise, File};
use backlings_judge::formatting::is_equivalent;
use backlings_study::interview::{neutral_file, neutral_go, neutral_python};

use super::contents::Contents;
use super::seed::with_new_seed;
use crate::{WorkingCopy, Workspace};

pub(crate) const TESTS: &str = "tests.rs";

/// The directory of the forwarders' base copies.
const FORWARDERS: &str = "forwarders";

/// Writes a course file into a new workspace and saves it as the base copy.
pub(crate) fn install_file(
    workspace: &Workspace,
    exercise: &Exercise,
    file: &File,
) -> io::Result<()> {
    let bytes = with_new_seed(workspace, exercise, file).bytes;
    replace(&workspace.dir(exercise).join(&file.name), &bytes)?;
    save_base_copy(workspace, exercise, file)
}

/// Saves a course file as the base copy.
pub(crate) fn save_base_copy(
    workspace: &Workspace,
    exercise: &Exercise,
    file: &File,
) -> io::Result<()> {
    let own_path = workspace.base_dir(&exercise.dir()).join(&file.name);
    if !exercise.is_from_python_kit(&file.name) {
        return replace(&own_path, &file.bytes);
    }

    let shared_path = workspace.base_dir(FORWARDERS).join(&file.name);
    if !Contents::of(&shared_path).is(&file.bytes) {
        replace(&shared_path, &file.bytes)?;
    }
    if own_path.exists() {
        fs::remove_file(own_path)?;
    }
    Ok(())
}

/// Returns the path of the base copy of a file, if the exercise is installed in `dir`. The
/// forwarders are the same in every exercise, so they share theirs. An exercise that has the whole
/// module instead has its own base copy, until the module is updated to a forwarder.
pub(crate) fn base_path(
    workspace: &Workspace,
    exercise: &Exercise,
    dir: &str,
    name: &str,
) -> PathBuf {
    let own_path = workspace.base_dir(dir).join(name);
    if exercise.is_from_python_kit(name) && !own_path.exists() {
        return workspace.base_dir(FORWARDERS).join(name);
    }
    own_path
}

pub(crate) fn has_base_copy(workspace: &Workspace, exercise: &Exercise, name: &str) -> bool {
    base_path(workspace, exercise, &exercise.dir(), name).exists()
}

/// Reads the base copy of an exercise's file.
pub(crate) fn base_copy(workspace: &Workspace, exercise: &Exercise, name: &str) -> Option<Vec<u8>> {
    fs::read(base_path(workspace, exercise, &exercise.dir(), name)).ok()
}

/// Returns whether `bytes` is the base copy of an exercise's file, apart from formatting.
pub(crate) fn matches_base(
    workspace: &Workspace,
    exercise: &Exercise,
    name: &str,
    bytes: &[u8],
) -> bool {
    let base = base_copy(workspace, exercise, name);
    base.is_some_and(|base| is_equivalent(name, &base, bytes))
        || is_neutral_stub(workspace, exercise, name, bytes)
}

/// Returns whether `bytes` is the neutral stub for a file as backlings last installed it.
pub(crate) fn is_neutral_stub(
    workspace: &Workspace,
    exercise: &Exercise,
    name: &str,
    bytes: &[u8],
) -> bool {
    // Most files can be ruled out without parsing anything.
    let steps = [
        "todo!()",
        neutral_python::NEUTRAL_STEP.trim_end(),
        neutral_go::NEUTRAL_STEP,
    ];
    if !str::from_utf8(bytes).is_ok_and(|text| steps.iter().any(|it| text.contains(it))) {
        return false;
    }
    neutral_base_copy(workspace, exercise, name)
        .is_some_and(|neutral| is_equivalent(name, &neutral, bytes))
}

/// Like [`is_neutral_stub`], but a reformatted one doesn't count.
pub(super) fn is_exact_neutral_stub(
    workspace: &Workspace,
    exercise: &Exercise,
    name: &str,
    bytes: &[u8],
) -> bool {
    is_neutral_stub(workspace, exercise, name, bytes)
        && neutral_base_copy(workspace, exercise, name).is_some_and(|neutral| neutral == bytes)
}

/// Returns the neutral stub that corresponds to a file's base copy.
pub(crate) fn neutral_base_copy(
    workspace: &Workspace,
    exercise: &Exercise,
    name: &str,
) -> Option<Vec<u8>> {
    let tests = base_copy(workspace, exercise, TESTS).unwrap_or_default();
    neutral_file(
        exercise,
        name,
        &base_copy(workspace, exercise, name)?,
        &tests,
    )
}

/// Returns the directories of all installed exercises, sorted.
pub(crate) fn installed_exercises(workspace: &Workspace) -> Vec<String> {
    let exercises = entries(&workspace.base_root().join("exercises"));
    let mut dirs: Vec<String> = exercises
        .iter()
        .flat_map(|topic| entries(topic))
        .filter_map(|dir| {
            let path = dir.strip_prefix(workspace.base_root()).ok()?;
            Some(path.to_str()?.replace('\\', "/"))
        })
        .collect();
    dirs.sort();
    dirs
}

/// Returns the base copies of the files that the learner edits.
pub(crate) fn base_files(copy: WorkingCopy<'_>) -> Vec<File> {
    let base = |name: &String| {
        Some(File::new(
            name,
            base_copy(copy.workspace, copy.exercise, name)?,
        ))
    };
    copy.exercise.files.iter().filter_map(base).collect()
}
