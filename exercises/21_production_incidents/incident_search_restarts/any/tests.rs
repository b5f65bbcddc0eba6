//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .with_symptoms(is_symptom)
        .at_most(0, 75, "requests fail")
        .excusing(1)
}

/// A request that fails while the pod is down adds no time series.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    trace.is_error()
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::HighCardinality],
        onset: 40,
        triggers: &["campaign", "v2.3.0"],
        groups: |_| vec!["search-1".into()],
        shows_fault: |trace| trace.mentions("?r="),
        log_lines: &["OOMKilled"],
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
