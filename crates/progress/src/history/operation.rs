//! Names the commands that can be undone. All the records that such a command writes carry its
//! [`Operation`], along with the values that they replaced.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::id::id_of;

/// One run of a command that can be undone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    pub(crate) id: String,
    pub kind: OperationKind,
    /// The name of the exercise that the command was given, or the first of them.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub exercise: String,
    /// How many exercises it was given.
    #[serde(default)]
    pub count: usize,
    /// Whether `redo` has repeated an operation that was undone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_redo: bool,
}

/// What the records that are being written are steps of.
#[derive(Clone, Debug)]
pub(crate) enum Scope {
    Performing(Operation),
    Undoing(Operation),
}

impl Scope {
    /// Returns whether the records belong to an undo or a redo.
    pub(crate) fn is_reversal(&self) -> bool {
        match self {
            Self::Performing(operation) => operation.is_redo,
            Self::Undoing(_) => true,
        }
    }
}

/// What an operation did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OperationKind {
    Reset,
    /// Went back to the start of the current part.
    ResetPart,
    /// Started the whole course over.
    StartOver,
    /// Switched an exercise to another language.
    SwitchLanguage,
    Restore,
    Review,
    /// Asked to review an exercise soon.
    QueueReview,
    /// Moved the schedule so that it continues from that day.
    ResumeSchedule,
    Skip,
    Unskip,
    /// Got a stage's starting code.
    Join,
    /// Took a stage's reference.
    Take,
    /// Applied a stage's patch.
    Patch,
    /// An operation that a newer release has added.
    #[serde(other)]
    Unknown,
}

impl Operation {
    pub fn new(kind: OperationKind, exercises: &[impl AsRef<str>]) -> Self {
        let first = exercises.first().map(AsRef::as_ref);
        Self {
            id: new_id(),
            kind,
            exercise: first.unwrap_or_default().into(),
            count: exercises.len(),
            is_redo: false,
        }
    }

    /// Returns a new operation that repeats this one.
    pub(crate) fn redone(&self) -> Self {
        Self {
            id: new_id(),
            is_redo: true,
            ..self.clone()
        }
    }
}

fn new_id() -> String {
    let origin = format!("{} {}", Timestamp::now(), std::process::id());
    id_of(origin.as_bytes())
}
