//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes).with_symptoms(is_symptom)
}

/// A customer's failed request doesn't show why the pods are gone.
fn is_symptom(trace: &Trace, _: &[Trace]) -> bool {
    matches!(cause(), Cause::LivenessProbe) && trace.attribute("probe").is_none()
}

fn findings() -> Findings {
    match cause() {
        Cause::LivenessProbe => Findings {
            faults: &[Fault::BadHealthCheck],
            onset: 28,
            triggers: &[NO_CHANGE, "spring campaign"],
            shows_fault: |trace| {
                trace.attribute("probe").is_some() && trace.spans().any(|it| it.failed)
            },
            groups: |_| (1..=4).map(|pod| format!("basket-{pod}")).collect(),
            log_lines: &["probe failed", "unhealthy"],
            ..Findings::default()
        },
        Cause::RetryStorm => Findings {
            faults: &[Fault::RetryStorm],
            onset: 30,
            triggers: &[NO_CHANGE, "pricing v11.4"],
            ..Findings::default()
        },
        Cause::StaleDns => Findings {
            faults: &[Fault::StaleDns],
            onset: 20,
            triggers: &[NO_CHANGE, "Network maintenance"],
            log_lines: &["record updated"],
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
    if matches!(cause(), Cause::LivenessProbe) {
        slos_hold_when_todays_events_repeat();
        slos_hold_in_a_variation_of_today();
        the_service_recovers_from_a_frozen_pod();
    }
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    on_call().collect_evidence();
}
