//! The grades of a submission, as stored in the journal and printed in reports.

use std::ops::Not;

use backlings_course::{Exercise, escape_controls};
use backlings_diagnosis::Explained;
use backlings_judge::VerdictKind;
use backlings_ui::verdict;
use serde::{Deserialize, Serialize};

use super::review_flag::ReviewFlag;
use super::verdict::GradeVerdict;

const MAX_REASON_BYTES: usize = 2_000;

/// A submission's grades, in course order.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    pub submission: String,
    /// The authors according to the learning platform, if the submission is from an export.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub students: Vec<Student>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub late: bool,
    pub results: Vec<Grade>,
}

/// A student or team on a learning platform.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Student {
    pub name: String,
    /// The platform's ID, or an empty string if the export has none.
    pub id: String,
}

impl Record {
    /// Returns whether the teacher should check any of the results.
    pub fn is_flagged(&self) -> bool {
        self.results.iter().any(|grade| grade.flagged)
    }

    pub(crate) fn count(&self, which: fn(&Grade) -> bool) -> usize {
        self.results.iter().filter(|grade| which(grade)).count()
    }
}

/// The result for one exercise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    pub exercise: String,
    pub verdict: GradeVerdict,
    /// The number of tests that passed, out of `tests`.
    pub passed: usize,
    pub tests: usize,
    /// Why the exercise didn't pass. The first line serves as a summary.
    pub reason: String,
    /// A fingerprint of the exercise and the submitted code. Empty if the grade must not be reused.
    pub key: String,
    /// Which file was graded and which were passed over, if that isn't obvious.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub note: String,
    /// Whether the teacher should check the submission, because the answer may be in another file.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub flagged: bool,
}

impl Grade {
    pub(super) fn new(exercise: &Exercise, verdict: GradeVerdict, reason: &str) -> Self {
        Self {
            exercise: exercise.name.clone(),
            verdict,
            passed: 0,
            tests: 0,
            reason: printable(reason),
            key: String::new(),
            note: String::new(),
            flagged: false,
        }
    }

    /// Records how the answer was found.
    pub(super) fn annotated(self, notes: &[String], flag: ReviewFlag) -> Self {
        Self {
            note: printable(&notes.join("; ")),
            flagged: flag.applies(self.is_pass()),
            ..self
        }
    }

    pub(super) fn of(exercise: &Exercise, verdict: &Explained) -> Self {
        let judged = GradeVerdict::Judged(verdict.kind.without_details());
        Self {
            passed: verdict.passed.len(),
            tests: verdict.expected.len(),
            ..Self::new(exercise, judged, &reason(verdict))
        }
    }

    /// Returns the first line of the reason.
    pub(crate) fn summary(&self) -> &str {
        self.reason.lines().next().unwrap_or_default()
    }

    pub fn is_pass(&self) -> bool {
        self.verdict == GradeVerdict::PASSED
    }

    /// Returns whether the machine or the course is at fault, rather than the student.
    pub fn is_environment_error(&self) -> bool {
        self.verdict == GradeVerdict::ENVIRONMENT
    }

    /// Returns whether the student hasn't attempted the exercise.
    pub fn is_unattempted(&self) -> bool {
        matches!(
            self.verdict,
            GradeVerdict::Missing | GradeVerdict::NotStarted
        )
    }
}

fn printable(text: &str) -> String {
    escape_controls(text[..text.floor_char_boundary(MAX_REASON_BYTES)].trim_end()).into()
}

fn reason(verdict: &Explained) -> String {
    let failures = verdict.reported_failures.iter();
    let failures = failures.map(|failure| format!("{}: {}\n", failure.test, failure.message));
    match (&verdict.kind, verdict.diagnostics.first()) {
        (VerdictKind::Passed, _) => String::new(),
        (VerdictKind::TestsFailed, _) => failures.collect(),
        (VerdictKind::CompileFailed, Some(error)) => {
            console::strip_ansi_codes(&error.rendered).into()
        }
        (VerdictKind::Environment { what, help: remedy }, _) => format!("{what}\n{remedy}"),
        _ => verdict::summary(verdict),
    }
}
