//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault, Findings};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .at_most(0, 25, "valid requests fail")
        .excusing(1)
        .forbidding("second pod can spend the same balance", |sim| {
            sim.service_named("credit").pods().len().saturating_sub(1)
        })
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::Deadlock],
        onset: 25,
        triggers: &["mobile app", "v1.9.0"],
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
