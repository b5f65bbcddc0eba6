//! Leads the learner to a project's stages, in or out of the roadmap's order.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use super::sequence::{
    is_in_roadmap, is_included, next_pending, pending_previous_stage, restart_sequence, sequence,
};

/// Returns the stage at which the learner would go on with the project: the current exercise if it
/// is a pending stage, and otherwise the first one after those that they have done.
pub fn open_stage<'c>(course: &'c Course, progress: &Progress) -> Option<&'c Exercise> {
    let is_open = |it: &&Exercise| {
        it.builds_on_own_code() && !progress.is_done(&it.name) && is_included(progress, it)
    };
    let mut stages = Vec::from_iter(
        course
            .exercises()
            .iter()
            .filter(|it| it.builds_on_own_code()),
    );
    let last_done = stages.iter().rposition(|it| progress.is_done(&it.name));
    stages.rotate_left(last_done.unwrap_or(0));
    let current = progress.current.iter().filter_map(|it| course.exercise(it));
    current.chain(stages).find(is_open)
}

/// Puts the project first or returns to the roadmap's order, and moves the current exercise
/// accordingly.
pub fn set_project_first(course: &Course, progress: &mut Progress, wanted: bool) {
    let was_first = std::mem::replace(&mut progress.project_first, wanted);
    if wanted && let Some(stage) = open_stage(course, progress) {
        progress.set_current(&stage.name);
    } else if was_first && !wanted {
        restart_sequence(course, progress);
    }
}

/// Returns the advice for a learner who joins a project at `stage`, because the stages before it
/// belong to another roadmap.
pub fn joining_note(course: &Course, progress: &Progress, stage: &Exercise) -> Option<String> {
    let previous = course.previous_stage(stage)?;
    let name = &previous.name;
    (!progress.is_done(name) && !is_in_roadmap(course, progress, previous)).then(|| {
        format!(
            "This stage builds on {name}, which isn't in your roadmap. To start from the \
             reference's code, run `backlings solution {name} --spoil --take`."
        )
    })
}

/// Returns the note that follows a pass if the learner could go on with a project, but the sequence
/// doesn't take them there.
pub fn project_note(course: &Course, progress: &Progress, passed: &Exercise) -> Option<String> {
    let Some(stage) = course.next_stage(passed) else {
        return blocked_stage_note(course, progress, passed);
    };
    let next = next_pending(course, progress, Some(&passed.name));
    let name = &stage.name;
    (!progress.is_done(name) && next.is_none_or(|next| next.name != *name)).then(|| {
        format!(
            "To go on with the project right away, run `backlings watch {name}`. To always do \
             that, run `backlings roadmap --project-first`."
        )
    })
}

/// Returns a note if the sequence continues with a stage that the learner isn't ready for, because
/// they joined the project late or put a stage off.
pub fn blocked_stage_note(
    course: &Course,
    progress: &Progress,
    passed: &Exercise,
) -> Option<String> {
    let sequence = sequence(course, progress);
    let next = sequence
        .iter()
        .skip_while(|it| it.name != passed.name)
        .nth(1)?;
    let is_open = |it: &&Exercise| !progress.is_done(&it.name) && it.name != passed.name;
    pending_previous_stage(course, progress, next).filter(is_open)?;
    let first = course.earlier_stages(next).into_iter().find(is_open)?;
    (is_open(next) && !progress.is_skipped(&first.name)).then(|| {
        format!(
            "The project's stage {} would come next, but it builds on earlier stages. Run \
             `backlings watch {}` to catch up.",
            next.name, first.name
        )
    })
}
