//! Puts back the code of a project or a ticket, along with its stages' starts or its repository.

use backlings_judge::ProjectTree;
use backlings_progress::Store;

use crate::WorkingCopy;
use crate::files::{FormerCode, ReplacedProject, Saved};
use crate::projects::{
    self, Notes, ProjectCode, Replacement, ResetError, Starts, StartsDir, TicketRepository,
};

pub(super) fn has_edited_project(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedProject,
    was_restore: bool,
    store: &Store,
) -> bool {
    if matches!(replaced.code, FormerCode::Unchanged) {
        return false;
    }
    let Ok(current) = ProjectTree::read(&projects::code_location(copy)) else {
        return true;
    };
    if current.files.is_empty() || projects::code_hash(&current.files) == replaced.result {
        return false;
    }
    let Ok(former) = former_code(copy, replaced, store) else {
        return true;
    };

    // The notes stay as they are, so compare the code along with the notes that it had then.
    let former_hash = projects::code_hash(&former.files);
    let mut files = current.files;
    if !was_restore {
        let (former_notes, _) = projects::split_notes(copy.course, copy.exercise, former.files);
        let (_, code) = projects::split_notes(copy.course, copy.exercise, files);
        files = ProjectTree::from([code, former_notes].concat()).files;
    }

    let hash = projects::code_hash(&files);
    hash != replaced.result && hash != former_hash
}

/// Reverts a project to its state before a step, after saving the learner's later edits.
/// `repository` is the name under which the operation has kept a ticket's repository.
pub(super) fn put_back_project(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedProject,
    repository: Option<&str>,
    was_restore: bool,
    why: &str,
    store: &mut Store,
) -> Result<Saved, ResetError> {
    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);
    let former_repository = match (&ticket, repository) {
        (Some(ticket), Some(name)) => ticket.kept_repository(name),
        _ => None,
    };
    let replaces_work_in_git = former_repository.is_some()
        && ticket
            .as_ref()
            .is_some_and(TicketRepository::has_work_in_git);

    let code = former_code(copy, replaced, store)?;
    let mut replacement = Replacement::new(code, former_starts(copy, replaced)?, why);
    replacement.always_save = replaces_work_in_git;
    if was_restore {
        replacement.notes = Notes::KeepExtra;
    }
    let project = ProjectCode::new(copy.workspace, copy.course, copy.exercise);
    let mut saved = project.replace(replacement, store)?;

    if let Some(ticket) = ticket
        && let Some(path) = former_repository
    {
        ticket
            .replace(&path, &mut saved, store)
            .map_err(ResetError::Ticket)?;
    } else if repository.is_some() {
        saved.remarks.push(
            "The ticket's earlier Git repository isn't on this computer, so it didn't come back."
                .into(),
        );
    }
    Ok(saved)
}

fn former_code(
    copy: WorkingCopy<'_>,
    replaced: &ReplacedProject,
    store: &Store,
) -> Result<ProjectTree, ResetError> {
    Ok(match &replaced.code {
        FormerCode::Unchanged => {
            if let Some(ticket) = TicketRepository::new(copy.workspace, copy.course, copy.exercise)
            {
                ticket.open().map_err(ResetError::Ticket)?;
            }
            ProjectTree::read(&projects::code_location(copy))?
        }
        FormerCode::Snapshot(name) => projects::load_to_restore(
            &store.snapshot(name)?,
            &projects::code_location(copy),
            store,
        )?,
        FormerCode::Starter(language) => copy.course.starter(copy.exercise, *language)?.into(),
        FormerCode::TicketStub => copy.course.stub(copy.exercise)?.into(),
        FormerCode::Empty => ProjectTree::default(),
    })
}

fn former_starts<'a>(
    copy: WorkingCopy<'a>,
    replaced: &ReplacedProject,
) -> Result<Starts<'a>, ResetError> {
    let starts_dir = StartsDir::of(copy.workspace);

    let mut starts = Starts::new();
    for (name, &had_begun) in &replaced.starts {
        let Some(stage) = copy.course.exercise(name) else {
            continue;
        };
        if !had_begun {
            starts.push((stage, ProjectTree::default()));
        } else if let Some(start) = starts_dir.archived(stage, replaced.archive)? {
            starts.push((stage, start));
        }
    }
    Ok(starts)
}
