//! Lists each version of an exercise's earlier code once, and says whose it is.

use std::cmp::Reverse;
use std::collections::HashSet;

use backlings_base::logging::LogError;
use backlings_base::text::count;
use backlings_course::{ContentHash, Exercise, File};
use backlings_progress::{Results, Snapshot, StateError, Store};

use super::earlier_code::{EarlierCode, Origin, earlier_code, load_snapshot};
use super::owner::Owner;
use crate::WorkingCopy;
use crate::files;
use crate::projects::{self, TicketRepository};

/// A row of `restore --list`.
#[derive(Debug)]
pub struct ListedCode {
    /// The number that `restore --version` accepts. The copies that aren't listed keep theirs.
    pub number: usize,
    pub snapshot: Snapshot,
    pub owner: Owner,
    /// Says why the code was kept, and how far it had got.
    pub description: String,
    /// Whether it is a project's code from the work on another stage.
    pub is_of_other_stage: bool,
}

/// Returns one row for each version in [`earlier_code`]. Of identical copies, it lists the one that restores
/// the most passes. A stage's own code comes before that of the project's other stages.
///
/// # Errors
/// Fails if the snapshots or the history are unreadable.
pub fn list_code(copy: WorkingCopy<'_>, store: &Store) -> Result<Vec<ListedCode>, StateError> {
    let mut numbered = Vec::from_iter((1..).zip(earlier_code(copy, store)?));
    numbered.sort_by_key(|(_, code)| Reverse(achievement(code)));

    let ticket = TicketRepository::new(copy.workspace, copy.course, copy.exercise);

    let mut seen = HashSet::new();
    let mut rows = Vec::new();
    for (number, code) in numbered {
        let snapshot = &code.snapshot;
        let files = load_version(copy, snapshot, store).log_error("reading a snapshot");

        // The same files can come with different Git repositories.
        let has_repository = ticket.iter().any(|it| it.was_kept_with(&snapshot.path));
        let is_repeated = files.as_ref().is_some_and(|it| !seen.insert(hash(it)));
        if is_repeated && !has_repository {
            continue;
        }

        rows.push(ListedCode {
            number,
            owner: code.owner,
            description: describe_code(copy.exercise, &code),
            is_of_other_stage: is_of_other_stage(copy, &code),
            snapshot: code.snapshot,
        });
    }

    rows.sort_by_key(|row| (row.is_of_other_stage, row.number));
    Ok(rows)
}

fn is_of_other_stage(copy: WorkingCopy<'_>, code: &EarlierCode) -> bool {
    let stage = copy.exercise;
    let folder = code.snapshot.path.parent();
    let is_projects_copy = folder.is_some_and(|folder| folder.ends_with(copy.code_folder()));

    match &code.origin {
        _ if !stage.is_stage() => false,
        Origin::Tested(tested) => tested.exercise != stage.name,
        Origin::Saved(results) => is_projects_copy && !was_at_stage(copy, results),
        Origin::EarlierRelease => is_projects_copy,
    }
}

/// Returns whether a project with these results had come to the stage, and hadn't got past a later one.
fn was_at_stage(copy: WorkingCopy<'_>, results: &Results) -> bool {
    let course = copy.course;
    let stage = copy.exercise;
    let is_past =
        |it: &Exercise| results.done.contains_key(&it.name) || results.bypassed.contains(&it.name);

    let has_come_to_it =
        course.previous_stage(stage).is_none_or(is_past) || results.passed_parts_of(stage) > 0;
    let has_gone_on = course.later_stages(stage).into_iter().any(is_past);
    has_come_to_it && !has_gone_on && !results.bypassed.contains(&stage.name)
}

/// Ranks a copy by the passes that restoring it brings back, and then by its passed parts.
fn achievement(code: &EarlierCode) -> (usize, usize) {
    match &code.origin {
        Origin::Saved(results) => (results.done.len(), results.parts.values().sum()),
        Origin::Tested(_) | Origin::EarlierRelease => (0, 0),
    }
}

/// Loads the files that identify a version. An exercise's unedited files are only in some of its
/// snapshots, so they are left out.
fn load_version(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    store: &Store,
) -> Result<Vec<File>, StateError> {
    if copy.exercise.edits_project() {
        return Ok(projects::load_tree(snapshot, store)?.files);
    }

    let stub = files::base_files(copy);
    let mut files = load_snapshot(copy.exercise, snapshot, store)?;
    files.retain(|file| !stub.contains(file));
    Ok(files)
}

fn hash(files: &[File]) -> String {
    ContentHash::of(files.iter().map(|it| (&*it.name, &it.bytes[..]))).to_string()
}

/// Says what earlier code was, such as "part 2 passed" or "7 of 9 tests".
fn describe_code(exercise: &Exercise, code: &EarlierCode) -> String {
    let why = match code.snapshot.why.as_str() {
        why @ ("reset" | "restore" | "review" | "update" | "undo" | "redo") => {
            format!("before {why}")
        }
        "reference" => "before taking the reference".into(),
        "patch" => "before applying the patch".into(),
        "copy" => "before copying from the clone".into(),
        why => why.into(),
    };
    match &code.origin {
        Origin::Tested(tested) => {
            let outcome = match tested.total_tests {
                0 => "no tests ran".into(),
                total => format!("{} of {}", tested.passed_tests, count(total, "test")),
            };
            if tested.exercise == exercise.name {
                outcome
            } else {
                format!("{outcome} in {}", tested.exercise)
            }
        }
        Origin::Saved(results) if !why.ends_with("passed") => {
            match describe_results(exercise, results) {
                Some(result) => format!("{why} ({result})"),
                None => why,
            }
        }
        // The snapshot has the number that its part had at the time.
        Origin::Saved(results) if why.starts_with("part ") && !exercise.former_parts.is_empty() => {
            describe_parts(exercise, results).unwrap_or(why)
        }
        Origin::Saved(_) | Origin::EarlierRelease => why,
    }
}

fn describe_parts(exercise: &Exercise, results: &Results) -> Option<String> {
    let number = results.passed_parts_of(exercise);
    (number > 0).then(|| format!("part {number} passed"))
}

/// Says how far code with these results had got.
fn describe_results(exercise: &Exercise, results: &Results) -> Option<String> {
    let parts = describe_parts(exercise, results);

    let stages = results.done.len();
    if stages == 0 {
        return parts;
    }
    if !exercise.is_stage() {
        return Some("passed".into());
    }

    let stages = count(stages, "stage");
    match parts {
        Some(parts) => Some(format!("{stages} and {parts}")),
        None => Some(format!("{stages} passed")),
    }
}
