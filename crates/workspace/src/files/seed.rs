//! Draws and reads the seed of an incident that has several causes.

use std::fs;
use std::io::{BufRead, BufReader};

use backlings_course::causes::SEED;
use backlings_course::{Exercise, File};

use super::contents::Contents;
use crate::Workspace;

/// Returns a course file as it should be written to the workspace. A seed is replaced by the
/// [first one](first_seed), or else by a random one that selects a different cause than the current seed.
pub(crate) fn with_new_seed(workspace: &Workspace, exercise: &Exercise, file: &File) -> File {
    if !exercise.is_seed(&file.name) {
        return file.clone();
    }

    let is_installed = workspace.base_dir(&exercise.dir()).join(SEED).exists();
    if !is_installed && let Some(seed) = first_seed(workspace, exercise) {
        return seed;
    }
    exercise.draw_seed(read_seed(workspace, exercise).as_deref())
}

/// Returns the seed that every clone of a workspace installs, so that Git finds no conflict. It comes
/// from the history's first record, which a workspace that is being created doesn't have yet.
pub(crate) fn first_seed(workspace: &Workspace, exercise: &Exercise) -> Option<File> {
    let history = fs::File::open(workspace.state_paths().history).ok()?;
    let first_record = BufReader::new(history).lines().next()?.ok()?;
    Some(exercise.derive_seed(first_record.as_bytes()))
}

pub(crate) fn read_seed(workspace: &Workspace, exercise: &Exercise) -> Option<Vec<u8>> {
    let contents = Contents::of(&workspace.dir(exercise).join(SEED));
    contents.bytes().map(Vec::from)
}
