//! Resolves Git's conflicts between an answer and untouched starting code. They arise when two
//! computers have installed the same exercise or project, because Git then has no common version.

use backlings_base::paths;
use backlings_base::text::first_few;
use backlings_course::{Course, Exercise, File};
use backlings_judge::formatting::is_equivalent;

use crate::files::{self, Contents};
use crate::git::{Conflicts, Side};
use crate::projects::{self, is_code};
use crate::{BASE_COPIES, STATE, Workspace};

/// The changes that keep the answers. Paths are relative to the workspace root.
#[derive(Default)]
struct Resolution {
    answers: Vec<File>,
    /// The starting code that Git has brought back to a project that no longer had it.
    deletions: Vec<String>,
}

/// Keeps the answer in each such conflict, and returns notes that say what to commit. Git's index stays
/// as it is.
///
/// # Errors
/// Fails if Git does, or if a file can't be written.
pub fn keep_answers_in_conflicts(
    workspace: &Workspace,
    course: &Course,
) -> anyhow::Result<Vec<String>> {
    let Some(conflicts) = Conflicts::find(workspace)? else {
        return Ok(Vec::new());
    };

    let mut resolution = Resolution::default();
    for path in &conflicts.paths {
        resolution
            .answers
            .extend(exercise_answer(workspace, course, &conflicts, path));
    }
    for stage in projects::first_stages(course) {
        resolve_project(workspace, course, &conflicts, stage, &mut resolution)?;
    }
    if resolution.answers.is_empty() {
        return Ok(Vec::new());
    }

    // The learner may have begun to resolve a conflict by hand, so such a file is saved first.
    let is_as_merged = |path: &str, current: &Contents| conflicts.is_as_merged(path, current);
    let mut notes = files::write_from_root(workspace, &resolution.answers, "merge", &is_as_merged)?;
    for path in &resolution.deletions {
        files::delete(workspace.root(), path)?;
    }

    let kept = Vec::from_iter(resolution.answers.iter().map(|it| paths::shown(&it.name)));
    let unresolved = conflicts.paths.len() - kept.len();
    let first_step = if unresolved == 0 {
        ""
    } else {
        "resolve the other conflicts, and "
    };
    notes.push(format!(
        "Git found a conflict between your answer and the starting code, so your answer was kept \
         in {}; to finish, {first_step}run `git add {}` and `{}`",
        first_few(&kept),
        workspace.display_path(workspace.root()),
        conflicts.next_command,
    ));
    Ok(notes)
}

/// Returns the edited side of an exercise's file, if the other side is untouched.
fn exercise_answer(
    workspace: &Workspace,
    course: &Course,
    conflicts: &Conflicts<'_>,
    path: &str,
) -> Option<File> {
    let exercise = workspace.exercise_containing(course, &workspace.root().join(path))?;
    let name = path.rsplit('/').next()?;

    edited_side(conflicts, path, |side, bytes| {
        // The two computers may have installed different releases, so each has its own base copy.
        let original = if exercise.is_seed(name) {
            files::first_seed(workspace, exercise).map(|seed| seed.bytes)
        } else {
            side.read(&format!("{STATE}/{BASE_COPIES}/{path}"))
        };
        original.is_some_and(|original| is_equivalent(name, &original, bytes))
    })
}

/// Returns a file as one side has it, if only the other side's is starting code.
fn edited_side(
    conflicts: &Conflicts<'_>,
    path: &str,
    is_starting_code: impl Fn(&Side<'_>, &[u8]) -> bool,
) -> Option<File> {
    let [our_side, their_side] = &conflicts.sides;
    let ours = our_side.read(path)?;
    let theirs = their_side.read(path)?;

    match (
        is_starting_code(our_side, &ours),
        is_starting_code(their_side, &theirs),
    ) {
        (true, false) => Some(File::new(path, theirs)),
        (false, true) => Some(File::new(path, ours)),
        _ => None,
    }
}

/// Keeps one side of a project if the other is only a starter, which may be in another language.
/// If both have work, each file is decided by itself.
fn resolve_project(
    workspace: &Workspace,
    course: &Course,
    conflicts: &Conflicts<'_>,
    first_stage: &Exercise,
    resolution: &mut Resolution,
) -> anyhow::Result<()> {
    let dir = format!("{}/", first_stage.code_dir());
    let paths = Vec::from_iter(conflicts.paths.iter().filter(|it| it.starts_with(&dir)));
    if paths.is_empty() {
        return Ok(());
    }

    let starters = Starters::load(course, first_stage)?;
    let [ours, theirs] = &conflicts.sides;
    let (starter_side, answer_side) = match (starters.is_all_of(ours)?, starters.is_all_of(theirs)?)
    {
        (true, false) => (ours, theirs),
        (false, true) => (theirs, ours),
        _ => {
            for path in paths {
                let answer = edited_side(conflicts, path, |_, bytes| starters.has(path, bytes));
                resolution.answers.extend(answer);
            }
            return Ok(());
        }
    };

    for path in paths {
        // A README or a `.gitignore` doesn't count as code, but it may have been edited on both sides.
        if starter_side
            .read(path)
            .is_some_and(|it| starters.has(path, &it))
        {
            resolution
                .answers
                .extend(answer_side.read(path).map(|it| File::new(path, it)));
        }
    }

    let answer_paths = answer_side.list(&dir)?;
    for path in starter_side.list(&dir)? {
        let current = Contents::of(&workspace.root().join(&path));
        let is_from_starter = starters
            .files_at(&path)
            .any(|it| current.is_same_text(&it.bytes));
        if is_from_starter && !answer_paths.contains(&path) {
            resolution.deletions.push(path);
        }
    }
    Ok(())
}

/// The files of a project's starters, in every language and release.
struct Starters {
    /// The project's directory, with a trailing slash.
    dir: String,
    files: Vec<File>,
}

impl Starters {
    fn load(course: &Course, first_stage: &Exercise) -> anyhow::Result<Self> {
        let mut files = course.former_starters(first_stage)?.concat();
        for language in course.project_languages(first_stage) {
            files.extend(course.starter(first_stage, *language)?);
        }

        Ok(Self {
            dir: format!("{}/", first_stage.code_dir()),
            files,
        })
    }

    fn files_at(&self, path: &str) -> impl Iterator<Item = &File> {
        let name = path.strip_prefix(&self.dir);
        (self.files.iter()).filter(move |file| Some(file.name.as_str()) == name)
    }

    /// Returns whether a starter has these contents at `path`, apart from formatting.
    fn has(&self, path: &str, bytes: &[u8]) -> bool {
        self.files_at(path)
            .any(|file| is_equivalent(&file.name, &file.bytes, bytes))
    }

    /// Returns whether a side has no code in the project other than a starter's.
    fn is_all_of(&self, side: &Side<'_>) -> anyhow::Result<bool> {
        for path in side.list(&self.dir)? {
            let name = &path[self.dir.len()..];
            let is_provided = || {
                side.read(&path)
                    .is_some_and(|bytes| self.has(&path, &bytes))
            };
            if is_code(name) && !is_provided() {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
