//! Errors in a course, with enough detail for its author to fix them.

use std::path::PathBuf;

/// An error that makes a course unusable.
#[derive(Debug, thiserror::Error)]
pub enum CourseError {
    /// A file is missing or unreadable.
    #[error("cannot read {path}: {error}")]
    Read {
        /// The file's path.
        path: String,
        /// The underlying I/O error. It isn't named `source`, because the message includes it.
        error: std::io::Error,
    },
    /// A file is not valid UTF-8.
    #[error("{path} is not valid UTF-8: save it as UTF-8")]
    NotUtf8 {
        /// The file's path.
        path: String,
    },
    /// A file has invalid contents.
    #[error("{place}: {what}")]
    Content {
        /// `file` or `file:line:column`.
        place: String,
        /// The problem and how to fix it.
        what: String,
    },
    /// Several errors, displayed one per line.
    #[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))]
    All(Vec<CourseError>),
    /// The directory doesn't contain a course.
    #[error("{} is not a course: it has no info.toml", .0.display())]
    NotACourse(PathBuf),
    /// The course requires a newer release of backlings.
    #[error(
        "{path} has format_version {found}, but this release of backlings only supports up to \
         {known}: update backlings"
    )]
    Newer {
        /// The manifest's path.
        path: String,
        /// The manifest's format version.
        found: i64,
        /// The newest supported format version.
        known: i64,
    },
}
