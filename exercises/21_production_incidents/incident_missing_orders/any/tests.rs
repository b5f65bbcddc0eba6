//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault, Findings};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).at_most(
        2,
        40,
        "pages miss a change",
    )
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::ReplicationLag],
        onset: 25,
        triggers: &["backfill", "scaled from"],
        is_harmed: |trace| trace.status() == Some(404),
        silently_harmed: &["GET /orders"],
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
