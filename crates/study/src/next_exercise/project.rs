//! Leads the learner to a project's stages, in or out of the roadmap's order.

use backlings_course::{Course, Exercise};
use backlings_progress::{FirstProject, Progress};

use crate::inclusion::is_included;
use crate::note::Note;
use crate::{
    Sequence, comes_first, first_project, is_in_roadmap, main_project, offered_exercises,
    restart_sequence,
};

/// Returns the stage at which the learner would continue a project: the current exercise if it
/// is one of its pending stages, and otherwise the first one after those that they have done.
pub fn open_stage<'c>(
    course: &'c Course,
    progress: &Progress,
    project: &str,
) -> Option<&'c Exercise> {
    let mut stages = course.all_stages(project);
    let last_done = stages
        .iter()
        .rposition(|it| progress.has_passed_own_tests(&it.name));
    stages.rotate_left(last_done.unwrap_or(0));
    stages.retain(|it| !progress.has_passed_own_tests(&it.name) && is_included(progress, it));
    let is_current = |it: &&Exercise| progress.current.as_ref() == Some(&it.name);
    let current = stages.iter().copied().find(is_current);
    current.or(stages.first().copied())
}

/// Returns a project's [`open_stage`], or else its last one.
pub fn reached_stage<'c>(
    course: &'c Course,
    progress: &Progress,
    project: &str,
) -> Option<&'c Exercise> {
    open_stage(course, progress, project).or_else(|| course.stages(project).pop())
}

/// Returns the project that a learner who is at `exercise` would continue: its own, the one that
/// comes first already, the one with their latest pass, or else the earliest in the course. It has
/// an [`open_stage`].
pub fn current_project<'c>(
    course: &'c Course,
    progress: &Progress,
    exercise: &'c Exercise,
) -> Option<&'c str> {
    let mut candidates = Vec::new();
    if exercise.is_stage() {
        candidates.extend(exercise.project());
    }
    candidates.extend(first_project(course, progress));
    candidates.extend(last_passed_project(course, progress));
    candidates.extend(
        course
            .projects()
            .iter()
            .map(|project| project.name.as_str()),
    );

    candidates
        .into_iter()
        .find(|project| open_stage(course, progress, project).is_some())
}

/// Returns the project of the stage that the learner passed most recently.
fn last_passed_project<'c>(course: &'c Course, progress: &Progress) -> Option<&'c str> {
    let stages = course.exercises().iter().filter(|it| it.is_stage());
    let passes = stages.filter_map(|stage| {
        let pass = progress.done.get(&stage.name)?;
        Some((pass.at, stage.project()?))
    });
    passes.max().map(|(_, project)| project)
}

/// Puts a project first or, with `None`, returns to the roadmap's order. The current exercise moves
/// accordingly.
pub fn set_first_project(course: &Course, progress: &mut Progress, project: Option<&str>) {
    let had_one = first_project(course, progress).is_some();
    progress.first_project = project.map(|name| match main_project(course) {
        Some(main) if main == name => FirstProject::Main,
        _ => FirstProject::Named(name.into()),
    });
    match project {
        Some(project) => {
            if let Some(stage) = open_stage(course, progress, project) {
                progress.set_current(&stage.name);
            }
        }
        None if had_one => restart_sequence(course, progress),
        None => {}
    }
}

/// Returns the earlier stages that a pass of `stage` completes too, as its regression tests.
pub fn credited_stages<'c>(
    course: &'c Course,
    progress: &Progress,
    stage: &Exercise,
) -> Vec<&'c Exercise> {
    // Such a stage runs no regression tests.
    if stage.runs_on_request() {
        return Vec::new();
    }

    let mut earlier = course.earlier_stages(stage);
    earlier.retain(|it| !progress.is_bypassed(&it.name));
    earlier
}

/// Returns a note if the learner is only at `current` because they once put its project first.
pub(crate) fn detour_note(
    course: &Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<Note> {
    let project = current.project()?;
    if !comes_first(course, progress, current) {
        return None;
    }

    let roadmap = progress.roadmap();
    let offered = offered_exercises(course, progress, roadmap);
    if offered.iter().any(|exercise| exercise.name == current.name) {
        return None;
    }

    Some(Note::Detour {
        project: project.into(),
        roadmap: roadmap.into(),
    })
}

/// Returns the note that follows a recorded pass if it finishes a project, or if the learner could
/// continue one but the sequence doesn't take them there.
pub fn project_note(course: &Course, progress: &Progress, passed: &Exercise) -> Option<Note> {
    let project = match passed.project() {
        Some(project) if passed.is_stage() => project,
        _ => return blocked_stage_note(course, progress, passed),
    };
    if course.stages(project).last()?.name == passed.name {
        let project = project.into();
        let is_finished = !progress.is_waiting(&passed.name);
        return is_finished.then_some(Note::ProjectFinished { project });
    }

    let stage = open_stage(course, progress, project)?;
    let sequence = Sequence::of(course, progress);
    let next = sequence
        .next(Some(&passed.name))
        .and_then(|it| course.exercise(&it.exercise));
    let continues_project =
        next.is_some_and(|next| next.is_stage() && next.project() == Some(project));
    if continues_project {
        return None;
    }

    Some(Note::NextStage {
        stage: stage.name.clone(),
        in_main_project: Some(project) == main_project(course),
    })
}

/// Returns a note if the sequence continues with a stage that the learner isn't ready for, because
/// they joined the project late or put a stage off.
fn blocked_stage_note(course: &Course, progress: &Progress, passed: &Exercise) -> Option<Note> {
    let sequence = Sequence::of(course, progress);
    let mut from_passed = sequence.exercises().skip_while(|it| *it != passed.name);
    let next = course.exercise(from_passed.nth(1)?)?;
    let is_open =
        |it: &&Exercise| !progress.has_passed_own_tests(&it.name) && it.name != passed.name;
    sequence
        .blocked_by(&next.name)
        .filter(|it| *it != passed.name && sequence.is_postponed(&next.name))?;
    // The stages before the roadmap joins the project come with its starting code.
    let mut earlier = course.earlier_stages(next).into_iter().filter(is_open);
    let first = earlier
        .find(|it| is_in_roadmap(course, progress, it) && !progress.is_bypassed(&it.name))?;
    (is_open(&next) && !progress.is_skipped(&first.name)).then(|| Note::BlockedStage {
        stage: next.name.clone(),
        first: first.name.clone(),
    })
}
