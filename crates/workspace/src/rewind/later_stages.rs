//! Names the stages whose code is gone when a project goes back to earlier code, or takes a reference.

use backlings_base::logging::LogError;
use backlings_base::text::first_few;
use backlings_progress::{Activity, Progress, Store};
use backlings_study::activity;

use super::earlier_code::{EarlierCode, Origin};
use crate::WorkingCopy;

/// Returns a remark about the passed stages that build on one that was reset.
pub(super) fn after_reset(copy: WorkingCopy<'_>, store: &Store) -> Option<String> {
    let later_stages = copy.course.later_stages(copy.exercise);
    let builds_on_it = |name: &str| later_stages.iter().any(|stage| stage.name == name);
    passed_remark(copy, store.progress(), builds_on_it)
}

/// Returns remarks about the work that the project lacks once it has the reference for a stage, or for the
/// stage's `part`.
pub fn lost_to_take(copy: WorkingCopy<'_>, part: Option<usize>, store: &Store) -> Vec<String> {
    let stage = copy.exercise;
    let earlier = copy.course.earlier_stages(stage);
    let is_left_out = |name: &str| name != stage.name && earlier.iter().all(|it| it.name != name);

    let mut remarks = Vec::new();
    if part.is_some_and(|part| part < backlings_study::passed_parts(store, stage)) {
        remarks.push(format!(
            "The project no longer has the code for the later parts of {}, which still count as passed.",
            stage.name
        ));
    }
    remarks.extend(passed_remark(copy, store.progress(), is_left_out));
    remarks.extend(unfinished_remark(copy, store, is_left_out));
    remarks
}

/// Returns a remark about the stages that have passed since the restored code was saved.
pub(super) fn after_restore(
    copy: WorkingCopy<'_>,
    progress: &Progress,
    code: &EarlierCode,
) -> Option<String> {
    passed_remark(copy, progress, |name| match &code.origin {
        Origin::Saved(results) => !results.done.contains_key(name),
        Origin::Tested(_) | Origin::EarlierRelease => progress
            .done
            .get(name)
            .is_some_and(|done| done.at > code.snapshot.at),
    })
}

fn passed_remark(
    copy: WorkingCopy<'_>,
    progress: &Progress,
    is_later: impl Fn(&str) -> bool,
) -> Option<String> {
    let mut stages = copy.answered();
    stages.retain(|name| progress.is_done(name) && is_later(name));
    if !copy.exercise.is_stage() || stages.is_empty() {
        return None;
    }

    let verb = if stages.len() == 1 { "counts" } else { "count" };
    Some(format!(
        "The project now has code from before you passed {}, which still {verb} as done.",
        first_few(&stages)
    ))
}

fn unfinished_remark(
    copy: WorkingCopy<'_>,
    store: &Store,
    is_later: impl Fn(&str) -> bool,
) -> Option<String> {
    if !copy.exercise.is_stage() {
        return None;
    }

    let progress = store.progress();
    let activity = activity(copy.course, store).log_error("reading the history")?;

    let mut stages = copy.answered();
    stages.retain(|name| {
        !progress.is_done(name) && has_work(progress, &activity, name) && is_later(name)
    });
    if stages.is_empty() {
        return None;
    }
    Some(format!(
        "The project no longer has your unfinished work on {}.",
        first_few(&stages)
    ))
}

/// Returns whether the learner has passed or tested any code for a stage.
pub(super) fn has_work(progress: &Progress, activity: &Activity, name: &str) -> bool {
    let effort = activity.exercises.get(name);
    progress.has_passed_own_tests(name)
        || progress.has_passed_parts(name)
        || effort.is_some_and(|it| it.has_own_code)
}
