//! Tells the code and the READMEs that came from the course from the learner's own.

use std::collections::HashSet;

use backlings_base::encoding::decode_lossy;
use backlings_base::logging::LogError;
use backlings_course::project::export::{FORMER_HASHES, README, readme_hashes, text_hash};
use backlings_course::{ContentHash, Course, CourseError, Exercise, File};
use backlings_judge::formatting::without_indirect_modules;
use backlings_judge::project::is_lock_file;
use backlings_progress::{Entry, Event, OperationKind, StateError, Store};
use backlings_study::current_names;
use jiff::Timestamp;

use super::starts::StartsDir;
use super::{is_note, project_files};
use crate::WorkingCopy;

/// The file in a project that says where things are in its starting code.
pub const MAP: &str = "MAP.md";

/// The hashes of everything that this or an earlier release has put in a project.
pub(crate) struct Provided(HashSet<String>);

impl Provided {
    pub(crate) fn load(course: &Course, stage: &Exercise) -> Result<Self, CourseError> {
        let former = course
            .export_file(stage, FORMER_HASHES)?
            .unwrap_or_default();
        let mut hashes: HashSet<String> = former.lines().map(String::from).collect();

        for language in course.project_languages(stage) {
            let revisions = course.project_versions(stage, *language)?;
            hashes.extend(readme_hashes(&revisions));
            hashes.extend(revisions[1..].iter().map(|files| code_hash(files)));
        }
        Ok(Self(hashes))
    }

    pub(crate) fn has_readme(&self, contents: &[u8]) -> bool {
        self.0.contains(&text_hash(&decode_lossy(contents)))
    }

    /// Returns whether a [`code_hash`] is that of a reference.
    pub(crate) fn has_code(&self, hash: &str) -> bool {
        self.0.contains(hash)
    }

    /// Returns whether `files` are a reference without any edit. A take keeps the learner's notes.
    pub(crate) fn is_reference(&self, files: &[File]) -> bool {
        let mut without_notes = files.to_vec();
        without_notes.retain(|file| !is_note(&file.name));

        self.has_code(&code_hash(files)) || self.has_code(&code_hash(&without_notes))
    }
}

/// Identifies a project's code, without the files that tools and editors change. Courses and
/// histories store these hashes, so the result must never change.
pub fn code_hash(files: &[File]) -> String {
    let is_hidden = |name: &str| name.starts_with('.') && !name.starts_with(".github/");
    let code = files.iter().filter(|it| {
        !is_hidden(&it.name)
            && !is_lock_file(&it.name)
            && ![README, MAP].contains(&it.name.as_str())
    });
    let code = code.map(|it| (&*it.name, without_indirect_modules(&it.name, &it.bytes)));
    ContentHash::of(code).to_string()
}

/// Logs that the learner took the reference for `stage`. `hash` is its [`code_hash`] if it replaced
/// the whole project.
pub(super) fn record_take(
    stage: &Exercise,
    hash: Option<String>,
    store: &mut Store,
) -> Result<(), StateError> {
    let mut entry = Entry::event(Timestamp::now(), &stage.name, Event::Take);
    entry.hash = hash.unwrap_or_default().into();
    store.record(&entry)
}

/// Returns whether a stage's code came with the reference for a later stage, which the learner has taken
/// and not given up since.
pub(crate) fn has_later_reference(
    copy: WorkingCopy<'_>,
    store: &Store,
) -> Result<bool, StateError> {
    let course = copy.course;
    let later_stages = course.later_stages(copy.exercise);
    if later_stages.is_empty() {
        return Ok(false);
    }

    // The operations come latest first, and a reset has removed the takes from its stage on.
    let mut first_reset = later_stages.len();
    for undoable in store.undo_log(&current_names(course))?.to_undo {
        let operation = undoable.operation;
        if operation.kind == OperationKind::StartOver {
            break;
        }

        let stage = course.exercise(&operation.exercise);
        let is_in_project = |it: &&Exercise| it.code_dir() == copy.exercise.code_dir();
        let Some(stage) = stage.filter(is_in_project) else {
            continue;
        };
        if !replaces_project(operation.kind, stage) {
            continue;
        }

        let position = later_stages.iter().position(|it| it.name == stage.name);
        match (operation.kind, position) {
            (OperationKind::Restore, _) | (_, None) => break,
            (OperationKind::Take, Some(position)) if position < first_reset => return Ok(true),
            (_, Some(position)) => first_reset = first_reset.min(position),
        }
    }
    Ok(false)
}

/// Returns whether the project is a later stage's starting code from the course, without any edit. The
/// learner can test a stage with that once they have stopped skipping it.
pub(crate) fn has_unedited_reference(copy: WorkingCopy<'_>) -> bool {
    let starts = StartsDir::of(copy.workspace);
    let later_stages = copy.course.later_stages(copy.exercise);
    if !later_stages.iter().any(|later| starts.has_begun(later)) {
        return false;
    }

    let files = project_files(copy.workspace, copy.exercise).unwrap_or_default();
    let provided = Provided::load(copy.course, copy.exercise).log_error("loading the references");
    provided.is_some_and(|provided| provided.is_reference(&files))
}

/// A required side stage's reference only adds files, and resetting any side stage leaves the code alone.
fn replaces_project(operation: OperationKind, stage: &Exercise) -> bool {
    match operation {
        OperationKind::Take => !stage.is_side_stage() || stage.is_optional_stage(),
        OperationKind::Reset | OperationKind::Join => !stage.is_side_stage(),
        OperationKind::Restore => true,
        _ => false,
    }
}
