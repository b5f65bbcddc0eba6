//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .with_symptoms(is_symptom)
        .at_most(0, 200, "requests fail")
        .excusing(1)
}

/// A book page waits for the database, but it never uses the cache.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    !trace.mentions("/bestsellers/")
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::CacheStampede],
        onset: 40,
        triggers: &["v5.2.1"],
        shows_fault: |trace| trace.root().took_over(250) || trace.mentions("miss"),
        log_lines: &["\"loading\""],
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
