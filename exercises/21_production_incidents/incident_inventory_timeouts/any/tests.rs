//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).with_symptoms(is_symptom)
}

fn seller(trace: &Trace) -> Vec<String> {
    let is_sender = |id: &&u64| trace.mentions(&format!("/sellers/{id}/"));
    SELLERS
        .iter()
        .filter(is_sender)
        .map(u64::to_string)
        .collect()
}

/// A database call that times out looks the same behind a lock as behind another seller's exports.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    match cause() {
        Cause::BlockingMigration => true,
        Cause::HotTenant => !trace.mentions("/sellers/417/export"),
        Cause::DescriptorLeak => false,
    }
}

fn findings() -> Findings {
    match cause() {
        Cause::BlockingMigration => Findings {
            faults: &[Fault::LockContention],
            onset: 40,
            triggers: &["migration 0042"],
            log_lines: &["still waiting"],
            ..Findings::default()
        },
        Cause::HotTenant => Findings {
            faults: &[Fault::NoisyNeighbor],
            onset: 36,
            triggers: &[NO_CHANGE, "seller SDK"],
            groups: seller,
            shows_fault: |trace| trace.mentions("/sellers/417/export"),
            ..Findings::default()
        },
        Cause::DescriptorLeak => Findings {
            faults: &[Fault::ResourceLeak],
            onset: 22,
            triggers: &["warehouse v11.0"],
            shows_fault: |trace| trace.mentions("fn-") || trace.mentions("open files"),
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
    if matches!(cause(), Cause::BlockingMigration) {
        slos_hold_when_it_happens_again();
        slos_hold_on_a_similar_day();
    }
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    on_call().collect_evidence();
}
