//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
}

fn is_harmed(trace: &Trace) -> bool {
    trace.is_slower_than(500) && !trace.mentions("/internal/")
}

fn replicas(trace: &Trace) -> Vec<String> {
    let used = REPLICAS.into_iter().filter(|it| trace.mentions(it));
    used.map(String::from).collect()
}

fn findings() -> Findings {
    match cause() {
        Cause::FalseAlert => Findings {
            faults: &[Fault::FalseAlert],
            onset: 30,
            triggers: &[NO_CHANGE, "API keys"],
            is_harmed,
            shows_fault: |trace| trace.mentions("/internal/export"),
            ..Findings::default()
        },
        Cause::SlowReplica => Findings {
            faults: &[Fault::DegradedInstance],
            onset: 30,
            triggers: &[NO_CHANGE, "new hosts"],
            is_harmed,
            groups: replicas,
            shows_fault: |trace| trace.mentions("replica-b") && trace.root().took_over(900),
            ..Findings::default()
        },
        Cause::BatchJob => Findings {
            faults: &[Fault::NoisyNeighbor],
            onset: 30,
            triggers: &[NO_CHANGE, "Import of"],
            is_harmed,
            groups: |trace| [replicas(trace), vec!["replicas".into()]].concat(),
            shows_fault: |trace| trace.mentions("/averages"),
            log_lines: &["run started"],
            ..Findings::default()
        },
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
fn the_configuration_is_fixed_if_necessary() {
    on_call().require_handover(&findings());
    if cause() != Cause::SlowReplica {
        all_is_well_when_todays_events_repeat();
        all_is_well_in_a_variation_of_today();
        the_read_drill_pages();
        the_write_drill_pages();
    }
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    on_call().collect_evidence();
}
