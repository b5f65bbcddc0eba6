use serde_json::{Value, json};

use super::*;

const IMAGE: &str = "localhost/built:test";

/// Observes one pod whose container has these fields in its spec and in its status.
fn observe(mut container: Value, mut status: Value) -> Observation<'static> {
    container["name"] = "app".into();
    status["name"] = "app".into();
    let pod = json!({
        "metadata": {"name": "app-1"},
        "spec": {"containers": [container]},
        "status": {"phase": "Pending", "containerStatuses": [status]},
    });

    Observation {
        pods: vec![serde_json::from_value(pod).unwrap()],
        warnings: Vec::new(),
        image: IMAGE,
    }
}

fn waiting(reason: &str, message: &str) -> Value {
    json!({"state": {"waiting": {"reason": reason, "message": message}}})
}

fn warned(reason: &str, message: &str) -> Observation<'static> {
    let mut observation = observe(json!({}), waiting("ContainerCreating", ""));
    observation.warnings.push(Warning {
        reason: reason.into(),
        message: message.into(),
        last_timestamp: None,
    });
    observation
}

#[track_caller]
fn fault(problem: Option<Problem>) -> (String, Option<LogSource>) {
    match problem {
        Some(Problem::Fault(fault, log)) => (fault.to_string(), log),
        other => panic!("expected a fault, but got {other:?}"),
    }
}

#[test]
fn a_container_that_has_ended_is_reported_with_its_reason() {
    let start_error = "failed to create task: exec: \"pyhton\": not found";
    for (reason, message, expected) in [
        ("OOMKilled", "", "exceeded its memory limit"),
        (
            "StartError",
            start_error,
            "couldn't start: exec: \"pyhton\"",
        ),
        ("Error", "", "exited with status 3"),
    ] {
        let ending = json!({"terminated": {"reason": reason, "message": message, "exitCode": 3}});
        let (text, log) = fault(observe(json!({}), json!({"state": ending})).problem());

        assert!(text.contains(expected), "{text}");
        assert!(!log.unwrap().is_previous);
    }
}

#[test]
fn a_restart_is_a_fault_even_if_the_pod_is_ready_again() {
    let status = json!({
        "ready": true,
        "state": {"running": {}},
        "lastState": {"terminated": {"reason": "Error", "exitCode": 1}},
    });

    let (_, log) = fault(observe(json!({}), status).problem());

    assert!(log.unwrap().is_previous);
}

#[test]
fn an_init_container_may_end_but_not_fail() {
    for (exit_code, is_problem) in [(0, false), (1, true)] {
        let mut observation = observe(json!({}), waiting("PodInitializing", ""));
        let status = json!({"state": {"terminated": {"exitCode": exit_code}}});
        let statuses = &mut observation.pods[0].status.init_container_statuses;
        statuses.push(serde_json::from_value(status).unwrap());

        assert_eq!(observation.problem().is_some(), is_problem);
    }
}

#[test]
fn a_failed_pull_is_only_a_fault_if_the_manifest_caused_it() {
    for (image, policy, message, is_fault) in [
        (IMAGE, "Always", "connection refused", true),
        (IMAGE, "IfNotPresent", "connection refused", false),
        ("busybox:99", "IfNotPresent", "busybox:99: not found", true),
        ("busybox:1", "Always", "dial tcp: i/o timeout", false),
    ] {
        let container = json!({"image": image, "imagePullPolicy": policy});
        let problem = observe(container, waiting("ErrImagePull", message)).problem();

        let found_fault = matches!(problem.unwrap(), Problem::Fault(..));
        assert_eq!(found_fault, is_fault, "{image} {policy}");
    }
}

#[test]
fn only_the_schedulers_first_sentence_is_shown() {
    let message = "1 Insufficient cpu. no new claims to deallocate, preemption: not helpful.";
    let (text, _) = fault(warned("FailedScheduling", message).problem());
    assert!(text.ends_with(": 1 Insufficient cpu"), "{text}");
}

#[test]
fn a_warning_that_waiting_wont_resolve_ends_the_wait() {
    for (reason, message) in [
        ("FailedScheduling", "1 Insufficient cpu."),
        ("ProvisioningFailed", "storageclass \"gp2\" not found"),
        ("FailedMount", "configmap \"settings\" not found"),
        (
            "FailedCreate",
            "forbidden: serviceaccount \"app\" not found",
        ),
    ] {
        let (text, _) = fault(warned(reason, message).problem());
        assert!(text.ends_with(&format!("{reason}: {message}")), "{text}");
    }
}

#[test]
fn the_warnings_of_an_ordinary_start_are_ignored() {
    for (reason, message) in [
        (
            "FailedScheduling",
            "pod has unbound immediate PersistentVolumeClaims. not found",
        ),
        ("FailedScheduling", "1 node(s) had untolerated taint"),
        ("FailedMount", "configmap \"kube-root-ca.crt\" not found"),
        (
            "FailedCreate",
            "forbidden: serviceaccount \"default\" not found",
        ),
        ("Unhealthy", "Readiness probe failed: connection refused"),
    ] {
        assert_eq!(warned(reason, message).problem(), None, "{message}");
    }

    let unsynced = waiting("CreateContainerConfigError", "failed to sync secret cache");
    assert_eq!(observe(json!({}), unsynced).problem(), None);
}

#[test]
fn a_timeout_is_only_a_fault_if_the_cluster_has_done_its_part() {
    let probe = warned("Unhealthy", "Readiness probe failed: 404");
    let (text, log) = fault(Some(probe.timeout(9)));
    assert!(text.ends_with("Readiness probe failed: 404") && log.is_some());

    let network = warned("FailedCreatePodSandBox", "no CNI plugin");
    assert!(matches!(network.timeout(9), Problem::Cluster(_)));
}
