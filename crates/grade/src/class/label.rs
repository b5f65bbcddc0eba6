//! The parsed name of an entry in a learning platform's export.

use jiff::civil::DateTime;

/// What the name of an entry in an export says about it.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Label<'a> {
    /// The name of the submission that the entry belongs to.
    pub(super) submission: String,
    pub(super) student: &'a str,
    pub(super) id: &'a str,
    pub(super) role: Role<'a>,
    pub(super) late: bool,
    /// Canvas's ID for the file, which is higher for later uploads.
    pub(super) upload: u64,
    /// The time of the Blackboard attempt.
    pub(super) attempt: Option<DateTime>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Role<'a> {
    /// A directory or archive with the student's files.
    #[default]
    Container,
    /// A single upload, with the name that the student gave it.
    File(&'a str),
    Receipt,
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
