//! The language and the framework of a project, which decide the hints that a learner sees.

use crate::Language;

/// The language and the framework of a learner's code.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stack {
    /// The project names no language.
    #[default]
    Unknown,
    /// This language, without a framework that has hints of its own.
    Language(Language),
    FastApi,
}
