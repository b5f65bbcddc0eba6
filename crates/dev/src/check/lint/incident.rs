//! Checks what is specific to production incidents.

use backlings_course::incident::{EVIDENCE_TEST, RUNBOOK};
use backlings_course::{Course, Exercise, steps};

use crate::check::finding::{Finding, Rule};

/// Checks that an incident has a runbook and an evidence test, and that its code is complete.
pub fn exercise(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let dir = exercise.dir();
    let mut findings = Vec::new();
    if !exercise.given.iter().any(|name| name == RUNBOOK) {
        findings.push(Finding::new(
            Rule::Files,
            format!("{dir}/exercise.toml"),
            format!("an incident needs a runbook: write {RUNBOOK} and list it in `given`"),
        ));
    }

    // The layout rule reports missing files.
    if let Ok(false) = course.has_evidence_test(exercise) {
        findings.push(Finding::new(
            Rule::Tests,
            format!("{dir}/tests.rs"),
            format!(
                "an incident needs a top-level `fn {EVIDENCE_TEST}()`, with `#[test]` and \
                 `#[ignore]` on their own lines above it"
            ),
        ));
    }

    for code_dir in [dir, exercise.solution_dir()] {
        for file in exercise.files.iter().filter(|file| file.ends_with(".rs")) {
            let path = format!("{code_dir}/{file}");
            let source = course.bundle().text(&path).unwrap_or_default();
            findings.extend(steps::todos(&source).iter().map(|todo| {
                Finding::new(
                    Rule::Stub,
                    format!("{path}:{}", todo.line),
                    "an incident's code must be complete: replace this `todo!`",
                )
            }));
        }
    }
    findings
}
