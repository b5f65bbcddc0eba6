//! The conventions that production incidents follow.
//!
//! An incident has a runbook, and an ignored test in `tests.rs` that runs the service and writes
//! the evidence to the directory in [`EVIDENCE_VARIABLE`].
//!
//! In its *on-call version*, another team owns the code. That version is compiled from the course's
//! copy of the Rust version's starting code, with its own `tests.rs`.

use super::Exercise;
use super::server::attribute_lines;
use crate::{Course, CourseError, File, Language};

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
/// The file in which an on-call version gets the Rust version's `tests.rs`.
const SCENARIOS: &str = "scenarios.rs";

impl Exercise {
    /// Returns whether the exercise is a production incident.
    pub fn is_incident(&self) -> bool {
        self.incident_causes().is_some()
    }

    /// Returns whether this is an incident's on-call version.
    pub fn is_on_call(&self) -> bool {
        self.is_incident() && self.language == Language::Any
    }

    /// Returns whether a file would give away the cause, so that no workspace may contain it.
    pub fn hides(&self, file: &str) -> bool {
        self.is_on_call() && file.ends_with(".rs")
    }

    pub(super) fn is_scenarios(&self, file: &str) -> bool {
        self.is_on_call() && file == SCENARIOS
    }

    /// Gives an on-call version the incident's causes and code. The crate root becomes the first of
    /// the provided files.
    pub(super) fn take_service_from(&mut self, incident: &Self) {
        self.kind = incident.kind.clone();
        let files = incident.files.iter().chain(&incident.given).cloned();
        self.files
            .extend(files.clone().filter(|name| incident.is_seed(name)));

        let mut code: Vec<String> = files.filter(|name| name.ends_with(".rs")).collect();
        code.push(SCENARIOS.into());
        self.given.retain(|name| !code.contains(name));
        self.given.splice(..0, code);
    }

    /// Returns the path of the runbook, relative to the workspace root. Only an incident has one.
    pub fn runbook_path(&self) -> Option<String> {
        self.is_incident()
            .then(|| format!("{}/{RUNBOOK}", self.dir()))
    }
}

impl Course {
    /// Returns the Rust version's `tests.rs` in a form that the on-call version can `include!`. Its
    /// top-level tests become ordinary functions, and the evidence test becomes `rust_evidence`.
    pub(super) fn scenarios(&self, version: &Exercise) -> Result<File, CourseError> {
        let tests = self
            .bundle
            .text(&format!("{}/tests.rs", version.shared_dir()))?;
        let tests = tests.replace(&format!("fn {EVIDENCE_TEST}("), "fn rust_evidence(");

        let mut lines = Vec::new();
        for line in tests.lines() {
            if line == "#[test]" {
                lines.push("#[allow(dead_code)]");
            } else if line.starts_with("//!") || line.starts_with("#[ignore") {
                lines.push("//");
            } else {
                lines.push(line);
            }
        }
        Ok(File::new(SCENARIOS, lines.join("\n")))
    }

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
