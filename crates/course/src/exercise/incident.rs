//! The conventions that production incidents follow.
//!
//! An incident has a runbook, and an ignored test in `tests.rs` that runs the service and writes
//! the evidence to the directory in [`EVIDENCE_VARIABLE`].
//!
//! In its *on-call version*, another team owns the code. That version is compiled from the course's
//! copy of the Rust version's starting code, with its own `tests.rs`.

use super::Exercise;
use crate::Language;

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
pub(crate) const SCENARIOS: &str = "scenarios.rs";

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

    pub(crate) fn is_scenarios(&self, file: &str) -> bool {
        self.is_on_call() && file == SCENARIOS
    }

    /// Gives an on-call version the incident's causes and code. The crate root becomes the first of
    /// the provided files.
    pub(crate) fn take_service_from(&mut self, incident: &Self) {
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
