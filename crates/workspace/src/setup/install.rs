//! Installs the versions of exercises that the workspace's [`files::Layout`] calls for, and those that the
//! learner asks for. A project is installed with any one of its stages.
//!
//! Existing files are never changed, and a version is never removed.

use std::path::Path;
use std::{fs, io};

use anyhow::Context as _;
use backlings_base::fs_util::{create_parent, write};
use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::{Course, Exercise, File, Runner};
use backlings_progress::{Progress, Store};

use super::assistants;
use super::cargo::{CargoPackages, OldPackages};
use super::config_files::update_config_files;
use super::go_module::install_go_module;
use super::python_kit::install_python_kit;
use super::readmes::install_topic_readmes;
use crate::files::{self, Contents};
use crate::projects::{self, Starter, StartsDir};
use crate::{Context, WorkingCopy, Workspace, answers};

/// Installs the versions that are selected in `course` and that the workspace has never had. An
/// exercise that is new or has been renamed is left to `update`.
///
/// # Errors
/// Fails if a course file is unreadable or the workspace isn't writable.
pub(crate) fn install_selected_versions(
    workspace: &Workspace,
    course: &Course,
) -> anyhow::Result<()> {
    install(
        workspace,
        course,
        &files::missing_versions(workspace, course),
    )
}

/// Adds the learner's new languages to the workspace, with their exercises and settings.
pub(crate) fn add_languages(
    workspace: &Workspace,
    course: &Course,
    progress: &Progress,
) -> anyhow::Result<()> {
    let old_layout = files::layout(workspace);
    let layout = old_layout.clone().with(&progress.languages);
    if layout == old_layout || files::is_newer_than(workspace, course) {
        return Ok(());
    }
    let _lock = lock(workspace);
    let _writing = files::Writing::begin(workspace);
    files::save_layout(workspace, &layout)?;

    log::info!("installing the exercises in the learner's new languages");
    let renamed = files::renamed(workspace, course);
    for version in &files::versions(workspace, course) {
        // A renamed exercise is already there under its old name.
        let is_renamed = renamed.iter().any(|(_, it)| it.name == version.name);
        if !is_renamed && !files::is_installed(workspace, &layout, version) {
            add_files(
                workspace,
                version,
                files::course_files(workspace, course, version)?,
            )?;
        }
    }
    configure(workspace, course)
}

/// Installs a version that the learner has asked for, if the workspace has never had it. Files that
/// they have deleted stay deleted.
///
/// # Errors
/// Fails if a course file is unreadable or the workspace isn't writable.
pub fn install_version(
    workspace: &Workspace,
    course: &Course,
    version: &Exercise,
) -> anyhow::Result<()> {
    if files::can_install(workspace, course, version) {
        install(workspace, course, &[version])?;
    }
    Ok(())
}

pub(crate) fn install(
    workspace: &Workspace,
    course: &Course,
    versions: &[&Exercise],
) -> anyhow::Result<()> {
    if versions.is_empty() {
        return Ok(());
    }

    let _lock = lock(workspace);
    let _writing = files::Writing::begin(workspace);
    for version in versions {
        log::info!("installing {}", version.dir());
        if projects::is_left_out(workspace, course, version) {
            let (store, _) = Store::open(&workspace.state())?;
            let language = store.progress().languages.project();
            add_project(
                workspace,
                &Starter::load(workspace, course, version, language)?,
            )?;
        }

        let files = files::starting_files(WorkingCopy::new(workspace, course, version))?.files;
        add_files(workspace, version, files)?;
    }

    if files::is_newer_than(workspace, course) {
        return Ok(());
    }

    files::configure_for(workspace, versions)?;
    configure(workspace, course)
}

/// Waits for any other installation, because watch mode follows a new roadmap while the command that
/// chose it is still running. A file system without locks does without.
fn lock(workspace: &Workspace) -> Option<fs::File> {
    let path = workspace.state().join("cache/installing.lock");
    let file = create_parent(&path).and_then(|()| fs::File::create(&path));
    let locked = file.and_then(|file| file.lock().map(|()| file));
    locked.log_error("locking the workspace for an installation")
}

/// Moves a new directory into place all at once, so that it is never incomplete, and so that watch mode
/// doesn't mistake its files for the learner's saves.
fn add_directory(staging_dir: &Path, dir: &Path, files: &[File]) -> io::Result<()> {
    if staging_dir.exists() {
        fs::remove_dir_all(staging_dir)?;
    }

    let write_file = |file: &File| write(&staging_dir.join(&file.name), &file.bytes);
    let result = (files.iter().try_for_each(write_file))
        .and_then(|()| create_parent(dir))
        .and_then(|()| fs::rename(staging_dir, dir));
    if result.is_err() {
        fs::remove_dir_all(staging_dir).log_error("removing an incomplete directory");
    }
    result
}

fn add_files(workspace: &Workspace, version: &Exercise, files: Vec<File>) -> anyhow::Result<()> {
    let dir = workspace.dir(version);
    if dir.symlink_metadata().is_err() {
        let with_seed = |file| files::with_new_seed(workspace, version, file);
        let seeded_files = Vec::from_iter(files.iter().map(with_seed));
        // If this fails, the files are written one by one.
        let staging_dir = workspace.state().join("cache/installing");
        add_directory(&staging_dir, &dir, &seeded_files)
            .log_error("adding an exercise's directory");
    }

    for file in files {
        let path = dir.join(&file.name);
        let failed = || format!("cannot install {}", version.name);
        if matches!(Contents::of(&path), Contents::Missing) && !path.is_symlink() {
            files::install_file(workspace, version, &file).with_context(failed)?;
        } else if !files::has_base_copy(workspace, version, &file.name) {
            files::save_base_copy(workspace, version, &file).with_context(failed)?;
        }
    }
    Ok(())
}

/// Creates a project's directory, which must not exist.
pub(crate) fn add_project(workspace: &Workspace, starter: &Starter) -> anyhow::Result<()> {
    let stage = &starter.stage;
    let failed = || format!("cannot install {}", paths::shown(stage.code_dir()));

    let starts = StartsDir::of(workspace);
    if starter.needs_start && !starts.has_begun(stage) {
        starts
            .begin(stage, &starter.files.clone().into())
            .with_context(failed)?;
    }

    let mut files = assistants::project_files(workspace);
    // The starter's own files come last, so that they win.
    files.extend_from_slice(&starter.files);

    // The cache may be on another file system, so the project is prepared next to its place.
    let dir = workspace.project_dir(stage);
    add_directory(&dir.with_file_name(".installing"), &dir, &files).with_context(failed)
}

/// Adapts the settings and the shared files to the versions that have just been installed.
fn configure(workspace: &Workspace, course: &Course) -> anyhow::Result<()> {
    update_config_files(workspace)?;
    install_topic_readmes(workspace, course)?;
    install_shared_files(workspace, course, OldPackages::Keep).map(drop)
}

/// Writes what the installed versions need in order to run without backlings. Returns notes
/// about the files that were saved.
pub(crate) fn install_shared_files(
    workspace: &Workspace,
    course: &Course,
    old_packages: OldPackages,
) -> anyhow::Result<Vec<String>> {
    let layout = files::layout(workspace);
    let mut notes = Vec::new();

    for runner in Runner::ALL {
        if !layout.is_configured_for(runner.language()) {
            continue;
        }
        match runner {
            Runner::Rust => {
                let packages = CargoPackages::new(workspace, course);
                packages.install_kit()?;
                notes.extend(packages.write_packages(old_packages)?);
            }
            Runner::Python => notes.extend(install_python_kit(workspace, course)?),
            Runner::Go => notes.extend(install_go_module(workspace, course)?),
        }
    }
    Ok(notes)
}

/// Like [`Context::exercise`], but also installs the exercise if the workspace lacks it.
pub fn installed_exercise<'c>(
    context: &'c Context,
    name: Option<&str>,
) -> anyhow::Result<&'c Exercise> {
    let exercise = context.exercise(name)?;
    install_version(&context.workspace, &context.course, exercise)?;
    Ok(exercise)
}

/// Like [`crate::answers::working_version`], but also installs the version if the workspace lacks it.
pub fn open_version(context: &Context, exercise: &Exercise) -> anyhow::Result<Exercise> {
    let version = answers::working_version(context, exercise);
    install_version(&context.workspace, &context.course, &version)?;
    Ok(version)
}
