//! Compares an exercise's verification record with its files and with the judged outcomes.

pub(super) mod hidden_hints;
mod legacy;
pub(super) mod outcomes;
mod own_files;

use std::collections::BTreeSet;

use backlings_course::{ContentHash, Course, Exercise, ExpectedFailure, Record};

use super::target::{Target, TargetKind};

/// An exercise's verification record, as it was before the check.
pub(super) struct Recorded {
    pub(super) record: Option<Record>,
    pub(super) status: Status,
    /// The hash of the exercise's own files as they are now, if they are readable.
    pub(super) own_files: Option<ContentHash>,
}

/// Whether a record describes the exercise's current files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Current,
    Outdated,
    Missing,
    /// The file can't be loaded, for this reason.
    Unreadable(String),
}

impl Recorded {
    /// Reads an exercise's verification record, and finds out whether it is current.
    pub(super) fn load(course: &Course, exercise: &Exercise, targets: &[Target]) -> Self {
        // The static checks report unreadable files.
        let own_files = own_files::fingerprint(course, exercise, targets).ok();
        let loaded = course.record(exercise);

        let status = match &loaded {
            Ok(Some(record)) => {
                let has_same_files = own_files.is_some_and(|hash| {
                    record.is_for(hash)
                        || legacy::fingerprint(course, exercise).is_ok_and(|it| record.is_for(it))
                });
                if has_same_files && has_same_wrong_answers(record, targets) {
                    Status::Current
                } else {
                    Status::Outdated
                }
            }
            Ok(None) => Status::Missing,
            Err(error) => Status::Unreadable(error.to_string()),
        };

        Self {
            record: loaded.ok().flatten(),
            status,
            own_files,
        }
    }

    pub(super) fn is_current(&self) -> bool {
        self.status == Status::Current
    }

    /// Returns the recorded outcome of the stub or a wrong answer.
    pub(super) fn outcome(&self, kind: &TargetKind) -> Option<&ExpectedFailure> {
        let failures = &self.record.as_ref()?.failures;
        match kind {
            TargetKind::Stub => Some(&failures.stub),
            TargetKind::Wrong(name) => failures.wrong.get(name),
            TargetKind::Solution | TargetKind::Lints | TargetKind::Names => None,
        }
    }
}

/// Returns whether the record lists exactly these wrong answers, which it may not after a merge.
fn has_same_wrong_answers(record: &Record, targets: &[Target]) -> bool {
    let names: BTreeSet<&String> = targets
        .iter()
        .filter_map(|target| match &target.kind {
            TargetKind::Wrong(name) => Some(name),
            _ => None,
        })
        .collect();
    record.failures.wrong.keys().eq(names)
}
