//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault as Kind, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .with_symptoms(is_symptom)
        .at_most(0, 10, "purchases are charged incorrectly")
}

/// The calls within one request share an idempotency key, so they are safe. Only a request that
/// follows a failed one for the same cart has a second key.
fn is_symptom(trace: &Trace, all: &[Trace]) -> bool {
    let mut failed = all
        .iter()
        .filter(|it| it.is_error() && it.root().start < trace.root().start);
    !failed.any(|it| it.attribute("cart") == trace.attribute("cart"))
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
