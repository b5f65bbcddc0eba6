//! Finds an incident's current cause, and saves its evidence where the learner's own tools can read it.

use std::fs;
use std::time::SystemTime;

use anyhow::Context as _;
use backlings_base::fs_util::{self, replace};
use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::causes::SEED;
use backlings_course::{Course, Exercise, File};
use backlings_judge::Sources;
use backlings_ops::evidence::{Evidence, PAGE};

use crate::{Context, Workspace, files, setup};

fn evidence_dir(exercise: &Exercise) -> String {
    format!("evidence/{}", exercise.name)
}

/// Replaces the files in `evidence/NAME`, each atomically, and returns that relative path and
/// notes about the edited files that were saved. The directory is outside `exercises`, so it is
/// neither watched nor judged.
pub fn save_evidence(
    workspace: &Workspace,
    exercise: &Exercise,
    evidence: &Evidence,
    page: &str,
) -> anyhow::Result<(String, Vec<String>)> {
    let relative_dir = evidence_dir(exercise);
    let dir = workspace.root().join(&relative_dir);
    fs_util::create_dir_all(&dir).with_context(|| {
        format!(
            "cannot create {} (check the permissions, and that no file has that name)",
            dir.display()
        )
    })?;

    // The directory ignores itself, because the learner may have edited the root's .gitignore.
    let mut contents = vec![(".gitignore", b"*\n".as_slice()), (PAGE, page.as_bytes())];
    contents.extend(evidence.files());
    let files: Vec<File> = contents
        .into_iter()
        .map(|(name, bytes)| File::new(format!("{relative_dir}/{name}"), bytes))
        .collect();
    let notes = files::write_generated(workspace, &files, "inspect")?;

    // `last_inspected` relies on the page's modification time, even if the page is unchanged.
    let page_file = fs::File::options().write(true).open(dir.join(PAGE));
    page_file
        .and_then(|file| file.set_modified(SystemTime::now()))
        .log_error("updating the evidence's modification time");
    Ok((relative_dir, notes))
}

/// Returns the incident whose evidence was saved most recently.
pub fn last_inspected<'c>(workspace: &Workspace, course: &'c Course) -> Option<&'c Exercise> {
    let saved = course.exercises().iter().filter_map(|exercise| {
        let page = workspace.root().join(evidence_dir(exercise)).join(PAGE);
        let time = fs_util::modified(&page)?;
        course.can_inspect(exercise).then_some((time, exercise))
    });
    saved.max_by_key(|(time, _)| *time).map(|(_, it)| it)
}

/// Returns the exercise with the learner's own cause selected.
pub fn variant(workspace: &Workspace, exercise: &Exercise) -> anyhow::Result<Exercise> {
    let seed = files::read_seed(workspace, exercise).map(|bytes| File::new(SEED, bytes));
    exercise.variant_in(seed.as_slice()).ok_or_else(|| {
        anyhow::anyhow!(
            "{} is missing or doesn't contain a number; undo your change, or delete the \
             file and run `backlings update` to draw a new cause",
            paths::shown(format!("{}/{SEED}", exercise.dir()))
        )
    })
}

/// Returns the learner's files without installing the exercise. Those that it would gain come
/// from the course, with a new seed.
pub fn preview_sources(context: &Context, exercise: &Exercise) -> anyhow::Result<Sources> {
    let workspace = &context.workspace;
    if exercise.edits_project() || !files::can_install(workspace, &context.course, exercise) {
        return Ok(context.sources(exercise)?);
    }

    let mut files = context.course.stub(exercise)?;
    for file in &mut files {
        let own = std::fs::read(workspace.dir(exercise).join(&file.name));
        file.bytes = own.unwrap_or_else(|_| files::with_new_seed(workspace, exercise, file).bytes);
    }
    Ok(Sources::from_files(files))
}

/// Installs an exercise with the seed that [`preview_sources`] has drawn.
pub fn install_previewed(
    context: &Context,
    exercise: &Exercise,
    sources: &Sources,
) -> anyhow::Result<()> {
    let seed = sources.files.iter().find(|it| exercise.is_seed(&it.name));
    let path = context.workspace.dir(exercise).join(SEED);
    if let Some(seed) = seed
        && path.symlink_metadata().is_err()
    {
        replace(&path, &seed.bytes)?;
    }
    setup::install_version(&context.workspace, &context.course, exercise)
}
