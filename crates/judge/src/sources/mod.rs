//! Reads the learner's files for an exercise. They are read once, so that a verdict reflects a
//! consistent set of files.

pub(super) mod project;
pub(super) mod staging;
pub(crate) mod ticket;
pub(super) mod walk;

use std::io;
use std::path::{Path, PathBuf};

use backlings_course::{ContentHash, Exercise, File, Runner};

/// The learner's code for one exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sources {
    /// The exercise's editable files, plus any that the learner added to its directory. In Python,
    /// only those that the answer uses count. Names are relative paths with `/` separators. Files
    /// provided by the course are not included.
    pub files: Vec<File>,
    /// A hash of the files' names and contents.
    pub hash: ContentHash,
}

/// Why an exercise cannot be read. Each message suggests a fix.
#[derive(Debug, thiserror::Error)]
pub enum Unreadable {
    /// One of the exercise's editable files is missing.
    #[error("{} is missing; run `backlings reset {exercise}` to restore the original", path.display())]
    Missing {
        /// The missing file.
        path: PathBuf,
        /// The exercise's name.
        exercise: String,
    },
    /// Like [`Self::Missing`], but the exercise has a snapshot.
    #[error(
        "{} is missing; run `backlings restore {exercise}` to get your saved code back, or `backlings \
         reset {exercise}` to start over",
        path.display()
    )]
    Deleted {
        /// The missing file.
        path: PathBuf,
        /// The exercise's name.
        exercise: String,
    },
    /// The course added the exercise, or one of its files, after the workspace was last updated.
    #[error("{exercise} is newer than this workspace; run `backlings update` to add its files")]
    NeedsUpdate {
        /// The exercise's name.
        exercise: String,
    },
    /// A path that should be a file is something else, such as a directory.
    #[error("{} is not a file; move it out of the way, then run `backlings reset {exercise}`", path.display())]
    NotAFile {
        /// The offending path.
        path: PathBuf,
        /// The exercise's name.
        exercise: String,
    },
    /// The files that the learner added exceed a limit.
    #[error("{} exceeds the limit of {limit} for an exercise directory; move it somewhere else", path.display())]
    TooLarge {
        /// The file or directory that exceeds the limit.
        path: PathBuf,
        /// A description of the limit.
        limit: String,
    },
    /// A project exceeds a limit.
    #[error("the project exceeds the limit of {limit}, mostly because of {}; add what isn't source code to .gitignore", path.display())]
    ProjectTooLarge {
        /// The directory that contributes the most.
        path: PathBuf,
        /// A description of the limit.
        limit: String,
    },
    /// A command has begun to replace a project's code, and hasn't finished.
    #[error("{} is only partly replaced; any command, such as `backlings list`, finishes the job", path.display())]
    BeingReplaced {
        /// The project's directory.
        path: PathBuf,
    },
    /// A ticket's working directory holds another ticket, or none.
    #[error(
        "the ticket {exercise} isn't open; `backlings run {exercise}` opens it, with any work that you have done on it"
    )]
    NotOpen {
        /// The ticket's name.
        exercise: String,
    },
    /// The operating system reported an error.
    #[error("cannot read {}: {source}; check its permissions", path.display())]
    Io {
        /// The file or directory that could not be read.
        path: PathBuf,
        source: io::Error,
    },
}

impl Sources {
    /// Reads an exercise's directory in a workspace or, for a stage, the whole project.
    ///
    /// # Errors
    /// Fails if one of the exercise's files is missing, a file cannot be read, or the added files
    /// exceed a limit.
    pub fn read(workspace: &Path, exercise: &Exercise) -> Result<Self, Unreadable> {
        let dir = workspace.join(exercise.code_dir());
        if exercise.is_ticket()
            && !ticket::TicketDirs::of(workspace, exercise).is_open(&exercise.name)
        {
            return Err(Unreadable::NotOpen {
                exercise: exercise.name.clone(),
            });
        }
        if exercise.edits_project() {
            let files = project::read(&dir)?;
            if files.is_empty() {
                return Err(Unreadable::Missing {
                    path: dir,
                    exercise: exercise.name.clone(),
                });
            }
            return Ok(Self::from_files(files));
        }
        let mut files = Vec::new();
        for name in &exercise.files {
            files.push(File::new(name.clone(), read(&dir.join(name), exercise)?));
        }
        let tests = exercise.tests_file();
        let known = |name: &str| {
            name == tests
                || exercise.is_foreign(name)
                || exercise.files.iter().any(|own| own == name)
                || exercise.given.iter().any(|given| given == name)
        };
        let added = added_files(exercise, &files, |is_unused| {
            walk::sources(&dir, &|name| known(name) || is_unused(name))
        });
        files.extend(added?);
        Ok(Self::from_files(files))
    }

    /// Creates sources from files outside a workspace, such as a solution.
    pub fn from_files(files: Vec<File>) -> Self {
        let hash = ContentHash::of(
            files
                .iter()
                .map(|file| (file.name.as_str(), file.bytes.as_slice())),
        );
        Self { files, hash }
    }
}

/// Returns the files that the learner has added to the answer whose editable files are `own`.
///
/// `read` returns the added files in the exercise's directory, except the paths that its argument
/// matches.
///
/// # Errors
/// Fails if `read` does.
pub fn added_files<E>(
    exercise: &Exercise,
    own: &[File],
    read: impl Fn(&dyn Fn(&str) -> bool) -> Result<Vec<File>, E>,
) -> Result<Vec<File>, E> {
    match exercise.runner() {
        Runner::Rust => read(&|_| false),
        Runner::Python => crate::python::used_files(exercise, own, read),
        Runner::Go => crate::go::used_files(own, read),
    }
}

fn read(path: &Path, exercise: &Exercise) -> Result<Vec<u8>, Unreadable> {
    let (path, exercise) = (path.to_owned(), exercise.name.clone());
    match std::fs::metadata(&path) {
        Ok(found) if !found.is_file() => Err(Unreadable::NotAFile { path, exercise }),
        Ok(found) if found.len() > walk::MAX_BYTES => Err(Unreadable::TooLarge {
            path,
            limit: format!("{} MiB in total", walk::MAX_BYTES >> 20),
        }),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            Err(Unreadable::Missing { path, exercise })
        }
        found => found
            .and_then(|_| std::fs::read(&path))
            .map_err(|source| Unreadable::Io { path, source }),
    }
}
