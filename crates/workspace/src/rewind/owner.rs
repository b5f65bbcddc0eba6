//! Tells the learner's earlier code from code that the course gave them.

use backlings_base::logging::LogError;
use backlings_judge::Sources;
use backlings_progress::{Snapshot, Store};

use super::earlier_code::load_snapshot;
use crate::files::FORMATTING;
use crate::projects::{self, ProjectCode, Provided, TicketRepository};
use crate::{WorkingCopy, answers};

/// Who wrote a version of the code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Learner,
    /// It is the reference, without any edit.
    Reference,
    /// It is the starting code, apart from its formatting and the learner's notes.
    Starter,
}

/// Returns a function that says whose code a snapshot has. An unreadable one may well be the learner's.
pub(super) fn owner_of<'s>(
    copy: WorkingCopy<'s>,
    store: &'s Store,
) -> impl Fn(&Snapshot) -> Owner + 's {
    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);
    let mut provided = None;
    if copy.exercise.edits_project() {
        provided = Provided::load(copy.course, copy.exercise).log_error("loading the references");
    }

    move |snapshot| {
        if snapshot.why == FORMATTING {
            return Owner::Starter;
        }
        // The work may be in the ticket's repository.
        if ticket.iter().any(|it| it.was_kept_with(&snapshot.path)) {
            return Owner::Learner;
        }

        let Some(project) = ProjectCode::edited_in(copy) else {
            return match load_snapshot(copy.exercise, snapshot, store) {
                Ok(files) if answers::are_starting_files(copy, &files) => Owner::Starter,
                _ => Owner::Learner,
            };
        };
        let Ok(tree) = projects::load_tree(snapshot, store) else {
            return Owner::Learner;
        };

        // The code that passed a stage isn't starting code, although the next stage starts from it.
        let is_pass = snapshot.why.ends_with("passed");
        let is_start = !is_pass && project.is_untouched(&Sources::from_files(tree.files.clone()));

        if is_start || (copy.exercise.is_stage() && project.is_starter(&tree.files)) {
            Owner::Starter
        } else if provided.iter().any(|it| it.is_reference(&tree.files)) {
            Owner::Reference
        } else {
            Owner::Learner
        }
    }
}
