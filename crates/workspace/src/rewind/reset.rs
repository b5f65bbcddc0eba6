//! Resets exercises to their starting code, or to the start of the current part, after saving a snapshot
//! of anything that would be lost.

use anyhow::Context as _;
use backlings_base::exit::bail_usage;
use backlings_base::logging::LogError;
use backlings_course::{Course, Exercise, File, Language};
use backlings_judge::Sources;
use backlings_progress::{Operation, OperationKind, Snapshot, StateError, Store, WasReset};
use backlings_study::note::Note;
use backlings_study::{activity, passed_parts, return_to_needed_stage};
use jiff::Timestamp;

use super::earlier_code::{load_snapshot, snapshot_log};
use super::results::ResultChanges;
use super::{damage, later_stages};
use crate::files::{self, Contents, Saved};
use crate::projects::{self, Current, ProjectCode, Replacement, ResetError, TicketRepository};
use crate::{Context, WorkingCopy, answers, setup};

/// What a reset did.
#[derive(Debug)]
pub struct Reset {
    /// The exercises whose code was reset. Of a project's stages, that is only the earliest.
    pub code: Vec<ResetCode>,
    pub results: ResultChanges,
}

#[derive(Debug)]
pub struct ResetCode {
    pub exercise: Exercise,
    pub saved: Saved,
}

/// Resets an exercise to its stub, after saving a snapshot of the learner's files. For a stage,
/// it resets the project to the code that the stage began from, but a side stage only becomes
/// pending. An incident with several causes gets a different one.
///
/// # Errors
/// Fails if a file can't be written. No file is replaced without a snapshot.
pub fn reset(copy: WorkingCopy<'_>, store: &mut Store) -> Result<Saved, ResetError> {
    let operation = Operation::new(OperationKind::Reset, &[&copy.exercise.name]);
    let resets = [files::as_reset(copy)];
    store.in_operation(operation, |store| {
        let saved = reset_files(copy, "reset", store)?;
        log_resets(copy.course, &resets, store)?;
        Ok(saved)
    })
}

/// Logs the resets of the current operation, unless it changes neither any code nor any status.
fn log_resets(course: &Course, resets: &[WasReset], store: &mut Store) -> Result<(), StateError> {
    if !store.operation_has_steps() {
        let progress = store.progress();
        let efforts = activity(course, store)?.exercises;
        let has_status = |name: &String| {
            !progress.awaits_pass(name)
                || progress.is_waiting(name)
                || progress.has_passed_parts(name)
                || efforts.get(name).is_some_and(|it| it.has_own_code)
        };
        if !resets.iter().any(|reset| has_status(&reset.exercise)) {
            return Ok(());
        }
    }
    store.reset(resets, Timestamp::now())?;

    let names = Vec::from_iter(resets.iter().map(|reset| reset.exercise.as_str()));
    store.update(|progress| return_to_needed_stage(course, progress, &names))
}

/// Fails if a project can't be saved, so that a reset of several exercises doesn't stop at it.
pub(super) fn require_readable(copy: WorkingCopy<'_>) -> Result<(), ResetError> {
    if copy.exercise.edits_project() && !copy.exercise.is_side_stage() {
        Current::read(&projects::code_location(copy))?;
    }
    Ok(())
}

/// Runs a reset. If it has several exercises and fails after its first step, the error says so.
pub(super) fn in_reset<T>(
    store: &mut Store,
    operation: Operation,
    work: impl FnOnce(&mut Store) -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let is_bulk = operation.count != 1;
    let result = store.in_operation(operation, work);
    if is_bulk && store.operation_has_steps() {
        return result.context(
            "the reset stopped partway (`backlings undo` brings back the code that it has replaced)",
        );
    }
    result
}

/// Like [`reset`], but it isn't an operation of its own.
pub(super) fn start_again(copy: WorkingCopy<'_>, store: &mut Store) -> Result<Saved, ResetError> {
    let was_reset = files::as_reset(copy);
    let saved = reset_files(copy, "reset", store)?;
    store.reset(&[was_reset], Timestamp::now())?;
    Ok(saved)
}

pub(super) fn reset_files(
    copy: WorkingCopy<'_>,
    why: &str,
    store: &mut Store,
) -> Result<Saved, ResetError> {
    if copy.exercise.is_side_stage() {
        let mut saved = Saved::default();
        saved.remarks.push(
            "Your project is unchanged, because it may contain work on other stages. To start \
             over, remove the code that you added for this one."
                .into(),
        );
        return Ok(saved);
    }

    if !copy.exercise.edits_project() {
        answers::prefer_version(copy)?;
    }
    restore_start(copy, why, store)
}

/// Replaces the code with what the exercise began from.
pub(super) fn restore_start(
    copy: WorkingCopy<'_>,
    why: &str,
    store: &mut Store,
) -> Result<Saved, ResetError> {
    match ProjectCode::edited_in(copy) {
        Some(project) => restore_project_start(copy, project, why, store),
        None => restore_stub(copy, why, store),
    }
}

/// Replaces a project with the code that its stage began from. A ticket also gets a new repository.
fn restore_project_start(
    copy: WorkingCopy<'_>,
    project: ProjectCode<'_>,
    why: &str,
    store: &mut Store,
) -> Result<Saved, ResetError> {
    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);
    if let Some(ticket) = &ticket
        && is_fresh(copy, ticket)
    {
        let mut saved = Saved::default();
        saved
            .remarks
            .extend(ticket.open().map_err(ResetError::Ticket)?);
        return Ok(saved);
    }

    let starts = project.abandoned_starts(store.progress());
    let joins_at = project.join_after_reset(store.progress());
    let has_work_in_git = ticket
        .as_ref()
        .is_some_and(TicketRepository::has_work_in_git);
    let code = project.start_to_restore(store)?;
    let replacement = Replacement {
        joins_at,
        always_save: has_work_in_git,
        ..Replacement::new(code, starts, why)
    };

    let remark = project.incomplete_start_remark(store);
    let mut saved = project.replace(replacement, store)?;
    saved.remarks.extend(remark);
    if let Some(ticket) = ticket {
        ticket
            .reset(&mut saved, store)
            .map_err(ResetError::Ticket)?;
    }
    Ok(saved)
}

/// Returns whether a ticket has exactly its starting code and its original repository.
fn is_fresh(copy: WorkingCopy<'_>, ticket: &TicketRepository<'_>) -> bool {
    let dir = projects::code_location(copy);
    let (Ok(current), Ok(stub)) = (Current::read(&dir), copy.course.stub(copy.exercise)) else {
        return false;
    };
    current.matches(stub.into()) && dir.join(".git").exists() && !ticket.has_work_in_git()
}

fn restore_stub(copy: WorkingCopy<'_>, why: &str, store: &mut Store) -> Result<Saved, ResetError> {
    let workspace = copy.workspace;
    let exercise = copy.exercise;

    let originals = files::starting_files(copy)?.files;
    let files: Vec<_> = originals
        .iter()
        .map(|file| files::with_new_seed(workspace, exercise, file))
        .collect();
    let saved = replace_files(copy, &files, &originals, why, store)?;

    for file in &originals {
        // If this fails, the stale base copy only makes the next update more conservative.
        files::save_base_copy(workspace, exercise, file).log_error("saving a base copy");
    }
    Ok(saved)
}

/// Returns the snapshot with which a part passed, unless that was in another language or in a release up
/// to 0.14.
pub(super) fn passing_code(
    copy: WorkingCopy<'_>,
    passed: usize,
    store: &Store,
) -> Result<Option<Snapshot>, StateError> {
    let log = snapshot_log(copy, store)?;
    let path = log.passed_part(copy.exercise, passed).next();
    path.map(|path| store.snapshot(&store.snapshot_name(path)))
        .transpose()
}

/// Returns the number of the part that [`reset_part`] goes back to the start of.
///
/// # Errors
/// It is a usage error if the exercise has no parts, or all of them pass.
pub fn part_to_reset(copy: WorkingCopy<'_>, store: &Store) -> anyhow::Result<usize> {
    let name = &copy.exercise.name;
    if copy.exercise.parts.is_empty() {
        bail_usage!("{name} has no parts; to start it over, run `backlings reset {name}`");
    }
    let Some(number) = answers::current_part(copy, store.progress()) else {
        bail_usage!(
            "you have passed every part of {name}; `backlings restore {name} --list` lists the \
             code with which each one passed"
        );
    };
    Ok(number)
}

/// Goes back to the code with which the previous part passed. It never removes a pass.
///
/// # Errors
/// It is a usage error if there is no such code. See also [`reset`].
pub fn reset_part(copy: WorkingCopy<'_>, store: &mut Store) -> anyhow::Result<Saved> {
    let name = &copy.exercise.name;
    let previous = part_to_reset(copy, store)? - 1;

    if passed_parts(store, copy.exercise) == 0 {
        let mut saved = reset(copy, store)?;
        saved.remarks.extend(later_stages::after_reset(copy, store));
        return Ok(saved);
    }

    let mut start = None;
    let mut remark = None;
    if previous > 0 {
        let Some(snapshot) = passing_code(copy, previous, store)? else {
            bail_usage!(
                "there is no snapshot of the code that passed part {previous} of {name}, because it \
                 passed in another language or with an earlier release; run `backlings restore {name} \
                 --list` to see what there is, or `backlings reset {name}` to start over"
            );
        };
        remark = damage::check(copy, &snapshot, store)?;
        start = Some(snapshot);
    }

    let operation = Operation::new(OperationKind::ResetPart, &[name]);
    store.in_operation(operation, |store| {
        let mut saved = match &start {
            Some(snapshot) => go_back_to(copy, snapshot, store)?,
            None => reset_files(copy, "reset", store)?,
        };
        saved.remarks.extend(remark);
        if store.operation_has_steps() {
            // A reset in the history would remove the passed parts.
            store.restore(name, None, Timestamp::now())?;
        }
        Ok(saved)
    })
}

fn go_back_to(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    store: &mut Store,
) -> anyhow::Result<Saved> {
    if let Some(project) = ProjectCode::edited_in(copy) {
        let code = projects::load_to_restore(snapshot, &projects::code_location(copy), store)?;
        let new = Replacement::new(code, Vec::new(), "reset");
        return Ok(project.replace(new, store)?);
    }

    let mut files = load_snapshot(copy.exercise, snapshot, store)?;
    files.retain(|file| copy.exercise.files.contains(&file.name) || !projects::is_note(&file.name));
    let stub = files::base_files(copy);
    Ok(replace_files(copy, &files, &stub, "reset", store)?)
}

/// Writes `new`, after saving the files that differ from the `stub`. If nothing would change, nothing is
/// saved either.
fn replace_files(
    copy: WorkingCopy<'_>,
    new: &[File],
    stub: &[File],
    why: &str,
    store: &mut Store,
) -> Result<Saved, StateError> {
    let dir = copy.workspace.dir(copy.exercise);
    if new
        .iter()
        .all(|file| Contents::of(&dir.join(&file.name)).is(&file.bytes))
    {
        return Ok(Saved::default());
    }

    let edited = files::edited_files(copy.workspace, copy.exercise, stub);
    files::write_exercise_files(copy.workspace, copy.exercise, new, &edited, why, store)
}

/// Returns a note about the files that the learner added to an exercise, because a reset leaves
/// them in place.
pub fn added_files_note(copy: WorkingCopy<'_>) -> Option<Note> {
    let exercise = copy.exercise;
    if exercise.edits_project() {
        return None;
    }

    match Sources::read(copy.workspace.root(), exercise) {
        Ok(sources) if sources.files.len() > exercise.files.len() => Some(Note::AddedFilesKept {
            dir: exercise.dir(),
        }),
        Ok(_) => None,
        Err(error) => Some(Note::AddedFilesUnreadable {
            error: error.to_string(),
        }),
    }
}

/// Resets exercises as one operation, each in the version that the learner is working on.
///
/// # Errors
/// Fails if a file can't be written. No file is replaced without a snapshot.
pub fn reset_selected(context: &mut Context, exercises: &[Exercise]) -> anyhow::Result<Reset> {
    let workspace = &context.workspace;
    let course = &context.course;
    let before = context.store.progress().clone();

    // Resetting a stage also undoes the later ones, so their own starting code doesn't apply.
    let is_selected = |stage: &&Exercise| exercises.iter().any(|it| it.name == stage.name);
    let (later_stages, to_reset): (Vec<_>, Vec<_>) = exercises
        .iter()
        .partition(|it| course.earlier_stages(it).iter().any(is_selected));
    let mut resets: Vec<WasReset> = later_stages
        .iter()
        .map(|stage| files::as_reset(WorkingCopy::new(workspace, course, stage)))
        .collect();

    for exercise in &to_reset {
        require_readable(WorkingCopy::new(workspace, course, exercise))?;
        if exercise.is_stage() && !exercise.is_side_stage() {
            // This fails if the code that the stage began from is missing.
            ProjectCode::new(workspace, course, exercise).start_to_restore(&context.store)?;
        }
    }

    let names = Vec::from_iter(exercises.iter().map(|it| &it.name));
    let operation = Operation::new(OperationKind::Reset, &names);
    let code = in_reset(&mut context.store, operation, |store| {
        // Every snapshot is saved before any pass is removed, so it has the passes of all stages.
        let mut code = Vec::new();
        for exercise in to_reset {
            let exercise =
                answers::version_to_judge(WorkingCopy::new(workspace, course, exercise), &before);
            setup::install_version(workspace, course, &exercise)?;

            let copy = WorkingCopy::new(workspace, course, &exercise);
            resets.push(files::as_reset(copy));
            let saved = reset_files(copy, "reset", store)?;
            code.push(ResetCode { exercise, saved });
        }

        log_resets(course, &resets, store)?;
        for ResetCode { exercise, saved } in &mut code {
            let copy = WorkingCopy::new(workspace, course, exercise);
            saved.remarks.extend(later_stages::after_reset(copy, store));
        }
        Ok(code)
    })?;

    Ok(Reset {
        code,
        results: ResultChanges::between(course, &before, context.store.progress()),
    })
}

/// Resets a stage to the starter or the reference in `language`.
///
/// # Errors
/// See [`reset_selected`].
pub fn reset_stage_to(
    context: &mut Context,
    stage: &Exercise,
    language: Language,
) -> anyhow::Result<Reset> {
    let before = context.store.progress().clone();
    setup::install_version(&context.workspace, &context.course, stage)?;

    let project = ProjectCode::new(&context.workspace, &context.course, stage);
    let mut saved =
        project.reset_to_language(language, OperationKind::Reset, &mut context.store)?;
    let remarks = later_stages::after_reset(context.working_copy(stage), &context.store);
    saved.remarks.extend(remarks);

    let exercise = stage.clone();
    Ok(Reset {
        code: vec![ResetCode { exercise, saved }],
        results: ResultChanges::between(&context.course, &before, context.store.progress()),
    })
}
