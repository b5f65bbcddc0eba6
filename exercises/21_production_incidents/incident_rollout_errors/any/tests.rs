//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::OnCall;
use prodsim::handover::{Fault, Findings};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .at_most(0, 30, "requests fail")
        .at_most(1, 10, "charges have no order")
        .excusing(2)
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::UngracefulShutdown],
        onset: 30,
        triggers: &["v4.9.0", "rolled back", "v4.6.0", "Upgrade the cluster"],
        log_lines: &["\"ERROR\"", "\"WARN\"", "\"stopped\"", "container exited"],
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
