//! Decides which exercises a workspace that [installs them on demand](super::layout) has to have.

use std::collections::HashSet;

use backlings_course::{Course, Exercise};
use backlings_progress::{Activity, Progress};
use backlings_study::unfinished::is_started;
use backlings_study::{roadmap_exercises, today};

use super::course_release::is_newer_than;
use super::former_names::renamed;
use super::installed::is_installed;
use super::layout::layout;
use crate::Workspace;

/// Returns the versions that the learner's choices require, and that the workspace has never had.
/// A workspace that has all of its languages' exercises has none, because they don't depend on those choices.
pub(crate) fn required_versions<'c>(
    workspace: &Workspace,
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
) -> Vec<&'c Exercise> {
    let layout = layout(workspace);
    if !layout.is_on_demand() {
        return Vec::new();
    }

    let chosen_names = chosen_exercises(course, progress);
    let mut versions = Vec::new();
    for exercise in course.exercises() {
        let name = exercise.name.as_str();
        // ROADMAP.md also links to the unfinished exercises, which another computer may have started.
        let is_required = chosen_names.contains(name) || is_started(progress, activity, name);
        let is_learners_version =
            progress.languages.version_of(exercise) == Some(exercise.language());

        if is_required && is_learners_version && !is_installed(workspace, &layout, exercise) {
            versions.push(exercise);
        }
    }
    if versions.is_empty() || is_newer_than(workspace, course) {
        return Vec::new();
    }

    // A renamed exercise is already there under its old name.
    let renamed = renamed(workspace, course);
    versions.retain(|version| renamed.iter().all(|(_, it)| it.name != version.name));
    versions
}

/// Returns the names of the exercises on the learner's roadmap and in their interview plan, and that
/// of the current one.
fn chosen_exercises<'a>(course: &'a Course, progress: &'a Progress) -> HashSet<&'a str> {
    let roadmap = roadmap_exercises(course, progress);
    let mut names: HashSet<&str> = roadmap.iter().map(|it| it.name.as_str()).collect();

    if let Some(plan) = progress.active_interview_plan(today()) {
        names.extend(plan.exercises());
    }
    names.extend(progress.current.as_deref());
    names
}
