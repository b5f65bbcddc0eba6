//! Finds and opens the workspace that a command works on.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::exit::UsageError;
use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::Course;
use backlings_judge::Invocation;
use backlings_judge::external::known_versions;
use backlings_migrate::Purpose;
use backlings_progress::Store;
use backlings_ui::{invocation, output};
use backlings_workspace::projects::{self, TicketRepository};
use backlings_workspace::setup::{self, CargoPackages};
use backlings_workspace::{Context, Workspace, answers, languages, planning, repair, sync, update};

use super::load_course;
use super::opened::{Opened, report_failed_installation};
use super::options::Global;

/// Opens the workspace given by `--workspace`, or the one containing the current directory.
pub(crate) fn context(global: &Global) -> anyhow::Result<Opened> {
    find_and_open(global, Purpose::Work).map(Opened::new)
}

/// Like [`context`], but leaves cargo's manifests as they are, and installs nothing when it is closed.
pub(crate) fn for_preview(global: &Global) -> anyhow::Result<Context> {
    find_and_open(global, Purpose::Preview)
}

fn find_and_open(global: &Global, purpose: Purpose) -> anyhow::Result<Context> {
    let cwd = current_dir()?;
    let workspace = find_workspace(global, &cwd).ok_or_else(|| {
        let place = match &global.workspace {
            Some(dir) => dir.display().to_string(),
            None => "the current directory".into(),
        };
        not_found(&place)
    })?;
    at(workspace, global, cwd, purpose)
}

/// Returns the error for a `place` that has no workspace.
pub(crate) fn not_found(place: &str) -> UsageError {
    UsageError(format!(
        "{place} is not in a workspace; change to your workspace, or create one with \
         `backlings init` and run this command again"
    ))
}

/// Returns whether the learner named a workspace or is in one.
pub(crate) fn is_workspace_chosen(global: &Global) -> anyhow::Result<bool> {
    let cwd = current_dir()?;
    Ok(global.workspace.is_some() || find_workspace(global, &cwd).is_some())
}

/// Like [`context`], for a command that prints a report on many exercises and then exits.
pub(crate) fn for_report(global: &Global) -> anyhow::Result<Opened> {
    let opened = context(global)?;
    backlings_judge::keep_inventory();
    Ok(opened)
}

/// Reopens a workspace to pick up changes made since it was opened.
pub(crate) fn again(workspace: &Workspace, global: &Global) -> anyhow::Result<Context> {
    let cwd = workspace.root().to_path_buf();
    at(workspace.clone(), global, cwd, Purpose::Work)
}

/// Loads the current workspace's course. Outside a workspace, loads the course given by
/// `--track` or the official one.
pub(crate) fn course(global: &Global) -> anyhow::Result<Course> {
    let cwd = std::env::current_dir().unwrap_or_default();
    if global.workspace.is_some() || find_workspace(global, &cwd).is_some() {
        Ok(context(global)?.into_inner().course)
    } else {
        load_course::from_options(global)
    }
}

/// Opens a workspace that has just been created from `course`, so it needs no repair or migration.
pub(crate) fn created(
    workspace: Workspace,
    course: Course,
    global: &Global,
) -> anyhow::Result<Opened> {
    let store = open_store(&workspace)?;
    Ok(Opened::new(Context {
        invocation: describe_invocation(&workspace, global),
        cwd: workspace.root().to_path_buf(),
        workspace,
        store,
        course,
    }))
}

/// Opens the given workspace, repairs damaged state and migrates what earlier releases wrote.
fn at(
    workspace: Workspace,
    global: &Global,
    cwd: PathBuf,
    purpose: Purpose,
) -> anyhow::Result<Context> {
    let mut store = open_store(&workspace)?;
    let course = load_course::for_workspace(&workspace, &mut store, global)?;

    let repair_notes = repair::repair_state(&workspace, &course, &store);
    repair_notes.iter().for_each(output::note);
    match answers::keep_answers_in_conflicts(&workspace, &course) {
        Ok(notes) => notes.iter().for_each(output::note),
        Err(error) => output::note(output::describe_error(&error)),
    }
    let recovery_notes = projects::recover_projects(&workspace, &course);
    recovery_notes.iter().for_each(output::note);
    // A failure is reported when the command is done.
    let synced = sync::sync_with_git(&workspace, &course, &mut store);
    synced.notes.iter().for_each(output::note);

    let mut context = Context {
        invocation: describe_invocation(&workspace, global),
        workspace,
        store,
        course,
        cwd,
    };

    update::rename_in_progress(&context.course, &mut context.store);
    if let Err(error) = languages::open_in_languages(&mut context) {
        let message = output::describe_error(&error);
        if context.workspace.is_read_only() {
            output::note(message);
        } else {
            report_failed_installation(&message);
        }
    }
    let migrated = backlings_migrate::migrate(&mut context, purpose);
    for error in &migrated.errors {
        output::note(output::describe_error(error));
    }
    migrated.notes.iter().for_each(output::note);
    projects::recover_bypassed_stages(&mut context);
    projects::repair_mixed_starts(&context)
        .iter()
        .for_each(output::note);

    if setup::has_start_script(&context.workspace) {
        let command = invocation::task_command(context.workspace.root());
        setup::record_start_command(&context.workspace, &command)
            .log_error("recording the command for the VS Code task");
    }
    if purpose == Purpose::Work {
        // A failure only affects cargo and the editor, and the next command tries again.
        CargoPackages::new(&context.workspace, &context.course)
            .follow_move()
            .log_error("updating cargo's files after a move");
    }
    Ok(context)
}

fn open_store(workspace: &Workspace) -> anyhow::Result<Store> {
    log::info!("workspace: {}", workspace.root().display());
    known_versions::keep_in(&workspace.cache_dir());

    // Even the first notices can name files.
    if let Ok(dir) = current_dir() {
        paths::set_workspace(workspace.root(), &dir);
    }

    let (store, notices) = Store::open(&workspace.state())?;
    notices.iter().for_each(output::note);
    Ok(store)
}

/// Describes what another command needs to open the same workspace from the current directory.
fn describe_invocation(workspace: &Workspace, global: &Global) -> Invocation {
    let dir = current_dir().ok();

    let mut options = Vec::new();
    if let Some(path) = &global.workspace {
        let is_found_anyway = dir
            .as_ref()
            .is_some_and(|dir| is_found_from(dir, workspace));
        if !is_found_anyway {
            options.push(format!("-C {}", invocation::quoted(path)));
        }
    }
    if let Some(path) = &global.track {
        options.push(format!("--track {}", invocation::quoted(path)));
    }

    Invocation {
        program: invocation::prefix(),
        options,
        dir,
    }
}

/// Returns whether a command that runs in `dir` finds `workspace` without `--workspace`.
fn is_found_from(dir: &Path, workspace: &Workspace) -> bool {
    find_workspace(&Global::default(), dir).is_some_and(|found| found.root() == workspace.root())
}

/// Like [`context`], but first moves the files of exercises that the course has renamed. Use
/// this for commands that modify exercise files.
pub(crate) fn for_editing(global: &Global) -> anyhow::Result<Opened> {
    let mut opened = context(global)?;
    let context = &mut *opened;
    let notes = update::follow_renames(&context.workspace, &context.course, &mut context.store);
    notes.iter().for_each(output::note);
    Ok(opened)
}

/// Adapts the interview plan to the learner's progress. If that fails, the old plan still
/// works.
pub(crate) fn adapt_plan(context: &mut Context) {
    if let Err(error) =
        planning::adapt_plan(&context.workspace, &context.course, &mut context.store)
    {
        let cause = output::describe_error(&error);
        output::note(format!("your interview plan could not be updated: {cause}"));
    }
}

/// The default name of the workspace directory.
pub(crate) const DEFAULT_WORKSPACE_DIR: &str = "my-backlings";

/// Finds the workspace containing `--workspace` or `cwd`, falling back to a `my-backlings`
/// subdirectory.
pub(crate) fn find_workspace(global: &Global, cwd: &Path) -> Option<Workspace> {
    let dir = global.workspace.as_deref().unwrap_or(cwd);
    if let Some(workspace) = Workspace::find(dir) {
        return Some(workspace);
    }

    let default_dir = dir.join(DEFAULT_WORKSPACE_DIR);
    if !Workspace::is_at(&default_dir) {
        return None;
    }
    Workspace::find(&default_dir)
}

/// Returns the working directory.
pub(crate) fn current_dir() -> anyhow::Result<PathBuf> {
    std::env::current_dir()
        .context("the current directory no longer exists; change to another directory")
}

/// Puts a ticket's code in its working directory, and says so. Does nothing for other exercises.
pub(crate) fn ticket(
    context: &Context,
    exercise: &backlings_course::Exercise,
) -> anyhow::Result<()> {
    if let Some(ticket) = TicketRepository::of(context, exercise)
        && let Some(note) = ticket.open()?
    {
        output::note(note);
    }
    Ok(())
}
