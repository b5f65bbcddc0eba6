//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .with_symptoms(is_symptom)
        .at_most(1, 45, "home page and search requests are slow")
}

/// Most slow requests only waited for the one that fetched an exchange rate.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    !trace.mentions("/v1/rates/")
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::BlockedEventLoop],
        onset: 40,
        triggers: &[NO_CHANGE, "v7.1.0", "v7.1.1"],
        is_harmed: |trace| trace.is_slower_than(250),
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
