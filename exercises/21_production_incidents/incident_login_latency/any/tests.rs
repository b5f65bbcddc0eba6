//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .with_symptoms(is_symptom)
        .at_most(1, 150, "logins are slow")
}

/// Only the lookups by email scan the table.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    !trace.mentions("WHERE email")
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::FullTableScan],
        onset: 30,
        triggers: &["accounts-db migrated"],
        is_harmed: |trace| trace.is_slower_than(250),
        log_lines: &["slow query"],
        ..Findings::default()
    }
}

#[test]
fn the_incident_is_mitigated() {
    on_call().check_mitigation();
}

#[test]
fn the_handover_matches_the_evidence() {
    on_call().check_handover(&findings());
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    on_call().collect_evidence();
}
