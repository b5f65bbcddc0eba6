//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault as Kind, Findings, NO_CHANGE};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).at_most(
        0,
        10,
        "purchases are charged incorrectly",
    )
}

fn findings() -> Findings {
    Findings {
        faults: &[Kind::NonIdempotentRetry],
        onset: 35,
        triggers: &[NO_CHANGE, "v5.1.0"],
        linked_by: Some("cart"),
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
