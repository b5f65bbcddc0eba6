//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
}

fn node(trace: &Trace) -> Vec<String> {
    Vec::from_iter(trace.attribute("pod").map(|pod| node_of(&pod).into()))
}

fn findings() -> Findings {
    match cause() {
        Cause::BadPod => Findings {
            faults: &[Fault::DegradedInstance],
            onset: 30,
            triggers: &[NO_CHANGE, "log-shipper"],
            groups: node,
            log_lines: &["table full"],
            ..Findings::default()
        },
        Cause::ConfigPush => Findings {
            faults: &[Fault::BadConfigPush],
            onset: 28,
            triggers: &["revision 212"],
            log_lines: &["current revision"],
            ..Findings::default()
        },
        Cause::ExpiredCertificate => Findings {
            faults: &[Fault::ExpiredCertificate],
            onset: 30,
            triggers: &[NO_CHANGE, "api v5.2.0"],
            log_lines: &["handshake failed"],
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
    if cause() == Cause::BadPod {
        slos_hold_when_it_happens_again();
        slos_hold_on_a_similar_day();
        the_api_behaves_as_the_runbook_describes();
    }
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    on_call().collect_evidence();
}
