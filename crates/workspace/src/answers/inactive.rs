//! Remembers the *inactive answers*, which were already there at a language switch or a reset. They
//! are recognized by their contents, because Git and sync programs change modification times.

use std::collections::BTreeSet;

use backlings_course::{ContentHash, Course, Exercise};
use backlings_judge::Sources;
use backlings_progress::{StateError, StateFile};

use super::started::is_untouched;
use crate::{WorkingCopy, Workspace};

/// The hashes of the inactive answers.
type InactiveAnswers = BTreeSet<String>;

/// Returns the versions that have their own files, other than this one.
pub(crate) fn other_versions(exercise: &Exercise) -> impl Iterator<Item = Exercise> {
    let others = exercise.separate_versions().skip(1);
    others.filter_map(|other| exercise.in_language(other.language()))
}

/// Makes sure that the code now in an exercise's other versions is never judged instead of this one.
///
/// # Errors
/// Fails if the workspace isn't writable.
pub fn prefer_version(copy: WorkingCopy<'_>) -> Result<(), StateError> {
    mark_as_inactive(copy.workspace, copy.course, other_versions(copy.exercise))
}

pub(super) fn has_new_edit(workspace: &Workspace, course: &Course, version: &Exercise) -> bool {
    let hash = answer_hash(workspace, course, version);
    hash.is_some_and(|hash| !is_inactive(workspace, &hash))
}

pub(crate) fn has_inactive_answer(
    workspace: &Workspace,
    course: &Course,
    version: &Exercise,
) -> bool {
    let hash = answer_hash(workspace, course, version);
    hash.is_some_and(|hash| is_inactive(workspace, &hash))
}

/// Without a readable record, any answer may be inactive.
fn is_inactive(workspace: &Workspace, hash: &str) -> bool {
    let hashes = inactive_answers_file(workspace).read().ok().flatten();
    hashes.is_none_or(|it| it.contains(hash))
}

/// Hashes a version's editable files, unless they are untouched. The hash survives renaming the
/// exercise, and changes to whitespace, commas and the encoding, such as a formatter's.
fn answer_hash(workspace: &Workspace, course: &Course, version: &Exercise) -> Option<String> {
    let mut files = Sources::read(workspace.root(), version).ok()?.files;
    files.truncate(version.files.len());
    let sources = Sources::from_files(files);
    if is_untouched(WorkingCopy::new(workspace, course, version), &sources) {
        return None;
    }

    let code: Vec<u8> = sources
        .files
        .into_iter()
        .flat_map(|file| file.bytes)
        .filter(|byte| byte.is_ascii_graphic() && *byte != b',')
        .collect();
    Some(ContentHash::of([("", code.as_slice())]).to_string())
}

/// Records that the code in these versions is an inactive answer from now on.
pub(crate) fn mark_as_inactive(
    workspace: &Workspace,
    course: &Course,
    versions: impl IntoIterator<Item = Exercise>,
) -> Result<(), StateError> {
    let hashes: Vec<String> = versions
        .into_iter()
        .filter_map(|version| answer_hash(workspace, course, &version))
        .collect();
    if hashes.is_empty() && tracks_inactive_answers(workspace) {
        return Ok(());
    }

    let file = inactive_answers_file(workspace);
    let lock = workspace.state_dir().lock()?;
    let mut inactive = file.read()?.unwrap_or_default();
    inactive.extend(hashes);
    file.write(&lock, &inactive)
}

/// Marks the code in every version that isn't selected as an inactive answer.
pub fn mark_unselected_as_inactive(
    workspace: &Workspace,
    course: &Course,
) -> Result<(), StateError> {
    mark_as_inactive(
        workspace,
        course,
        course.exercises().iter().flat_map(other_versions),
    )
}

/// Returns `false` for a workspace that only earlier releases have opened.
pub fn tracks_inactive_answers(workspace: &Workspace) -> bool {
    !matches!(inactive_answers_file(workspace).read(), Ok(None))
}

pub(crate) fn inactive_answers_file(workspace: &Workspace) -> StateFile<InactiveAnswers> {
    StateFile::at(workspace.state().join("old-answers.json"))
}
