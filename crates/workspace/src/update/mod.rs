//! Updates a workspace to a newer course without losing the learner's work.
//!
//! New code is never merged into code that the learner has edited, so an exercise's tests must stay
//! compatible with its released function signatures. An older course never overwrites the files of a
//! newer one.

mod relocate_course;
mod renames;

use std::{fmt, fs};

use backlings_base::fs_util::replace;
use backlings_base::paths;
use backlings_course::merge::{Merged, encode_like, merge_exercise};
use backlings_course::{Course, Exercise, File, Language};
use backlings_judge::formatting::is_equivalent;
use backlings_progress::{Entry, Event, Store};
use jiff::Timestamp;

use crate::files::{self, Contents};
use crate::projects::{self, Starter};
use crate::setup::{self, ConfigChange, OldPackages};
use crate::{BASE_COPIES, Context, STATE, Workspace, answers, planning};
use renames::rename;

pub use relocate_course::{belongs_to, find_course};
pub use renames::{follow_renames, rename_in_progress};

/// The changes that an update will make.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// The changes, in the order in which they are applied.
    pub changes: Vec<Change>,
    /// The projects that the changes add.
    starters: Vec<Starter>,
}

/// One step of an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Adds a new or missing file.
    Add(Target),
    /// Replaces a file that the learner hasn't edited, apart from its formatting. A reformatted
    /// file is saved in a snapshot first.
    Replace(Target),
    /// Replaces a test or provided file that the learner has edited, after saving a snapshot.
    ReplaceEdited(Target),
    /// Merges a file that both sides changed. It gets the new wording and keeps the learner's code.
    Merge(Target),
    /// Like [`Self::Merge`], but the new stub also has code changes, which are not applied.
    MergeText(Target),
    /// Writes the new file next to the learner's, because both sides changed it and it can't be
    /// merged.
    WriteAlongside(Target),
    /// Moves an exercise whose name or topic has changed.
    Rename {
        /// The old directory, relative to the workspace root.
        from: String,
        /// The new directory.
        to: String,
    },
    /// Stops tracking an exercise that was removed from the course. Its files are left in place.
    Retire {
        /// The exercise's directory.
        dir: String,
    },
}

/// A file to write during an update, and its new contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The exercise's name, or an empty string for configuration files and starters.
    exercise: String,
    language: Language,
    /// The path relative to the workspace root.
    path: String,
    bytes: Vec<u8>,
}

impl Target {
    /// Returns a target that belongs to no exercise.
    fn outside_exercises(path: String, bytes: &[u8]) -> Self {
        Self {
            exercise: String::new(),
            language: Language::default(),
            path,
            bytes: bytes.to_vec(),
        }
    }
}

impl Change {
    fn target(&self) -> Option<&Target> {
        match self {
            Self::Add(target)
            | Self::Replace(target)
            | Self::ReplaceEdited(target)
            | Self::Merge(target)
            | Self::MergeText(target)
            | Self::WriteAlongside(target) => Some(target),
            Self::Rename { .. } | Self::Retire { .. } => None,
        }
    }

    /// Returns the file that this change writes, with its name relative to `dir`.
    fn file(&self, dir: &str) -> Option<File> {
        let target = self.target()?;
        let name = target.path.strip_prefix(dir)?.trim_start_matches('/');
        let is_alongside = matches!(self, Self::WriteAlongside(_));
        Some(File {
            name: format!("{name}{}", if is_alongside { ".new" } else { "" }),
            bytes: target.bytes.clone(),
        })
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Add(target) => write!(f, "add       {}", paths::shown(&target.path)),
            Self::Replace(target) => write!(f, "replace   {}", paths::shown(&target.path)),
            Self::ReplaceEdited(target) => {
                let path = paths::shown(&target.path);
                write!(f, "replace   {path} (your changes are saved in a snapshot)")
            }
            Self::Merge(target) => {
                let path = paths::shown(&target.path);
                write!(f, "merge     {path} (keeps your changes)")
            }
            Self::MergeText(target) => {
                let path = paths::shown(&target.path);
                let stub = paths::shown(format!("{STATE}/{BASE_COPIES}/{}", target.path));
                write!(
                    f,
                    "keep      {path} (compare your code with the new starting code in {stub})"
                )
            }
            Self::WriteAlongside(target) => {
                let path = paths::shown(format!("{}.new", target.path));
                write!(f, "add       {path} (your file is unchanged)")
            }
            Self::Rename { from, to } => {
                write!(
                    f,
                    "rename    {} to {}",
                    paths::shown(from),
                    paths::shown(to)
                )
            }
            Self::Retire { dir } => {
                let dir = paths::shown(dir);
                write!(
                    f,
                    "retire    {dir} (removed from the course; your files are kept)"
                )
            }
        }
    }
}

/// Plans an update to `course` without changing anything.
///
/// # Errors
/// Fails if the course is unreadable or older than the installed one.
pub fn plan(context: &Context) -> anyhow::Result<Plan> {
    let workspace = &context.workspace;
    let course = &context.course;
    files::reject_downgrade(workspace, course)?;

    let mut plan = Plan::default();
    for (path, text) in setup::config_files(workspace) {
        plan.changes
            .extend(config_change(workspace, path, text.as_bytes()));
    }
    plan.changes.extend(plan_exercises(context)?);

    for starter in missing_starters(context)? {
        for (path, bytes) in starter.paths() {
            plan.changes
                .push(Change::Add(Target::outside_exercises(path, bytes)));
        }
        plan.starters.push(starter);
    }

    for dir in retired(workspace, course) {
        plan.changes.push(Change::Retire { dir });
    }

    for change in &plan.changes {
        log::info!("update plans to {change}");
    }
    Ok(plan)
}

/// Plans the changes to every exercise. A rename comes before the changes to that exercise's files.
fn plan_exercises(context: &Context) -> anyhow::Result<Vec<Change>> {
    let workspace = &context.workspace;
    let course = &context.course;
    let renamed = files::renamed(workspace, course);
    let required = required_versions(context)?;

    let mut changes = Vec::new();
    for exercise in course.exercises() {
        let mut installed_in = exercise.shared_dir();
        if let Some((from, _)) = renamed.iter().find(|(_, it)| it.name == exercise.name) {
            installed_in.clone_from(from);
            changes.push(Change::Rename {
                from: from.clone(),
                to: exercise.shared_dir(),
            });
        }

        let mut versions = files::versions_in(workspace, exercise, &installed_in);
        if versions.is_empty() && required.iter().any(|it| it.name == exercise.name) {
            versions.push(exercise.clone());
        }

        for version in &versions {
            for file in files::course_files(workspace, course, version)? {
                let name = file.name.clone();
                match plan_file(workspace, version, &installed_in, file) {
                    Some(change) => changes.push(change),
                    None => log::debug!("update keeps {}/{name}", version.dir()),
                }
            }
        }
    }
    Ok(changes)
}

/// Returns the starters of the projects that are missing, and that have a stage after the update.
fn missing_starters(context: &Context) -> anyhow::Result<Vec<Starter>> {
    let workspace = &context.workspace;
    let course = &context.course;
    let language = context.store.progress().languages.project();

    let versions = files::versions(workspace, course);
    let mut stages = required_versions(context)?;
    stages.extend(&versions);
    stages.retain(|it| it.is_stage());

    let mut starters = Vec::new();
    for first in projects::first_stages(course) {
        let is_needed = stages.iter().any(|it| it.project() == first.project());
        if is_needed && workspace.project_dir(first).symlink_metadata().is_err() {
            starters.push(Starter::load(workspace, course, first, language)?);
        }
    }
    Ok(starters)
}

fn required_versions(context: &Context) -> anyhow::Result<Vec<&Exercise>> {
    Ok(files::required_versions(
        &context.workspace,
        &context.course,
        context.store.progress(),
        &context.activity()?,
    ))
}

/// Applies an update plan, and adds to `notes` where the learner's files were saved.
///
/// # Errors
/// Fails if a file can't be written. Earlier changes remain, and running the update again
/// resumes it.
pub fn apply(context: &mut Context, plan: &Plan, notes: &mut Vec<String>) -> anyhow::Result<()> {
    for starter in &plan.starters {
        setup::add_project(&context.workspace, starter)?;
    }

    for changes in plan.changes.chunk_by(is_same_version) {
        apply_changes(context, changes, notes)?;
    }

    let workspace = &context.workspace;
    let course = &context.course;
    let _writing = files::Writing::begin(workspace);
    for (path, text) in setup::config_files(workspace) {
        replace(&workspace.base_dir(path), text)?;
    }
    // Refresh all base copies, including those of files that needed no change.
    let versions = files::versions(workspace, course);
    for exercise in versions.iter().chain(required_versions(context)?) {
        for file in files::course_files(workspace, course, exercise)? {
            files::save_base_copy(workspace, exercise, &file)?;
        }
    }

    notes.extend(setup::install_topic_readmes(workspace, course)?);
    notes.extend(setup::install_shared_files(
        workspace,
        course,
        OldPackages::Remove,
    )?);
    setup::add_readme(workspace)?;
    notes.extend(planning::write_index(workspace, course, &context.store)?);
    files::record_installed(workspace, course)
}

/// Returns whether both changes write to the same version of an exercise, or both to none.
fn is_same_version(one: &Change, other: &Change) -> bool {
    let (Some(one), Some(other)) = (one.target(), other.target()) else {
        return false;
    };
    one.exercise == other.exercise && one.language == other.language
}

fn config_change(workspace: &Workspace, path: &str, new: &[u8]) -> Option<Change> {
    let target = |bytes: &[u8]| Target::outside_exercises(path.into(), bytes);
    Some(match setup::plan_config_file(workspace, path, new)? {
        ConfigChange::Add(bytes) => Change::Add(target(&bytes)),
        ConfigChange::Replace(bytes) => Change::Replace(target(&bytes)),
        ConfigChange::Merge(bytes) => Change::Merge(target(&bytes)),
    })
}

/// Decides what to do with one of an exercise's files, or returns `None` if it stays as it is.
/// `installed_in` is the directory that contains all of the exercise's versions before the update.
fn plan_file(
    workspace: &Workspace,
    exercise: &Exercise,
    installed_in: &str,
    new: File,
) -> Option<Change> {
    let old_name = files::rename_file(
        &new.name,
        &exercise.name,
        files::exercise_name(installed_in),
    );
    let old_dir = &exercise
        .dir()
        .replacen(&exercise.shared_dir(), installed_in, 1);
    let current = Contents::of(&workspace.root().join(old_dir).join(&old_name));
    let base = fs::read(files::base_path(workspace, exercise, old_dir, &old_name)).ok();

    let path = format!("{}/{}", exercise.dir(), new.name);
    let target = |bytes: Vec<u8>| Target {
        exercise: exercise.name.clone(),
        language: exercise.language(),
        path: path.clone(),
        bytes,
    };
    let is_editable = exercise.files.contains(&new.name);
    let has_course_changed = base.as_ref() != Some(&new.bytes);

    // A new seed would change the cause that the learner is looking for.
    if exercise.is_seed(&new.name) && !matches!(current, Contents::Missing) {
        return None;
    }

    let current = match current {
        Contents::Missing => {
            let seeded = files::with_new_seed(workspace, exercise, &new);
            return Some(Change::Add(target(seeded.bytes)));
        }
        Contents::Bytes(current) => current,
        Contents::Opaque if is_editable => {
            return has_course_changed.then(|| Change::WriteAlongside(target(new.bytes)));
        }
        Contents::Opaque => return Some(Change::ReplaceEdited(target(new.bytes))),
    };

    if base.as_ref() == Some(&current) {
        return has_course_changed.then(|| Change::Replace(target(new.bytes)));
    }
    if is_equivalent(&new.name, &current, &new.bytes) {
        return None;
    }
    // The learner has only reformatted the file.
    if let Some(base) = &base
        && is_equivalent(&new.name, base, &current)
    {
        return Some(Change::Replace(target(encode_like(&current, new.bytes))));
    }

    // From here on, the learner has edited the file.
    if !is_editable {
        return Some(Change::ReplaceEdited(target(new.bytes)));
    }

    if !has_course_changed {
        return None;
    }

    let merged = base.and_then(|base| merge_exercise(&new.name, &base, &current, &new.bytes));
    let Some(Merged {
        bytes,
        skipped_code,
    }) = merged
    else {
        return Some(Change::WriteAlongside(target(new.bytes)));
    };
    if skipped_code {
        Some(Change::MergeText(target(bytes)))
    } else if bytes == current {
        None
    } else {
        Some(Change::Merge(target(bytes)))
    }
}

fn retired(workspace: &Workspace, course: &Course) -> Vec<String> {
    let is_in_course = |dir: &String| {
        course.exercise(files::exercise_name(dir)).is_some()
            || course.broken_exercise(files::exercise_name(dir)).is_some()
    };
    files::installed_exercises(workspace)
        .into_iter()
        .filter(|dir| !is_in_course(dir))
        .collect()
}

/// Applies a rename, a retirement, or all changes to the files of one exercise or to the
/// configuration files.
fn apply_changes(
    context: &mut Context,
    changes: &[Change],
    notes: &mut Vec<String>,
) -> anyhow::Result<()> {
    let workspace = &context.workspace;
    let course = &context.course;
    let store = &mut context.store;

    if let [Change::Rename { from, to }] = changes {
        if let Some(exercise) = course.exercise(files::exercise_name(to)) {
            notes.extend(rename(workspace, from, exercise, store)?);
            let entry = Entry::event(Timestamp::now(), &exercise.name, Event::Update);
            store.record(&entry)?;
        }
    } else if let [Change::Retire { dir }] = changes {
        fs::remove_dir_all(workspace.base_dir(dir))?;
    } else if let Some(version) = changed_version(course, changes) {
        // Merging the course's new wording into an inactive answer isn't a new edit.
        let was_inactive = answers::has_inactive_answer(workspace, course, &version);
        update_exercise(workspace, &version, changes, store, notes)?;
        answers::mark_as_inactive(workspace, course, was_inactive.then_some(version))?;
    } else {
        for file in changes.iter().filter_map(|change| change.file("")) {
            notes.extend(setup::write_config_file(workspace, file)?);
        }
    }
    Ok(())
}

/// Returns the version whose files `changes` write, or `None` if they belong to no exercise.
fn changed_version(course: &Course, changes: &[Change]) -> Option<Exercise> {
    let target = changes.iter().find_map(Change::target)?;
    let exercise = course.exercise(&target.exercise)?;
    exercise.in_language(target.language)
}

/// Writes the changes to one version's files. Unless they are all routine, the history gets an entry.
fn update_exercise(
    workspace: &Workspace,
    exercise: &Exercise,
    changes: &[Change],
    store: &mut Store,
    notes: &mut Vec<String>,
) -> anyhow::Result<()> {
    let is_merge = |change: &Change| matches!(change, Change::Merge(_) | Change::MergeText(_));
    let is_routine = |change: &Change| matches!(change, Change::Add(_) | Change::Replace(_));
    let mut entry = Entry::event(Timestamp::now(), &exercise.name, Event::Update);
    let mut own_files = Vec::new();
    if changes.iter().any(is_merge) {
        // Save all of the learner's files together, so that restoring them also restores the
        // exercise's pass.
        own_files = files::edited_files(workspace, exercise, &[]);
        entry.hash = files::current_hash(workspace, exercise).into();
    }

    if !changes.iter().all(is_routine) {
        store.record(&entry)?;
    }

    let dir = exercise.dir();
    let files: Vec<File> = changes.iter().filter_map(|it| it.file(&dir)).collect();
    let saved =
        files::write_exercise_files(workspace, exercise, &files, &own_files, "update", store)?;
    notes.extend(saved.notes(workspace));
    Ok(())
}

/// Returns whether the course has exercise files that haven't been installed yet, regardless of
/// the learner's changes.
pub fn is_behind(workspace: &Workspace, course: &Course) -> bool {
    let is_installed = |exercise: &Exercise| {
        let files = files::course_files(workspace, course, exercise).unwrap_or_default();
        files.iter().all(|file| {
            files::base_copy(workspace, exercise, &file.name).as_ref() == Some(&file.bytes)
        })
    };
    !files::versions(workspace, course).iter().all(is_installed)
}
