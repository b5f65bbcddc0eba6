//! Handles exercises that the course has renamed or moved to another topic.

use backlings_base::fs_util::{self, move_to};
use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::{Course, Exercise};
use backlings_progress::{Names, Store};
use backlings_study::current_names;

use crate::files::{self, Contents};
use crate::{Workspace, setup};

/// Moves the directories of renamed exercises and returns a note for each. If one can't be
/// moved, its note is the error, and the others are unaffected.
pub fn follow_renames(workspace: &Workspace, course: &Course, store: &mut Store) -> Vec<String> {
    let mut notes = Vec::new();
    for (from, exercise) in files::renamed(workspace, course) {
        let renamed = rename(workspace, &from, exercise, store);
        match renamed.and_then(|saved| files::record_installed(workspace, course).map(|()| saved)) {
            Ok(saved) => {
                notes.push(format!(
                    "{} has moved to {}: open it there",
                    paths::shown(&from),
                    paths::shown(exercise.shared_dir())
                ));
                notes.extend(saved);
            }
            Err(error) => notes.push(format!("{error:#}")),
        }
    }
    notes
}

/// Moves an exercise's files and progress to its current name. Snapshots stay where they are,
/// because they are looked up under every name. Returns notes about the files that were saved.
pub(super) fn rename(
    workspace: &Workspace,
    from: &str,
    exercise: &Exercise,
    store: &mut Store,
) -> anyhow::Result<Vec<String>> {
    log::info!("renaming {from} to {}", exercise.shared_dir());
    let old_name = files::exercise_name(from);
    let new_name = &exercise.name;

    let old_solution_dir = from.replacen("exercises", "solutions", 1);
    let moves = [
        (
            workspace.root().join(from),
            workspace.root().join(exercise.shared_dir()),
        ),
        (
            workspace.root().join(&old_solution_dir),
            workspace.root().join(exercise.solution_root()),
        ),
        (
            files::checksum_path(workspace, &old_solution_dir),
            files::checksum_path(workspace, &exercise.solution_root()),
        ),
        // Move the base copies last, so that an interrupted rename is detected and retried.
        (
            workspace.base_dir(from),
            workspace.base_dir(&exercise.shared_dir()),
        ),
    ];

    for (old_dir, new_dir) in moves {
        fs_util::create_parent(&new_dir)?;
        move_to(&old_dir, &new_dir)?;
        for version in exercise.separate_versions() {
            let dir = new_dir.join(version.subdirectory().unwrap_or_default());
            for [old_file, new_file] in files::renamed_files(version.runner(), old_name, new_name) {
                move_to(&dir.join(old_file), &dir.join(new_file))?;
            }
        }
    }

    let notes = rename_in_packages(workspace, from, exercise)?;
    if old_name != new_name {
        store.rename(&Names::from([(old_name.to_string(), new_name.clone())]))?;
    }
    Ok(notes)
}

/// Updates the paths in the generated manifests, because cargo rejects a package with a missing
/// file.
fn rename_in_packages(
    workspace: &Workspace,
    from: &str,
    exercise: &Exercise,
) -> anyhow::Result<Vec<String>> {
    let old_name = files::exercise_name(from);
    // Manifests differ in how they refer to the `exercises` directory.
    let without_root = |path: &str| path.trim_start_matches("exercises").to_string();
    let replacements = [
        (
            without_root(&format!("{from}/{old_name}.rs\"")),
            without_root(&format!("{}/{}.rs\"", exercise.shared_dir(), exercise.name)),
        ),
        (
            without_root(from) + "/",
            without_root(&exercise.shared_dir()) + "/",
        ),
        (
            format!("name = \"{old_name}\"\n"),
            format!("name = \"{}\"\n", exercise.name),
        ),
    ];

    let mut notes = Vec::new();
    for path in setup::manifests(workspace) {
        let Some(text) = Contents::of(&path).text() else {
            continue;
        };

        let mut new_text = text.clone();
        for (old, new) in &replacements {
            new_text = new_text.replace(old, new);
        }
        if new_text != text {
            notes.extend(setup::write_manifest(workspace, &path, new_text)?);
        }
    }
    Ok(notes)
}

/// Migrates progress recorded under an exercise's former name to its current name.
pub fn rename_in_progress(course: &Course, store: &mut Store) {
    let progress = store.progress();
    let has_progress = |name: &String| {
        progress.current.as_ref() == Some(name)
            || progress.is_done(name)
            || progress.is_skipped(name)
            || progress.hints_shown(name) > 0
            || progress.has_passed_parts(name)
            || progress.languages.switched(name).is_some()
    };

    let mut renames = current_names(course);
    renames.retain(|former, _| has_progress(former));
    if !renames.is_empty() {
        log::info!("migrating the progress of renamed exercises: {renames:?}");
        // If this fails, the progress stays under the old name, and the next command tries again.
        store
            .rename(&renames)
            .log_error("renaming exercises in the progress");
    }
}
