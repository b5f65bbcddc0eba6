//! Reads an incident's scenarios and its evidence test.

use super::server::attribute_lines;
use crate::exercise::incident::{EVIDENCE_TEST, SCENARIOS};
use crate::{Course, CourseError, Exercise, File};

impl Course {
    /// Returns the Rust version's `tests.rs` in a form that the on-call version can `include!`. Its
    /// top-level tests become ordinary functions, and the evidence test becomes `rust_evidence`.
    pub(crate) fn scenarios(&self, version: &Exercise) -> Result<File, CourseError> {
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

    /// Returns whether `inspect` works for an exercise: it is an incident, or has the evidence test.
    pub fn can_inspect(&self, exercise: &Exercise) -> bool {
        exercise.is_incident() || self.has_evidence_test(exercise).unwrap_or(false)
    }

    /// Returns whether `tests.rs` defines the ignored test that writes the evidence.
    pub fn has_evidence_test(&self, exercise: &Exercise) -> Result<bool, CourseError> {
        let tests = self.bundle.text(&format!("{}/tests.rs", exercise.dir()))?;
        Ok(attribute_lines(&tests, EVIDENCE_TEST).is_some())
    }
}
