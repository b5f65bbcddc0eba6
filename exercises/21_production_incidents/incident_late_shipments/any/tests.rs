//! The on-call version's targets and findings. Reading this file will spoil the investigation.

use prodsim::handover::{Fault, Findings, NO_CHANGE};
use prodsim::{OnCall, Trace};

include!("scenarios.rs");

fn on_call() -> OnCall {
    OnCall::new(incident(), rust_evidence, learner_files::read_bytes)
        .at_most(0, 30, "valid orders are late")
        .forbidding("valid order is lost", lost_orders)
}

/// Counts the orders that the consumer went past without sending them to the warehouse or to support.
fn lost_orders(sim: &Simulation) -> usize {
    let requests = sim.upstream_named("warehouse").received().into_iter();
    let mut handled = Vec::from_iter(requests.map(|(_, it)| format!("order-{}", id_in(&it))));
    handled.extend(
        sim.topic_named("orders-dlq")
            .records()
            .into_iter()
            .map(|it| it.key),
    );
    let is_missing = |record: &&Record| !handled.contains(&record.key);
    let records = sim.topic_named("orders").records();
    let partitions = records.chunk_by(|a, b| a.partition == b.partition);
    partitions
        .flat_map(|it| it.iter().rev().skip_while(is_missing))
        .filter(is_missing)
        .count()
}

fn partition(trace: &Trace) -> Vec<String> {
    let numbers = trace.attribute("partition").into_iter();
    numbers
        .flat_map(|it| {
            [
                format!("partition {it}"),
                format!("orders-{it}"),
                format!("p{it}"),
            ]
        })
        .collect()
}

fn findings() -> Findings {
    Findings {
        faults: &[Fault::PoisonMessage],
        onset: 53,
        triggers: &[NO_CHANGE, "checkout v3.9.0", "shipping v1.9.0"],
        is_harmed: |trace| trace.mentions("/shipments/7200"),
        groups: partition,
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
