//! Reads the learner's files for an exercise. They are read once, so that a verdict reflects a
//! consistent set of files.

pub mod formatting;
pub(super) mod project;
pub mod rust_source;
pub mod source_lines;
pub(crate) mod ticket;
mod unreadable;
pub(crate) mod used_files;
pub(super) mod walk;

pub use unreadable::Unreadable;

use std::io;
use std::path::Path;

use backlings_course::{Exercise, File, Runner};

use crate::Sources;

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
        let is_course_file = |name: &str| {
            let mut names = exercise.files.iter().chain(&exercise.given);
            name == tests || exercise.is_foreign(name) || names.any(|file| file == name)
        };
        let added = added_files(exercise, &files, |is_unused| {
            walk::sources(&dir, &|name| is_course_file(name) || is_unused(name))
        })?;
        files.extend(added);

        Ok(Self::from_files(files))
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
        Runner::Python => used_files::python::used_files(exercise, own, read),
        Runner::Go => used_files::go::used_files(own, read),
    }
}

fn read(path: &Path, exercise: &Exercise) -> Result<Vec<u8>, Unreadable> {
    let path = path.to_owned();
    let exercise = exercise.name.clone();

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
