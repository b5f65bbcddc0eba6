//! Finds files, hashes and snapshots under the names that an exercise had before the course renamed it.

use std::collections::HashMap;

use backlings_base::fs_util::entries;
use backlings_course::{Course, Exercise, File, Runner};
use backlings_judge::Sources;

use super::base_copies::installed_exercises;
use super::course_release::is_newer_than;
use crate::Workspace;

/// Returns the old and new names of the files that are named after an exercise.
pub(crate) fn renamed_files(runner: Runner, old: &str, new: &str) -> [[String; 2]; 2] {
    [
        [old, new].map(|name| format!("{name}.{}", runner.extension())),
        [old, new].map(|name| runner.tests_file(name)),
    ]
}

/// Returns the name that `file` has if its exercise is named `new` instead of `old`.
pub(crate) fn rename_file(file: &str, old: &str, new: &str) -> String {
    let mut names = Runner::ALL
        .into_iter()
        .flat_map(|it| renamed_files(it, old, new));
    let renamed = names.find(|[old, _]| old == file);
    renamed.map_or_else(|| file.into(), |[_, new]| new)
}

/// Returns the current name of a file that may have been saved under a former exercise name.
pub(crate) fn current_file_name(exercise: &Exercise, file: &str) -> String {
    let aliases = exercise.aliases.iter();
    aliases.fold(file.into(), |file, alias| {
        rename_file(&file, alias, &exercise.name)
    })
}

/// Returns the hash of `sources` under each name that the exercise has had, because the hash covers
/// file names.
pub(crate) fn hashes(exercise: &Exercise, sources: &Sources) -> Vec<String> {
    let under = |alias: &String| {
        let files = sources.files.iter().cloned().map(|file| File {
            name: rename_file(&file.name, &exercise.name, alias),
            ..file
        });
        Sources::from_files(files.collect()).hash.to_string()
    };
    let former = exercise.aliases.iter().map(under);
    std::iter::once(sources.hash.to_string())
        .chain(former)
        .collect()
}

/// Returns the exercise's name, which is the last component of its directory.
pub(crate) fn exercise_name(dir: &str) -> &str {
    dir.rsplit('/').next().unwrap_or_default()
}

/// Returns the [`hashes`] of the learner's current files, or none if they can't be read.
pub(crate) fn current_hashes(workspace: &Workspace, exercise: &Exercise) -> Vec<String> {
    let sources = Sources::read(workspace.root(), exercise);
    sources.map_or_else(|_| Vec::new(), |sources| hashes(exercise, &sources))
}

/// Returns the exercises that are installed under another name or topic, each with its old
/// directory.
pub(crate) fn renamed<'t>(
    workspace: &Workspace,
    course: &'t Course,
) -> Vec<(String, &'t Exercise)> {
    let installed_dirs = installed_exercises(workspace);
    let missing_exercises: Vec<&Exercise> = course
        .exercises()
        .iter()
        .filter(|exercise| {
            installed_dirs
                .binary_search(&exercise.shared_dir())
                .is_err()
        })
        .collect();
    // An older course has outdated exercise locations.
    if missing_exercises.is_empty() || is_newer_than(workspace, course) {
        return Vec::new();
    }

    let mut dirs_by_name = HashMap::new();
    for dir in &installed_dirs {
        dirs_by_name.entry(exercise_name(dir)).or_insert(dir);
    }

    let installed_as = |name: &String| dirs_by_name.get(name.as_str()).copied();
    let mut renamed = Vec::new();
    for exercise in missing_exercises {
        let mut names = std::iter::once(&exercise.name).chain(&exercise.aliases);
        if let Some(dir) = names.find_map(installed_as) {
            renamed.push((dir.clone(), exercise));
        }
    }
    renamed
}

/// Returns the directories (`NN_topic/NAME`) that contain an exercise's snapshots, for every
/// name and topic that it has had.
pub(crate) fn snapshot_dirs(workspace: &Workspace, exercise: &Exercise) -> Vec<String> {
    let names = || {
        let names = std::iter::once(&exercise.name).chain(&exercise.aliases);
        names.map(|name| exercise.version_key_for(name))
    };
    let topics = entries(&workspace.state().join("attempts"));
    let folders = topics.iter().flat_map(|topic| {
        let existing = names().filter(|name| topic.join(name).is_dir());
        existing.filter_map(|name| Some(format!("{}/{name}", topic.file_name()?.to_str()?)))
    });
    folders.collect()
}
