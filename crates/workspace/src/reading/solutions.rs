//! Writes an exercise's solution to the `solutions` directory after a pass, and hides it again when the
//! learner starts over.

use anyhow::ensure;
use backlings_base::fs_util::{self, replace};
use backlings_course::{Afterword, Course, Exercise, File, Language};
use backlings_progress::{Progress, Store};
use jiff::Timestamp;

use crate::files::{self, Contents, Replaced, SNAPSHOTS};
use crate::projects::ProjectCode;
use crate::{WorkingCopy, Workspace};

const DIR: &str = "solutions";

/// Writes the solution and its explanation. Returns notes about the files that were saved.
pub(crate) fn write_solution(
    copy: WorkingCopy<'_>,
    progress: &Progress,
) -> anyhow::Result<Vec<String>> {
    let dir = copy.workspace.root().join(copy.exercise.solution_dir());
    if dir.exists() && files::is_newer_than(copy.workspace, copy.course) {
        return Ok(Vec::new());
    }

    let language = ProjectCode::edited_in(copy).map(|it| it.reference_language(progress));
    let files = solution_files(copy.course, copy.exercise, language)?;
    Ok(files::write_generated(copy.workspace, &files, "solution")?)
}

/// Returns the files with their paths in the workspace. `reference` is the language of a project's.
fn solution_files(
    course: &Course,
    exercise: &Exercise,
    reference: Option<Language>,
) -> anyhow::Result<Vec<File>> {
    let mut files = match reference {
        Some(_) if !exercise.has_solution() => Vec::new(),
        Some(language) => {
            let name = format!("{}.diff", language.name());
            vec![File::new(name, course.changes(exercise, language)?)]
        }
        None => course.solution(exercise)?,
    };
    files.retain(|file| !exercise.is_seed(&file.name));
    let afterword = Afterword::parse(&course.after(exercise));
    files.push(File::new(
        "after.md",
        afterword.with_answer_command(&exercise.name),
    ));

    let dir = exercise.solution_dir();
    for file in &mut files {
        file.name = format!("{dir}/{}", file.name);
    }
    Ok(files)
}

/// Returns the solution's files that are in the workspace just as backlings wrote them.
fn unedited_solution_files(copy: WorkingCopy<'_>) -> Vec<File> {
    let reference_languages = if copy.exercise.edits_project() {
        let languages = copy.course.project_languages(copy.exercise);
        languages.iter().copied().map(Some).collect()
    } else {
        vec![None]
    };
    // A project's reference may end before this stage in some languages.
    let originals = reference_languages.into_iter().flat_map(|language| {
        solution_files(copy.course, copy.exercise, language).unwrap_or_default()
    });

    let mut files = Vec::new();
    for File { name, bytes } in originals {
        let current = Contents::of(&copy.workspace.root().join(&name));
        if let Some(current_bytes) = current.bytes()
            && (current.is_same_text(&bytes)
                || files::is_as_generated(copy.workspace, &name, &current))
        {
            files.push(File::new(name, current_bytes));
        }
    }
    files
}

/// Removes the solutions, except for the files that the learner has edited or added.
pub(crate) fn hide_solutions(
    workspace: &Workspace,
    course: &Course,
    store: &mut Store,
) -> anyhow::Result<()> {
    let mut files = Vec::new();
    for exercise in course.exercises() {
        if !workspace.root().join(exercise.solution_root()).exists() {
            continue;
        }
        let languages = Vec::from_iter(exercise.versions().map(|it| it.language()));
        for variant in exercise.variants_in(&languages) {
            files.extend(unedited_solution_files(WorkingCopy::new(
                workspace, course, &variant,
            )));
        }
    }
    if files.is_empty() {
        return Ok(());
    }

    let entries = files::snapshot_entries(&files);
    let path = store.save_snapshot(SNAPSHOTS, &entries, "reset", Timestamp::now(), "")?;
    remove(workspace, &files, store.snapshot_name(&path), store)
}

/// Deletes files that have been saved in `snapshot`.
fn remove(
    workspace: &Workspace,
    files: &[File],
    snapshot: String,
    store: &mut Store,
) -> anyhow::Result<()> {
    store.log_replaced(&Replaced::Solutions { snapshot })?;

    for file in files {
        files::delete(workspace.root(), &file.name)?;
    }
    // Deleting the last file removes the directory too.
    Ok(fs_util::create_dir_all(&workspace.root().join(DIR))?)
}

/// Reverses [`hide_solutions`]. The files that a pass has written since stay as they are.
pub(crate) fn reveal_solutions(
    workspace: &Workspace,
    snapshot: &str,
    store: &mut Store,
) -> anyhow::Result<()> {
    let mut files = load_hidden(snapshot, store)?;
    files.retain(|file| {
        workspace
            .root()
            .join(&file.name)
            .symlink_metadata()
            .is_err()
    });

    store.log_replaced(&Replaced::RevealedSolutions {
        snapshot: snapshot.into(),
        files: files.iter().map(|file| file.name.clone()).collect(),
    })?;
    for file in files {
        replace(&workspace.root().join(file.name), file.bytes)?;
    }
    Ok(())
}

/// Reverses [`reveal_solutions`], except for the files that the learner has edited since.
pub(crate) fn hide_solutions_again(
    workspace: &Workspace,
    snapshot: &str,
    names: &[String],
    store: &mut Store,
) -> anyhow::Result<()> {
    let mut files = load_hidden(snapshot, store)?;
    files.retain(|File { name, bytes }| {
        names.contains(name) && Contents::of(&workspace.root().join(name)).is_same_text(bytes)
    });
    remove(workspace, &files, snapshot.into(), store)
}

fn load_hidden(snapshot: &str, store: &Store) -> anyhow::Result<Vec<File>> {
    let mut hidden = Vec::new();
    for (name, bytes) in store.load(&store.snapshot(snapshot)?)? {
        ensure!(
            files::is_plain_path(&name) && name.starts_with(&format!("{DIR}/")),
            "the history names a file outside of {DIR}: {name}"
        );
        hidden.push(File::new(name, bytes));
    }
    Ok(hidden)
}
