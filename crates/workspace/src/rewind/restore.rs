//! Restores earlier code, along with the results that it had.

use backlings_course::Exercise;
use backlings_judge::Sources;
use backlings_progress::{Operation, OperationKind, Results, Snapshot, Store, Tested};
use backlings_study::{current_names, resume_sequence};
use jiff::Timestamp;

use super::earlier_code::{EarlierCode, Origin, differs_from_current, load_snapshot};
use super::results::ResultChanges;
use super::{damage, later_stages};
use crate::WorkingCopy;
use crate::files::{self, Saved};
use crate::projects::{self, Notes, ProjectCode, Replacement, ResetError, TicketRepository};

/// What `restore` did.
#[derive(Debug)]
pub struct Restored {
    pub saved: Saved,
    pub results: ResultChanges,
}

/// Saves the current files, and then restores earlier code and its results.
///
/// # Errors
/// Fails if a file can't be written. No file is replaced without a snapshot.
pub fn restore(
    copy: WorkingCopy<'_>,
    code: &EarlierCode,
    store: &mut Store,
) -> anyhow::Result<Restored> {
    let before = store.progress().clone();
    let remark = damage::check(copy, &code.snapshot, store)?;

    let operation = Operation::new(OperationKind::Restore, &[&copy.exercise.name]);
    let mut saved = store.in_operation(operation, |store| {
        let saved = match &code.origin {
            Origin::Saved(results) => restore_with(copy, &code.snapshot, results, store),
            Origin::Tested(tested) => restore_revision(copy, &code.snapshot, tested, store),
            Origin::EarlierRelease => restore_from_earlier_release(copy, &code.snapshot, store),
        }?;

        // Restoring the answer that passed gives up a review.
        if before.is_at_review()
            && !store.progress().is_at_review()
            && let Some(place) = before.place_before_review()
        {
            store.update(|progress| resume_sequence(copy.course, progress, place))?;
        }
        anyhow::Ok(saved)
    })?;

    saved.remarks.extend(remark);
    saved
        .remarks
        .extend(later_stages::after_restore(copy, store.progress(), code));

    Ok(Restored {
        saved,
        results: ResultChanges::between(copy.course, &before, store.progress()),
    })
}

fn restore_with(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    results: &Results,
    store: &mut Store,
) -> anyhow::Result<Saved> {
    let joins_at = ProjectCode::edited_in(copy).and_then(|it| it.join_with(&results.bypassed));
    let saved = restore_files(copy, snapshot, joins_at, store)?;
    if store.operation_has_steps() || results.go_beyond(store.progress()) {
        store.restore_results(&copy.exercise.name, results)?;
    }
    Ok(saved)
}

fn restore_revision(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    tested: &Tested,
    store: &mut Store,
) -> anyhow::Result<Saved> {
    let mut results = Results {
        parts: tested.passed_parts(),
        bypassed: tested.bypassed.clone(),
        ..Results::default()
    };

    if tested.has_passed() {
        let hashes = [tested.hash.clone()];
        let pass = store.earlier_pass(&tested.exercise, &hashes, &current_names(copy.course))?;
        results
            .done
            .extend(pass.map(|done| (tested.exercise.clone(), done)));
    }
    restore_with(copy, snapshot, &results, store)
}

/// Without logged results, the history's hashes and times have to show which ones the code had.
fn restore_from_earlier_release(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    store: &mut Store,
) -> anyhow::Result<Saved> {
    let exercise = copy.exercise;

    let mut hashes = Vec::new();
    let mut joins_at = None;
    if let Some(project) = ProjectCode::edited_in(copy) {
        // The result may have another hash than the code that passed, because of ignored files.
        let code = projects::load_tree(snapshot, store)?;
        hashes.push(Sources::from_files(code.files).hash.to_string());
        joins_at = project.join_as_of(snapshot.at, store)?;
    }
    let saved = restore_files(copy, snapshot, joins_at, store)?;

    // A pass in either language counts. A version with a missing file has no pass to restore.
    let versions = files::versions_in(copy.workspace, exercise, &exercise.shared_dir());
    for version in &versions {
        hashes.extend(files::current_hashes(copy.workspace, version));
    }

    match store.pass_with(&exercise.name, &hashes, &current_names(copy.course))? {
        Some(done) => store.restore(&exercise.name, Some(&done), Timestamp::now())?,
        None => store.restore_parts(&exercise.name, &hashes)?,
    }
    Ok(saved)
}

/// Replaces the code with a snapshot. For a project, `joins_at` is the stage at which the learner's own
/// work begins in that code.
fn restore_files(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    joins_at: Option<&Exercise>,
    store: &mut Store,
) -> Result<Saved, ResetError> {
    let Some(project) = ProjectCode::edited_in(copy) else {
        // This comes first, because an unreadable snapshot would seem to equal the current files.
        let files = load_snapshot(copy.exercise, snapshot, store)?;
        if !differs_from_current(copy, store)(snapshot) {
            return Ok(Saved::default());
        }

        let edited_files =
            files::edited_files(copy.workspace, copy.exercise, &files::base_files(copy));
        return Ok(files::write_exercise_files(
            copy.workspace,
            copy.exercise,
            &files,
            &edited_files,
            "restore",
            store,
        )?);
    };

    // A ticket's repository only comes back if it was replaced along with this snapshot.
    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);
    let ticket = ticket.filter(|it| it.was_kept_with(&snapshot.path));

    let code = projects::load_to_restore(snapshot, &projects::code_location(copy), store)?;
    let has_work_in_git = ticket
        .as_ref()
        .is_some_and(TicketRepository::has_work_in_git);
    let starts = project.starts_as_of(snapshot.at)?;
    let replacement = Replacement {
        joins_at,
        notes: Notes::Replace,
        always_save: has_work_in_git,
        ..Replacement::new(code, starts, "restore")
    };

    let mut saved = project.replace(replacement, store)?;
    if let Some(ticket) = ticket {
        ticket
            .restore(&snapshot.path, &mut saved, store)
            .map_err(ResetError::Ticket)?;
    }
    Ok(saved)
}
