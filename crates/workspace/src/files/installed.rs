//! Finds out which versions of the exercises are installed, and which are missing.

use std::path::Path;

use backlings_base::clutter::is_clutter;
use backlings_base::fs_util::entries;
use backlings_course::{Course, Exercise};
use backlings_judge::Unreadable;

use super::base_copies::{base_copy, has_base_copy};
use super::former_names::{renamed, snapshot_dirs};
use super::layout::{Layout, layout};
use crate::Workspace;

/// Replaces a "file is missing" error with advice to update if the workspace predates the file.
pub fn explain_missing(
    workspace: &Workspace,
    exercise: &Exercise,
    error: Unreadable,
) -> Unreadable {
    let lacks_base_copy = |name: &str| base_copy(workspace, exercise, name).is_none();
    let is_new = lacks_base_copy(exercise.main_file())
        || exercise.files.iter().any(|name| lacks_base_copy(name));

    match error {
        Unreadable::Missing { exercise: name, .. } if is_new => {
            Unreadable::NeedsUpdate { exercise: name }
        }
        Unreadable::Missing {
            path,
            exercise: name,
        } if !snapshot_dirs(workspace, exercise).is_empty() => Unreadable::Deleted {
            path,
            exercise: name,
        },
        error => error,
    }
}

pub(crate) fn can_install(workspace: &Workspace, course: &Course, version: &Exercise) -> bool {
    let is_renamed = || (renamed(workspace, course).iter()).any(|(_, it)| it.name == version.name);
    is_left_out(workspace, version) && !is_renamed()
}

/// Returns whether the workspace doesn't have a version yet.
pub(crate) fn is_left_out(workspace: &Workspace, version: &Exercise) -> bool {
    !is_installed(workspace, &layout(workspace), version)
}

/// Every command does this for every exercise, so it checks only the file that is installed last.
pub(crate) fn is_installed(workspace: &Workspace, layout: &Layout, version: &Exercise) -> bool {
    let tests = version.has_tests_file().then(|| version.tests_file());
    let names = version.files.iter().chain(&version.given).chain(&tests);
    let last = names.rev().find(|name| !layout.omits(version, name));
    last.is_none_or(|name| has_base_copy(workspace, version, name))
}

/// Returns the selected versions that [`crate::setup::install_selected_versions`] would install.
pub(crate) fn missing_versions<'c>(workspace: &Workspace, course: &'c Course) -> Vec<&'c Exercise> {
    let layout = layout(workspace);
    let is_missing = |it: &&Exercise| {
        layout.includes(it.language())
            && !is_installed(workspace, &layout, it)
            && workspace.base_dir(&it.shared_dir()).is_dir()
    };
    course.exercises().iter().filter(is_missing).collect()
}

/// Returns the versions of an exercise that belong in this workspace, if the exercise is or
/// will be installed in `shared_dir`.
pub(crate) fn versions_in(
    workspace: &Workspace,
    exercise: &Exercise,
    shared_dir: &str,
) -> Vec<Exercise> {
    let layout = layout(workspace);
    if layout.is_on_demand() && !workspace.base_dir(shared_dir).is_dir() {
        return Vec::new();
    }

    let belongs = |version: &&Exercise| {
        let subdirectory = version.subdirectory().unwrap_or_default();
        let base = workspace.base_dir(shared_dir).join(subdirectory);
        (version.language() == exercise.language() && layout.includes(version.language()))
            || entries(&base).iter().any(|it| is_course_file(it))
    };

    let versions = exercise.separate_versions().filter(belongs);
    let mut versions: Vec<Exercise> = versions
        .filter_map(|it| exercise.in_language(it.language()))
        .collect();
    versions.sort_by_key(Exercise::language);
    versions
}

/// Returns all versions of all exercises that belong in this workspace, apart from the
/// [required](super::required) ones that it doesn't have yet.
pub(crate) fn versions(workspace: &Workspace, course: &Course) -> Vec<Exercise> {
    let exercises = course.exercises().iter();
    exercises
        .flat_map(|exercise| versions_in(workspace, exercise, &exercise.shared_dir()))
        .collect()
}

fn is_course_file(path: &Path) -> bool {
    path.is_file() && !is_clutter(&path.file_name().unwrap_or_default().to_string_lossy())
}
