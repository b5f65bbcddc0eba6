//! Starts the whole course over.

use backlings_course::{Course, Exercise, Language};
use backlings_progress::{Activity, Operation, OperationKind, Progress, Store, WasReset};
use backlings_study::{activity, passed_parts};
use jiff::Timestamp;

use super::losses::Losses;
use super::reset::{Reset, ResetCode, in_reset, require_readable, restore_start};
use super::results::ResultChanges;
use crate::projects::{self, ProjectCode, TicketRepository};
use crate::{Context, WorkingCopy, Workspace, answers, files, planning, reading};

/// Resets all code, removes all results, hints and skips, hides the solutions and goes to the first
/// step. The learner's languages, roadmap and schedule stay.
///
/// # Errors
/// Fails if a file can't be written. No file is replaced without a snapshot.
pub fn start_over(context: &mut Context) -> anyhow::Result<Reset> {
    let workspace = &context.workspace;
    let course = &context.course;
    let before = context.store.progress().clone();

    let operation = Operation::new(OperationKind::StartOver, &[] as &[&str]);
    let code = in_reset(&mut context.store, operation, |store| {
        let code = reset_all_code(workspace, course, store)?;
        reading::hide_solutions(workspace, course, store)?;

        let worked_on = worked_on(course, store.progress(), &activity(course, store)?);
        store.reset(&worked_on, Timestamp::now())?;
        store.update(|progress| return_to_the_start(course, progress))?;
        planning::rebuild_active_plan(workspace, course, store)?;
        Ok(code)
    })?;

    Ok(Reset {
        code,
        results: ResultChanges::between(course, &before, context.store.progress()),
    })
}

/// Returns what [`start_over`] would remove.
pub fn lost_to_start_over(context: &Context) -> Losses {
    let course = &context.course;
    let progress = context.store.progress();

    let is_edited = |first: &&Exercise| !ProjectCode::of(context, first).has_only_starter();
    let mut losses = Losses {
        edits: started_versions(&context.workspace, course, progress).len()
            + projects::first_stages(course).filter(is_edited).count(),
        ..Losses::default()
    };

    for exercise in course.exercises() {
        let name = &exercise.name;
        if progress.has_passed_own_tests(name) {
            losses.passes += 1;
        } else {
            losses.parts += passed_parts(&context.store, exercise);
        }
        losses.hints += progress.hints_shown(name) as usize;
        losses.skips += usize::from(progress.is_skipped(name));
    }
    losses
}

fn reset_all_code(
    workspace: &Workspace,
    course: &Course,
    store: &mut Store,
) -> anyhow::Result<Vec<ResetCode>> {
    let started = started_versions(workspace, course, store.progress());
    for exercise in started.iter().chain(projects::first_stages(course)) {
        require_readable(WorkingCopy::new(workspace, course, exercise))?;
    }

    let mut code = Vec::new();
    for exercise in started {
        let saved = restore_start(
            WorkingCopy::new(workspace, course, &exercise),
            "reset",
            store,
        )?;
        code.push(ResetCode { exercise, saved });
    }

    for first in projects::first_stages(course) {
        if let Some(saved) = ProjectCode::new(workspace, course, first).start_over(store)? {
            let exercise = first.clone();
            code.push(ResetCode { exercise, saved });
        }
    }
    Ok(code)
}

/// Returns the exercises and tickets that the learner has worked on, in any language.
fn started_versions(workspace: &Workspace, course: &Course, progress: &Progress) -> Vec<Exercise> {
    let mut versions = Vec::new();
    for exercise in course.exercises().iter().filter(|it| !it.is_stage()) {
        if exercise.is_ticket() {
            let languages = Language::KNOWN.into_iter();
            versions.extend(languages.filter_map(|it| exercise.in_language(it)));
        } else {
            versions.extend(files::versions_in(
                workspace,
                exercise,
                &exercise.shared_dir(),
            ));
        }
    }

    versions.retain(|version| {
        if let Some(ticket) = TicketRepository::new(workspace, course, version) {
            return ticket.has_work();
        }

        // A passed exercise whose file was deleted gets its stub back too.
        let is_missing_a_file = || files::current_hash(workspace, version).is_empty();
        answers::is_started(workspace, course, version)
            || (progress.is_done(&version.name) && is_missing_a_file())
    });
    versions.retain(|version| !files::is_left_out(workspace, version));
    versions
}

/// Returns the exercises that have a pass, passed parts, the learner's code or a solution that was seen.
fn worked_on(course: &Course, progress: &Progress, activity: &Activity) -> Vec<WasReset> {
    let mut exercises = Vec::new();
    for exercise in course.exercises() {
        let name = &exercise.name;
        let has_work = activity.exercises.get(name).is_some_and(|it| {
            it.has_own_code
                || it
                    .open_round()
                    .is_some_and(|round| round.solution || !round.seen_parts.is_empty())
        });
        if progress.has_passed_own_tests(name) || progress.has_passed_parts(name) || has_work {
            exercises.push(WasReset {
                exercise: name.clone(),
                hash: String::new(),
            });
        }
    }
    exercises
}

fn return_to_the_start(course: &Course, progress: &mut Progress) {
    for exercise in course.exercises() {
        // Resetting an exercise under review has left it done.
        progress.reopen(&exercise.name);
        progress.set_skipped(&exercise.name, false);
        progress.hints.remove(&exercise.name);
    }

    progress.read.clear();
    progress.kept_places.clear();
    backlings_study::restart_sequence(course, progress);
}
