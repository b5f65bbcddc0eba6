//! Loads the course for a command, and locates a workspace's course if it has moved.

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::sync::Once;

use anyhow::{Context as _, ensure};
use backlings_base::logging::LogError;
use backlings_course::{BrokenExercise, Bundle, Course};
use backlings_progress::Store;
use backlings_ui::{output, prompt};
use backlings_workspace::setup::SourceClone;
use backlings_workspace::{Workspace, update};

use super::options::Global;
use crate::official;

/// Loads the course given by `--track`, or the official course, skipping broken exercises.
pub(crate) fn from_options(global: &Global) -> anyhow::Result<Course> {
    let mut course = open(global.track.as_deref())?;
    drop_broken(&mut course);
    Ok(course)
}

/// Removes exercises with missing files from the course and reports them.
pub(crate) fn drop_broken(course: &mut Course) {
    // This reads every file, and the test suite has already done that for the official course.
    if course.bundle().dir().is_some() {
        report_broken(course.drop_broken());
    }
}

/// Loads a workspace's course, unless `--track` overrides it. If the course has moved, its new
/// location is saved.
pub(crate) fn for_workspace(
    workspace: &Workspace,
    store: &mut Store,
    global: &Global,
) -> anyhow::Result<Course> {
    let old_dir = match store.progress().course.as_deref() {
        None | Some("official") => {
            let course = match &global.track {
                Some(dir) => open(Some(dir))?,
                None => open_official(workspace)?,
            };
            return Ok(SourceClone::without_edits(workspace, course)?);
        }
        Some(dir) => PathBuf::from(dir),
    };

    match Bundle::folder(&old_dir) {
        Ok(_) => open(Some(global.track.as_deref().unwrap_or(&old_dir))),
        Err(error) => open_moved(workspace, store, global, &old_dir, &error.to_string()),
    }
}

/// Finds and loads a course that is no longer in `old_dir`, as `error` says, and saves its location.
fn open_moved(
    workspace: &Workspace,
    store: &mut Store,
    global: &Global,
    old_dir: &Path,
    error: &str,
) -> anyhow::Result<Course> {
    log::info!("the course is no longer in {}", old_dir.display());
    let new_dir = match &global.track {
        Some(dir) => Some(dir.clone()),
        None => update::find_course(workspace, old_dir).or_else(|| prompt_location(old_dir)),
    };
    let dir = new_dir.with_context(|| {
        format!(
            "{error}. If the course has moved, run `backlings --track DIR list` once to save its \
             new location"
        )
    })?;

    let course = open(Some(&dir))?;
    let dir = std::path::absolute(dir)?.display().to_string();
    if update::belongs_to(workspace, &course) {
        // If the workspace is read-only, the next command looks for the course again.
        store
            .browse(|progress| progress.course = Some(dir.clone()))
            .log_error("saving the course's new location");
        output::note(format!("the course has moved to {dir}"));
    } else {
        ensure!(
            global.track.is_some(),
            "{dir} contains none of this workspace's exercises; run the command again and enter \
             the course that the workspace was created from"
        );
    }
    Ok(course)
}

fn prompt_location(old_dir: &Path) -> Option<PathBuf> {
    if !prompt::possible() {
        return None;
    }

    let question = format!(
        "The course is no longer in {}.\nNew location:",
        old_dir.display()
    );
    let answer = prompt::line(&question).log_error("asking for the course's location")?;
    let dir = answer.trim().trim_matches(['\'', '"']);
    if dir.is_empty() {
        return None;
    }

    match dir.strip_prefix("~/") {
        Some(rest) => Some(std::env::home_dir()?.join(rest)),
        None => Some(dir.into()),
    }
}

fn open(dir: Option<&Path>) -> anyhow::Result<Course> {
    let course = dir.map_or_else(official::course, Course::from_dir_lenient)?;
    report_broken(course.broken_exercises());
    report_unknown_steps(&course);
    Ok(course.with_advice_from(official::bundle()))
}

fn open_official(workspace: &Workspace) -> anyhow::Result<Course> {
    let cache_dir = workspace.cache_dir();
    let course = Course::from_bundle_cached(official::bundle(), &cache_dir)?;
    report_unknown_steps(&course);
    Ok(course.with_advice_from(official::bundle()))
}

fn report_broken(broken: &[BrokenExercise]) {
    report_faults(broken, "skipped", "broken exercises");
}

/// Warns only once, because setup and watch mode load the course again.
fn report_unknown_steps(course: &Course) {
    static REPORTED: Once = Once::new();
    REPORTED.call_once(|| report_faults(&course.unknown_steps(), "left out", "unknown steps"));
}

/// Prints the first few faults of one `kind`, and counts the others. `verb` says what became of them.
fn report_faults(faults: &[impl Display], verb: &str, kind: &str) {
    const MAX_SHOWN: usize = 3;

    faults.iter().take(MAX_SHOWN).for_each(output::note);
    if faults.len() > MAX_SHOWN {
        let more = faults.len() - MAX_SHOWN;
        output::note(format!(
            "{verb} {more} more; run `backlings dev check` in the course directory to list all {kind}"
        ));
    }
}
