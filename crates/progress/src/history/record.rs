//! What a line of the history holds besides its [`Entry`]. The lines of releases up to 0.14 have none of it.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Entry;
use super::id::id_of;
use super::operation::{Operation, OperationKind};
use super::saved_code::SavedCode;
use crate::model::change::{Change, json};
use crate::model::passed_parts::PartNumber;

/// The event of a record that is about no exercise, and only has [`Details`].
const CHANGE: &str = "change";

/// The event of a record that adds what the learner did elsewhere: on another branch of the history,
/// or in a progress file that the history didn't reflect.
const CATCH_UP: &str = "catch_up";

/// A line of the history.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Record {
    #[serde(flatten)]
    pub(crate) entry: Entry<'static>,
    #[serde(flatten)]
    pub(crate) details: Details,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Details {
    /// The ID of the record that this one builds on, which is empty for the first. It is `None` in a
    /// line of an earlier release, which builds on the line before it.
    ///
    /// It must stay the first field, because a line that ends with it is taken to have no others.
    pub(crate) after: Option<String>,
    /// The hash of the previous line, if that has no ID and the clock has been set back since.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) follows: String,
    /// The IDs of the other branches that this record merges.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) merges: Vec<String>,
    /// This is empty if the record only counts toward the statistics, as a failed attempt does.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) id: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) changes: Vec<Change>,
    /// The operation that the record is a step of.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) operation: Option<Operation>,
    /// The operation whose undoing the record is a step of.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) undoing: Option<Operation>,
    /// The code that the step replaces, as the workspace describes it.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub(crate) replaces: Value,
    /// The only part whose solution was shown or taken.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) shown_part: Option<PartNumber>,
    /// The ID of the operation that this record undoes.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) undoes: String,
    /// The ID of the undone operation that this record redoes.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) redoes: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) snapshot: Option<SavedCode>,
}

impl Details {
    /// Returns the operation if it starts the whole course over.
    pub(crate) fn fresh_start(&self) -> Option<&Operation> {
        let operation = self.operation.as_ref();
        operation.filter(|it| it.kind == OperationKind::StartOver)
    }

    /// Returns whether the record needs an ID even if it doesn't change the progress.
    pub(crate) fn is_needed_later(&self) -> bool {
        self.operation.is_some()
            || self.undoing.is_some()
            || !self.follows.is_empty()
            || self.snapshot.is_some()
            || !self.merges.is_empty()
            || !self.undoes.is_empty()
    }
}

impl Record {
    /// Creates a record that is about no exercise.
    pub(crate) fn change(details: Details) -> Self {
        Self::without_exercise(CHANGE, details)
    }

    /// Creates a record that merges other branches, or changes that the history lacks.
    pub(crate) fn catch_up(merges: Vec<String>, changes: Vec<Change>) -> Self {
        let details = Details {
            merges,
            changes,
            ..Details::default()
        };
        Self::without_exercise(CATCH_UP, details)
    }

    fn without_exercise(event: &'static str, details: Details) -> Self {
        let entry = Entry {
            event: event.into(),
            ..Entry::new(Timestamp::now(), "")
        };
        Self { entry, details }
    }

    pub(crate) fn is_catch_up(&self) -> bool {
        self.entry.event == CATCH_UP
    }

    /// Derives the record's ID from its contents. That of a catch-up leaves out the time, so two
    /// computers that catch up with the same work stay on one branch.
    pub(crate) fn assign_id(&mut self) {
        let contents = if self.is_catch_up() {
            json(&self.details)
        } else {
            json(self)
        };
        self.details.id = id_of(contents.to_string().as_bytes());
    }
}

impl From<&Entry<'_>> for Record {
    fn from(entry: &Entry<'_>) -> Self {
        Self {
            entry: entry.to_static(),
            details: Details::default(),
        }
    }
}
