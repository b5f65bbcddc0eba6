//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .at_most(0, 150, "requests fail")
        .excusing(1)
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::ResourceLeak],
        onset: 30,
        triggers: &[NO_CHANGE, "v3.8.0"],
        is_harmed: |trace| trace.status() == Some(500),
        shows_fault: Trace::is_error,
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
