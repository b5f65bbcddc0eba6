//! The errors of reading the learner's files.

use std::io;
use std::path::PathBuf;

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
