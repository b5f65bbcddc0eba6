//! Creates a new workspace.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::anyhow;
use backlings_base::clutter::is_new_or_empty;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::replace;
use backlings_base::paths::resolved;
use backlings_course::Course;
use backlings_course::project::PROJECTS;
use backlings_judge::editor_files::AGENTS;
use backlings_progress::{Activity, Languages, Progress, Store};

use super::assistants;
use super::cargo::{OldPackages, parent_workspace};
use super::config_files::config_files;
use super::go_module::GO_KIT;
use super::install::{add_project, install_shared_files};
use super::readmes::{README, add_readme, install_topic_readmes};
use crate::files::{self, Layout, PYTHON_KIT};
use crate::git::{create_repository_if_needed, record_repository_choice};
use crate::planning::{self, INDEX};
use crate::projects::{self, Starter};
use crate::{STATE, Workspace, answers};

/// How much of the course a new workspace has. Whatever it lacks is installed when it is opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// The exercises in the learner's languages.
    Languages,
    /// The exercises that the learner's roadmap and other choices require.
    Roadmap,
}

/// Options for [`init`].
#[derive(Clone, Debug)]
pub struct InitOptions {
    /// The roadmap to follow.
    pub roadmap: String,
    /// Whether to create a git repository, unless one already holds the directory's files.
    pub git: bool,
    /// The learner's languages, whose versions must be selected in the course.
    pub languages: Languages,
    /// The exercises to install.
    pub extent: Extent,
}

impl InitOptions {
    /// Returns the options for every exercise in the default language, without a git repository.
    pub fn for_roadmap(roadmap: &str) -> Self {
        Self {
            roadmap: roadmap.into(),
            git: false,
            languages: Languages::default(),
            extent: Extent::Languages,
        }
    }

    fn apply_to(&self, progress: &mut Progress) {
        progress.languages = self.languages.clone();
        progress.set_roadmap(&self.roadmap);
    }
}

/// The result of [`init`].
#[derive(Debug)]
pub struct Created {
    /// The new workspace.
    pub workspace: Workspace,
    /// Whether a git repository was created.
    pub git: bool,
    /// Why none was, if Git failed. The workspace works without it.
    pub git_error: Option<String>,
}

/// Checks that a workspace can be created in `dir`, and returns its absolute path. An unsuitable
/// directory is a usage error.
pub fn check_new_dir(dir: &Path) -> anyhow::Result<PathBuf> {
    let dir = std::path::absolute(dir).unwrap_or_else(|_| dir.into());
    let name = dir.display();
    if dir.to_str().is_none() {
        bail_usage!(
            "the path {name} is not valid UTF-8, which cargo requires: choose another directory"
        );
    }
    if Workspace::is_at(&dir) {
        bail_usage!("{name} is already a workspace: open it with `backlings -C {name}`");
    }

    let real_dir = resolved(&dir).next().unwrap_or_else(|| dir.clone());
    if let Some(outer) = Workspace::find(&real_dir) {
        let outer = outer.root().display();
        bail_usage!("{name} is inside the workspace {outer}: choose a directory outside it");
    }

    parent_workspace::check(&real_dir)?;
    match is_new_or_empty(&dir) {
        Ok(true) => Ok(dir),
        Ok(false) => bail_usage!(
            "{name} is not empty: choose another directory, or move its contents elsewhere"
        ),
        Err(_) if dir.is_dir() => anyhow::bail!(
            "cannot create the workspace in {name}: the directory is not readable; check its \
             permissions"
        ),
        Err(_) => bail_usage!("{name} is not a directory: choose another name"),
    }
}

/// Creates a workspace in a new or empty directory. Existing files are never overwritten.
pub fn init(dir: &Path, course: &Course, options: &InitOptions) -> anyhow::Result<Created> {
    // The authoring tools choose the directory themselves, so this isn't a usage error.
    let dir = check_new_dir(dir).map_err(|error| anyhow!("{error}"))?;
    let is_new_dir = !dir.exists();
    populate(&dir, course, options).map_err(|error| {
        // Clean up, because a partial workspace would later be mistaken for a complete one.
        // Files that others created in the meantime are left alone.
        clean_up(&dir);
        if is_new_dir {
            let _ = fs::remove_dir(&dir);
        }
        let dir = dir.display();
        anyhow!("cannot create the workspace in {dir}: {error:#}")
    })
}

/// Removes the files that [`populate`] creates in a previously empty directory.
fn clean_up(dir: &Path) {
    for name in [
        STATE,
        "exercises",
        "solutions",
        PROJECTS,
        PYTHON_KIT,
        GO_KIT,
        ".vscode",
    ] {
        let _ = fs::remove_dir_all(dir.join(name));
    }
    for name in [
        "Cargo.toml",
        ".gitignore",
        "Cargo.lock",
        ".gitattributes",
        AGENTS,
        README,
        INDEX,
    ] {
        let _ = fs::remove_file(dir.join(name));
    }
}

/// Writes all files of a new workspace.
fn populate(dir: &Path, course: &Course, options: &InitOptions) -> Result<Created, anyhow::Error> {
    let workspace = Workspace::at(dir);
    let languages = &options.languages;
    let layout = Layout::new(languages, options.extent == Extent::Roadmap);
    files::save_layout(&workspace, &layout)?;

    install_exercises(&workspace, course, options)?;
    install_topic_readmes(&workspace, course)?;
    fs::create_dir_all(dir.join("exercises"))?;
    fs::create_dir_all(dir.join("solutions"))?;

    install_configuration(&workspace)?;
    install_projects(&workspace, course, languages)?;
    add_readme(&workspace)?;
    install_shared_files(&workspace, course, OldPackages::Remove)?;
    // An empty record shows that the workspace needs no migration from 0.12.
    answers::mark_as_inactive(&workspace, course, [])?;
    files::record_installed(&workspace, course)?;

    // Write the progress last, once all other files are in place.
    let store = create_progress(&workspace, course, options)?;
    planning::write_index(&workspace, course, &store)?;

    let has_new_repository = if options.git {
        create_repository_if_needed(&workspace)
    } else {
        record_repository_choice(&workspace)?;
        Ok(false)
    };

    Ok(Created {
        workspace,
        git: matches!(has_new_repository, Ok(true)),
        git_error: has_new_repository.err().map(|error| format!("{error:#}")),
    })
}

fn install_exercises(
    workspace: &Workspace,
    course: &Course,
    options: &InitOptions,
) -> anyhow::Result<()> {
    let mut progress = Progress::default();
    options.apply_to(&mut progress);

    let versions = files::versions(workspace, course);
    let required = files::required_versions(workspace, course, &progress, &Activity::default());
    let versions = Vec::from_iter(versions.iter().chain(required));
    for version in &versions {
        for file in files::course_files(workspace, course, version)? {
            files::install_file(workspace, version, &file)?;
        }
    }
    files::configure_for(workspace, &versions)
}

/// Adds the projects whose stages have just been installed.
fn install_projects(
    workspace: &Workspace,
    course: &Course,
    languages: &Languages,
) -> anyhow::Result<()> {
    for stage in projects::first_stages(course) {
        if !projects::is_left_out(workspace, course, stage) {
            let starter = Starter::load(workspace, course, stage, languages.project())?;
            add_project(workspace, &starter)?;
        }
    }
    Ok(())
}

fn install_configuration(workspace: &Workspace) -> anyhow::Result<()> {
    for (path, text) in config_files(workspace) {
        replace(&workspace.root().join(path), text.as_bytes())?;
        replace(&workspace.base_root().join(path), text.as_bytes())?;
    }

    replace(&workspace.root().join(AGENTS), assistants::INSTRUCTIONS)?;
    Ok(())
}

fn create_progress(
    workspace: &Workspace,
    course: &Course,
    options: &InitOptions,
) -> anyhow::Result<Store> {
    let (mut store, _) = Store::open(&workspace.state())?;
    let source = match course.bundle().dir() {
        Some(dir) => dir.display().to_string(),
        None => "official".to_string(),
    };
    let revision = course.former_roadmaps()?.revision;

    store.update(|progress| {
        progress.roadmap_revision = (revision > 0).then_some(revision);
        progress.course = Some(source.clone());
        options.apply_to(progress);
        backlings_study::restart_sequence(course, progress);
    })?;
    Ok(store)
}
