//! Waits until the controllers, the scheduler and the nodes have nothing left to do.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use crate::control_plane::ControlPlane;
use crate::kinds::{BUDGET, DEPLOYMENT, ENDPOINT_SLICE, POD, REPLICA_SET, SERVICE};
use crate::objects::{
    condition, count, has_lost_owner, is_observed, is_owned_by, is_ready, is_reported, is_starting,
    is_terminating, items, name, newest_replica_set, selects, text,
};

/// Only a machine that is barely responding, or a state that never settles, reaches this limit.
pub(crate) const TIME_LIMIT: Duration = Duration::from_secs(60);

/// Calls `check` until it returns a value.
#[track_caller]
pub(crate) fn wait_for<T>(what: &str, check: impl FnMut() -> Option<T>) -> T {
    let Some(value) = subprocess::poll_for(what, TIME_LIMIT, check) else {
        let seconds = TIME_LIMIT.as_secs();
        let message = format!("timed out after {seconds} s. While testing: waiting for {what}");
        panic!("{}", test_events::Kind::Timeout.of(message));
    };
    value
}

/// The scenario's objects, once they have stopped changing.
pub(crate) struct Objects {
    pub deployments: Vec<Value>,
    pub replica_sets: Vec<Value>,
    pub pods: Vec<Value>,
    pub services: Vec<Value>,
    pub endpoint_slices: Vec<Value>,
}

pub(crate) fn settle(plane: &ControlPlane) -> Objects {
    wait_for("the pods and the endpoints to settle", || {
        read_if_settled(plane)
    })
}

/// Reads each owner before its dependents, and stops at the first sign of work in progress.
fn read_if_settled(plane: &ControlPlane) -> Option<Objects> {
    let api = &plane.api;
    let deployments = all(api.list(DEPLOYMENT), |it| {
        is_observed(it) && !is_terminating(it)
    })?;
    let replica_sets = all(api.list(REPLICA_SET), |it| {
        is_observed(it) && !has_lost_owner(it, DEPLOYMENT, &deployments)
    })?;
    let pods = all(api.list(POD), |pod| {
        let is_held = plane.kubelet.is_holding() && is_starting(pod);
        !is_terminating(pod)
            && (has_outcome(pod) || is_held)
            && !has_lost_owner(pod, REPLICA_SET, &replica_sets)
    })?;
    let deployments = all(deployments, |it| has_finished(it, &replica_sets, &pods))?;

    let endpoint_slices = api.list(ENDPOINT_SLICE);
    let services = all(api.list(SERVICE), |it| {
        has_endpoints(it, &endpoint_slices, &pods)
    })?;
    all(api.list(BUDGET), |budget| has_counted(budget, &pods))?;

    Some(Objects {
        deployments,
        replica_sets,
        pods,
        services,
        endpoint_slices,
    })
}

/// Returns the objects if all of them meet a condition.
fn all(objects: Vec<Value>, holds: impl Fn(&Value) -> bool) -> Option<Vec<Value>> {
    objects.iter().all(holds).then_some(objects)
}

fn has_outcome(pod: &Value) -> bool {
    let is_unschedulable = condition(pod, "PodScheduled")["status"] == "False";
    is_reported(pod) || is_unschedulable
}

/// Returns whether a rollout is complete, or is stuck.
fn has_finished(deployment: &Value, replica_sets: &[Value], pods: &[Value]) -> bool {
    if deployment["spec"]["paused"] == true
        || condition(deployment, "ReplicaFailure")["status"] == "True"
    {
        return true;
    }
    let Some(newest) = newest_replica_set(deployment, replica_sets) else {
        return false;
    };

    let pods_of = |replica_set| pods.iter().filter(move |pod| is_owned_by(pod, replica_set));
    let owned = || replica_sets.iter().filter(|it| is_owned_by(it, deployment));
    if owned().any(|it| pods_of(it).count() != count(&it["spec"]["replicas"])) {
        return false;
    }

    let wanted = count(&deployment["spec"]["replicas"]);
    let total: usize = owned().map(|it| pods_of(it).count()).sum();
    let is_complete = pods_of(newest).count() == wanted && total == wanted;
    is_complete || pods_of(newest).any(|pod| !is_ready(pod))
}

/// Returns whether a Service's EndpointSlices match the pods that it selects.
fn has_endpoints(service: &Value, slices: &[Value], pods: &[Value]) -> bool {
    let spec = &service["spec"];
    if spec["selector"].is_null() || spec["type"] == "ExternalName" {
        return true;
    }

    let selector = json!({"matchLabels": spec["selector"]});
    let selected = pods
        .iter()
        .filter(|pod| selects(&selector, pod) && pod["status"]["podIP"].is_string());
    let expected = selected.map(|pod| {
        (
            name(pod),
            is_ready(pod) || spec["publishNotReadyAddresses"] == true,
        )
    });

    let slices = slices.iter().filter(|slice| is_owned_by(slice, service));
    let endpoints = slices.flat_map(|slice| items(&slice["endpoints"]));
    let actual = endpoints.map(|it| {
        (
            text(&it["targetRef"]["name"]),
            it["conditions"]["ready"] == true,
        )
    });

    BTreeSet::from_iter(expected) == BTreeSet::from_iter(actual)
}

/// Returns whether a PodDisruptionBudget's status matches the pods that it selects.
fn has_counted(budget: &Value, pods: &[Value]) -> bool {
    let selected = Vec::from_iter(
        pods.iter()
            .filter(|pod| selects(&budget["spec"]["selector"], pod)),
    );
    let ready = selected.iter().filter(|pod| is_ready(pod)).count();

    let status = &budget["status"];
    is_observed(budget)
        && count(&status["currentHealthy"]) == ready
        && status["disruptedPods"].is_null()
}
