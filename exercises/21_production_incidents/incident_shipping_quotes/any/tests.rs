//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault, Findings, NO_CHANGE};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).at_most(
        0,
        120,
        "quotes are slow or fail",
    )
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::RetryStorm],
        onset: 30,
        triggers: &[NO_CHANGE, "v2.4.0", "v2.3.0"],
        shows_fault: |trace| trace.spans().filter(|it| it.failed).count() > 2,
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
