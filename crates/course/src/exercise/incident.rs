//! The conventions that production incidents follow.
//!
//! An incident has a runbook, and an ignored test in `tests.rs` that runs the service and writes
//! the evidence to the directory in [`EVIDENCE_VARIABLE`].

use super::Exercise;
use super::server::attribute_lines;
use crate::{Course, CourseError};

/// The name of the provided file that tells the learner how the service is operated.
pub const RUNBOOK: &str = "RUNBOOK.md";
/// The name of the ignored test that writes the evidence.
pub const EVIDENCE_TEST: &str = "collect_evidence";
/// The environment variable that names an empty directory for the evidence.
pub const EVIDENCE_VARIABLE: &str = "BACKLINGS_EVIDENCE_DIR";
/// The environment variable that holds the learner's PromQL query, if there is one.
pub const QUERY_VARIABLE: &str = "BACKLINGS_PROMQL";
/// The environment variable that names the scenario to replay, unless it is the default.
pub const SCENARIO_VARIABLE: &str = "BACKLINGS_SCENARIO";
/// The environment variable that holds the learner's actions, one per line, if there are any.
pub const ACTIONS_VARIABLE: &str = "BACKLINGS_ACTIONS";

impl Exercise {
    /// Returns whether the exercise is a production incident.
    pub fn is_incident(&self) -> bool {
        self.incident_causes().is_some()
    }

    /// Returns the path of the runbook, relative to the workspace root. Only an incident has one.
    pub fn runbook_path(&self) -> Option<String> {
        self.is_incident()
            .then(|| format!("{}/{RUNBOOK}", self.dir()))
    }
}

impl Course {
    /// Returns whether `inspect` works for an exercise: it is an incident, or a stage that has the
    /// evidence test.
    pub fn can_inspect(&self, exercise: &Exercise) -> bool {
        exercise.is_incident()
            || exercise.edits_project() && self.has_evidence_test(exercise).unwrap_or(false)
    }

    /// Returns whether `tests.rs` defines the ignored test that writes the evidence.
    pub fn has_evidence_test(&self, exercise: &Exercise) -> Result<bool, CourseError> {
        let tests = self.bundle.text(&format!("{}/tests.rs", exercise.dir()))?;
        Ok(attribute_lines(&tests, EVIDENCE_TEST).is_some())
    }
}
