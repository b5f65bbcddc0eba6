//! Tests the stage that runs in a cluster, with scripts in place of Docker, kind and kubectl.

use std::fs;

use serde_json::{Value, json};

use super::stage::{self, assert_run, command, serve_twice};
use super::{calls, install, install_engine};
use crate::support::{TestProject, assert_has, stdout, write};

/// Creates a project with a working cluster. `cases` are branches of kubectl's `case` that take precedence.
fn project(cases: &str) -> TestProject {
    let project = stage::project();
    install_engine(&project, "docker", "");
    install_kind(&project, "docker");

    let home = project.path().display();
    let kubectl = format!(
        r#"cd {home}; echo kubectl "$*" >>calls
case "$*" in
{cases}
"config view"*) cat kubeconfig.json;;
annotate*) cat manifest.json;;
apply*) cp "$3" applied.json;;
"get nodes"*) echo '{{"items": [{{"status": {{"conditions": [{{"type": "Ready", "status": "True"}}]}}}}]}}';;
"get pods"*) cat pods.json;;
"delete pods"*) sed s/first/second/ pods.json >next.json; mv next.json pods.json;;
get*) echo '{{"items": []}}';;
logs*) echo no space in /tmp;;
port-forward*)
    echo ${{4%:*}} >>ports
    until [ -e listening-${{4%:*}} ]; do sleep 0.01; done
    echo Forwarding from; exec tail -f /dev/null;;
esac"#
    );
    install(&project, "kubectl", "v1.34.3", &kubectl);

    let service = json!({
        "kind": "Service",
        "metadata": {"name": "web"},
        "spec": {"selector": {"app": "a"}, "ports": [{"port": 80}]},
    });
    let template = json!({
        "metadata": {"labels": {"app": "a"}},
        "spec": {"containers": [{"image": "counter:1"}]},
    });
    let deployment = json!({"kind": "Deployment", "spec": {"template": template}});
    let manifest = format!("{service}\n{deployment}");
    write(&project.path().join("manifest.json"), &manifest);
    set_server(&project, "https://127.0.0.1:1");
    set_container_status(&project, json!({"name": "app", "ready": true}));
    project
}

/// Installs a kind whose cluster runs in `engine`.
fn install_kind(project: &TestProject, engine: &str) {
    let body = format!(
        r#"echo kind "$*" @ $KIND_EXPERIMENTAL_PROVIDER >>~/calls
echo using a provider >&2
if [ "$1 $KIND_EXPERIMENTAL_PROVIDER" = "get {engine}" ]; then echo the-node; fi"#
    );
    install(project, "kind", "v0.31.0", &body);
}

fn set_server(project: &TestProject, server: &str) {
    let config = json!({"clusters": [{"cluster": {"server": server}}]});
    write(&project.path().join("kubeconfig.json"), &config.to_string());
}

fn set_container_status(project: &TestProject, status: Value) {
    let pod = json!({
        "metadata": {"name": "app-1", "uid": "first"},
        "spec": {"containers": [{"name": "app"}]},
        "status": {"containerStatuses": [status]},
    });
    let pods = json!({"items": [pod]}).to_string();
    write(&project.path().join("pods.json"), &pods);
}

#[track_caller]
fn assert_cleaned_up(calls: &str) {
    let expected = [
        " image rm ",
        " exec the-node crictl rmi localhost/backlings-",
        "kubectl delete namespaces --selector=backlings-owner=backlings-",
    ];
    for (call, text) in calls.lines().rev().zip(expected) {
        assert!(call.contains(text), "{calls}");
    }
}

#[test]
fn the_built_image_is_deployed_and_its_data_outlives_the_pod() {
    let project = project("");
    serve_twice(&project, false);

    assert_run(&project, "deployed", "passed", "");

    let applied = fs::read_to_string(project.path().join("applied.json")).unwrap();
    assert_has(&applied, "\"image\":\"localhost/backlings-");
    let calls = calls(&project);
    assert_has(&calls, "image.tar --name backlings @ docker\n");
    assert_has(&calls, "/.kube/course --context=kind-backlings\n");
    assert_has(
        &calls,
        "delete pods --all --wait=false --namespace backlings-",
    );
    assert_cleaned_up(&calls);
}

#[test]
fn data_that_doesnt_outlive_the_pod_fails() {
    let project = project("");
    serve_twice(&project, true);

    let report = assert_run(&project, "deployed", "tests_failed", "has lost the data");

    assert_has(&report["failures"].to_string(), "the_data_outlives_the_pod");
}

#[test]
fn a_crash_is_reported_with_its_log_by_the_engine_that_has_the_cluster() {
    let project = project("");
    install_engine(&project, "podman", "");
    install_kind(&project, "podman");
    let state = json!({"terminated": {"reason": "Error", "exitCode": 1}});
    set_container_status(&project, json!({"name": "app", "state": state}));

    assert_run(&project, "deployed", "tests_failed", "no space in /tmp");

    let calls = calls(&project);
    assert!(calls.contains("podman build") && !calls.contains("docker build"));
    assert_cleaned_up(&calls);
}

#[test]
fn a_log_that_a_restart_has_removed_is_read_from_the_next_instance() {
    let project = project("logs*--previous*) echo unable to retrieve container logs;;");
    let last_state = json!({"terminated": {"reason": "Error", "exitCode": 1}});
    set_container_status(&project, json!({"name": "app", "lastState": last_state}));

    assert_run(&project, "deployed", "tests_failed", "no space in /tmp");
}

#[test]
fn only_a_rejected_manifest_is_the_learners_fault() {
    for (command, error, verdict) in [
        ("annotate", "error parsing line 3", "tests_failed"),
        ("apply", "unknown field replica", "tests_failed"),
        ("apply", "Unable to connect to the server", "environment"),
        ("'get pods'", "etcdserver: leader changed", "environment"),
    ] {
        let project = project(&format!("{command}*) echo {error} >&2; exit 1;;"));
        assert_run(&project, "deployed", verdict, error);
        assert_cleaned_up(&calls(&project));
    }
}

#[test]
fn without_a_cluster_the_command_that_creates_it_is_shown() {
    let project = project("");
    install_kind(&project, "none");
    let create = "`kind create cluster --name backlings --kubeconfig ~/.kube/course`";

    assert_run(&project, "deployed", "environment", create);

    let doctor = command(&project, &["doctor"]).output().unwrap();
    assert_has(&stdout(&doctor), create);
    assert!(!calls(&project).contains(" build "));
}

#[test]
fn a_server_that_isnt_on_loopback_is_never_contacted() {
    let project = project("");
    set_server(&project, "https://192.0.2.1:6443");

    assert_run(&project, "deployed", "environment", "192.0.2.1");

    let calls = calls(&project);
    assert_eq!(calls.matches("kubectl ").count(), 1, "{calls}");
    assert_has(&calls, "kubectl config view");
}

#[test]
fn the_learners_own_kubeconfig_is_ignored() {
    let project = project("'get nodes'*) cat $KUBECONFIG >used; exit 1;;");
    let own = project.path().join("own-kubeconfig");
    write(&own, "another cluster");

    let mut run = command(&project, &["run", "deployed"]);
    run.env("KUBECONFIG", own).output().unwrap();

    let used = fs::read_to_string(project.path().join("used")).unwrap();
    assert_has(&used, "\"https://127.0.0.1:1\"");
}

#[test]
fn ctrl_c_removes_the_namespace_and_the_image() {
    let project = project("'get pods'*) kill -INT $PPID; echo '{\"items\": []}';;");

    let output = command(&project, &["run", "deployed"]).output().unwrap();

    assert_eq!(output.status.code(), Some(130));
    assert_cleaned_up(&calls(&project));
}
