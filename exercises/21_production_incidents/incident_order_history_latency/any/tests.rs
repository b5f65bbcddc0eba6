//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault, Findings};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).at_most(
        1,
        30,
        "requests are slow",
    )
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::NPlusOneQueries],
        onset: 28,
        triggers: &["campaign", "v5.2.0"],
        is_harmed: |trace| trace.is_slower_than(250),
        shows_fault: |trace| trace.mentions("/customers/") && trace.spans().count() > 10,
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
