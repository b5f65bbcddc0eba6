use serde_json::{Value, json};

use super::events::events;
use super::logs::{Reply, reply};
use super::record::Record;
use super::status::pod_status;

/// Starts a pod named `pod`, whose only container is named `app`.
fn start(mut container: Value, sources: &[Value]) -> Record {
    container["name"] = "app".into();
    let pod = json!({"metadata": {"name": "pod", "uid": "1"}, "spec": {"containers": [container]}});
    let mut record = Record::new(&pod, "192.0.2.10".into());
    assert!(record.start(sources));
    record
}

/// Returns the reasons for the container's state and last state, and its first warning.
fn summary(record: &Record) -> String {
    let status = &pod_status(record)["containerStatuses"][0];
    let state = match status["state"]["waiting"]["reason"].as_str() {
        Some(reason) => reason,
        None if status["ready"] == true => "Ready",
        None => "Running",
    };
    let last_state = status["lastState"]["terminated"]["reason"].as_str();

    let (container, fate) = record.containers().next().unwrap();
    let events = events(record, container, fate);
    let warning = events
        .iter()
        .find(|it| it.is_warning && it.reason != "BackOff");
    let parts = [
        Some(state),
        last_state,
        warning.map(|it| it.message.as_str()),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}

fn probed(kind: &str, path: &str, port: Value) -> Value {
    json!({
        "image": "catalog:2.4.1",
        "ports": [{"name": "http", "containerPort": 8080}],
        kind: {"httpGet": {"scheme": "HTTP", "path": path, "port": port}},
    })
}

#[test]
fn each_mistake_has_the_status_and_the_event_of_a_real_node() {
    for (container, expected) in [
        (probed("readinessProbe", "/readyz", json!("http")), "Ready"),
        (json!({"image": "docker.io/library/catalog:2.4.1"}), "Ready"),
        (
            json!({"image": "catalog:9"}),
            "ImagePullBackOff, Failed to pull image \"catalog:9\"",
        ),
        (
            json!({"image": "catalog:9", "imagePullPolicy": "Never"}),
            "ErrImageNeverPull",
        ),
        (json!({"image": "shop:1.0"}), "CrashLoopBackOff, Error"),
        (
            json!({"image": "shop:1.0", "command": ["sh"]}),
            "CrashLoopBackOff, StartError",
        ),
        (
            json!({"image": "thumbnails:1.2.0", "resources": {"limits": {"memory": "339Mi"}}}),
            "CrashLoopBackOff, OOMKilled",
        ),
        (
            probed("livenessProbe", "/live", json!(8080)),
            "CrashLoopBackOff, Completed, Liveness probe failed: HTTP probe failed with statuscode: 404",
        ),
        (
            probed("readinessProbe", "/readyz", json!(80)),
            "Running, Readiness probe failed: Get \"http://192.0.2.10:80/readyz\": dial tcp",
        ),
        (
            probed("readinessProbe", "/", json!("web")),
            "Running, Readiness probe errored",
        ),
        (
            probed("livenessProbe", "/", json!("web")),
            "Ready, Liveness probe errored",
        ),
    ] {
        let summary = summary(&start(container, &[]));
        assert!(summary.starts_with(expected), "{summary}");
    }
}

#[test]
fn only_an_image_from_outside_the_lab_is_explained() {
    for (image, is_explained) in [("nginx", true), ("catalog:9", false)] {
        let summary = summary(&start(json!({"image": image}), &[]));
        assert_eq!(summary.contains("This lab"), is_explained, "{summary}");
    }
}

#[test]
fn a_crash_fails_a_pod_that_is_never_restarted() {
    let mut record = start(json!({"image": "shop:1.0"}), &[]);
    record.pod["spec"]["restartPolicy"] = "Never".into();

    let status = pod_status(&record);
    let container = &status["containerStatuses"][0];
    assert_eq!(status["phase"], "Failed");
    assert_eq!(container["state"]["terminated"]["exitCode"], 1);
    assert_eq!(container["restartCount"], 0);
}

#[test]
fn a_container_starts_once_its_secret_appears() {
    let reference = json!({"secretKeyRef": {"name": "keys", "key": "api"}});
    let container =
        json!({"image": "payments:1.8.0", "env": [{"name": "API_KEY", "valueFrom": reference}]});
    let secret =
        |key: &str| json!({"kind": "Secret", "metadata": {"name": "keys"}, "data": {key: "eA=="}});

    let mut record = start(container, &[]);
    assert_eq!(
        summary(&record),
        "CreateContainerConfigError, Error: secret \"keys\" not found"
    );

    assert!(record.start(&[secret("other")]));
    assert!(summary(&record).ends_with("couldn't find key api in Secret default/keys"));

    assert!(record.start(&[secret("api")]));
    assert_eq!(summary(&record), "Ready");
}

#[test]
fn logs_depend_on_the_containers_state() {
    let logs = |image: &str, query: &str| {
        let record = start(json!({"image": image}), &[]);
        reply(
            &format!("/containerLogs/default/pod/app?{query}"),
            [&record].into_iter(),
        )
    };

    assert_eq!(
        logs("shop:1.0", "previous=true&tailLines=1"),
        Reply::Log("FATAL the environment variable CURRENCY is not set\n".into())
    );
    assert_eq!(
        logs("admin:3.1", "follow=true&tailLines=0"),
        Reply::OpenLog(String::new())
    );
    assert_eq!(
        logs("admin:3.1", "previous=true"),
        Reply::Error("previous terminated container \"app\" in pod \"pod\" not found".into())
    );
    assert_eq!(
        logs("admin:9", ""),
        Reply::Error("container \"app\" in pod \"pod\" is waiting to start: trying and failing to pull image".into())
    );
}
