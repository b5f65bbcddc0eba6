//! Decides whether the learner has changed an exercise's starting code.

use backlings_course::{Course, Exercise, File};
use backlings_judge::Sources;
use backlings_judge::formatting::is_equivalent;

use crate::projects::{self, ProjectCode, TicketRepository};
use crate::{Context, WorkingCopy, Workspace, files};

/// Returns whether this version's code differs from what it began from, or can't be read.
pub fn has_changes(context: &Context, version: &Exercise) -> bool {
    let is_left_out = if version.is_stage() {
        projects::is_left_out(&context.workspace, &context.course, version)
    } else {
        files::is_left_out(&context.workspace, version)
    };
    if is_left_out {
        return false;
    }
    if TicketRepository::of(context, version).is_some_and(|ticket| ticket.is_new()) {
        return false;
    }

    let sources = context.sources(version);
    !sources.is_ok_and(|sources| is_untouched(context.working_copy(version), &sources))
}

/// Returns whether `sources` is the stub, apart from line endings and formatting.
pub fn is_untouched(copy: WorkingCopy<'_>, sources: &Sources) -> bool {
    match ProjectCode::edited_in(copy) {
        Some(project) => project.is_untouched(sources),
        None => are_starting_files(copy, &sources.files),
    }
}

/// Returns whether each of an exercise's `files` is its stub, apart from line endings and formatting.
pub(crate) fn are_starting_files<'f>(
    copy: WorkingCopy<'_>,
    files: impl IntoIterator<Item = &'f File>,
) -> bool {
    let workspace = copy.workspace;
    let exercise = copy.exercise;

    let start = files::starting_files(copy).map_or(Vec::new(), |start| start.files);
    files.into_iter().all(|file| {
        let stub = start.iter().find(|stub| stub.name == file.name);
        stub.is_some_and(|stub| is_equivalent(&file.name, &stub.bytes, &file.bytes))
            || files::matches_base(workspace, exercise, &file.name, &file.bytes)
            || exercise.is_seed(&file.name)
    })
}

/// Returns whether the learner has edited this version's files.
pub fn is_started(workspace: &Workspace, course: &Course, version: &Exercise) -> bool {
    let copy = WorkingCopy::new(workspace, course, version);
    let sources = Sources::read(workspace.root(), version);
    sources.is_ok_and(|sources| !is_untouched(copy, &sources))
}
