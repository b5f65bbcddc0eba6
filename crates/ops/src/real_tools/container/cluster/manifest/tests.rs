use super::*;
use crate::real_tools::container::conduit_check;

const IMAGE: &str = "localhost/built:test";

fn deployment(pod: Value) -> Value {
    json!({
        "kind": "Deployment",
        "metadata": {"name": "app", "namespace": "production"},
        "spec": {"template": {"metadata": {"labels": {"app": "a"}}, "spec": pod}},
    })
}

fn service(selector: &str, ports: Value) -> Value {
    json!({
        "kind": "Service",
        "metadata": {"name": "web"},
        "spec": {"selector": {"app": selector}, "ports": ports},
    })
}

fn adapt(objects: Vec<Value>) -> Result<Manifest, Fault> {
    Manifest::new(objects, IMAGE, 8080, &conduit_check())
}

/// Adapts a manifest that has a pod with this spec, a Service and the `others`.
fn with_pod(pod: Value, others: &[Value]) -> Manifest {
    let ports = json!([{"port": 80, "targetPort": 8080, "nodePort": 30080}]);
    adapt([&[deployment(pod), service("a", ports)], others].concat()).unwrap()
}

fn find<'m>(manifest: &'m Manifest, kind: &str) -> Vec<&'m Value> {
    Vec::from_iter(manifest.objects.iter().filter(|it| it["kind"] == kind))
}

fn pod_of(manifest: &Manifest) -> &Value {
    &manifest.objects.last().unwrap()["spec"]["template"]["spec"]
}

#[test]
fn only_the_containers_with_the_services_image_get_the_new_one() {
    let pod = json!({
        "initContainers": [{"image": "conduit:1"}, {"image": "busybox:1"}],
        "containers": [{"image": "conduit:1"}],
    });

    let expected = json!({
        "initContainers": [{"image": IMAGE}, {"image": "busybox:1"}],
        "containers": [{"image": IMAGE}],
    });
    assert_eq!(*pod_of(&with_pod(pod, &[])), expected);
}

#[test]
fn the_pull_policy_is_only_dropped_for_an_image_in_a_registry() {
    for (image, policy) in [
        ("conduit:1", json!("Always")),
        ("localhost/conduit:1", json!("Always")),
        ("registry.example/ada/conduit:1", Value::Null),
    ] {
        let pod = json!({"containers": [{"image": image, "imagePullPolicy": "Always"}]});
        let manifest = with_pod(pod, &[]);
        let container = &pod_of(&manifest)["containers"][0];
        assert_eq!(container["imagePullPolicy"], policy, "{image}");
    }
}

#[test]
fn a_secret_is_created_unless_the_manifest_has_it_or_it_is_optional() {
    let from = |variable: &str, secret: &str, is_optional: bool| {
        let reference = json!({"name": secret, "key": "k", "optional": is_optional});
        json!({"name": variable, "valueFrom": {"secretKeyRef": reference}})
    };
    let pod = json!({"containers": [{
        "env": [from("TOKEN_SECRET", "a", false), from("B", "own", false), from("C", "c", true)],
        "envFrom": [{"secretRef": {"name": "whole"}}],
    }]});
    let own = json!({"kind": "Secret", "metadata": {"name": "own"}, "stringData": {}});

    let manifest = with_pod(pod, &[own]);

    let secrets = find(&manifest, "Secret").into_iter();
    let secrets = Value::from_iter(secrets.map(|it| (name(it), it["stringData"].clone())));
    let value = &conduit_check().env["TOKEN_SECRET"];
    let expected = json!({"own": {}, "a": {"k": value}, "whole": {"TOKEN_SECRET": value}});
    assert_eq!(secrets, expected);
}

#[test]
fn nothing_is_applied_outside_the_namespace() {
    let object = |kind: &str| json!({"kind": kind, "metadata": {"name": "x"}});
    let claim = json!({
        "kind": "PersistentVolumeClaim",
        "spec": {"storageClassName": "manual", "volumeName": "x", "accessModes": []},
    });
    let others = [object("Namespace"), object("PersistentVolume"), claim];

    let manifest = with_pod(json!({"containers": [{}]}), &others);

    assert_eq!(manifest.left_out, ["Namespace/x", "PersistentVolume/x"]);
    let applied = Value::from(manifest.objects).to_string();
    for text in ["production", "nodePort", "manual", "volumeName"] {
        assert!(!applied.contains(text), "{applied}");
    }
}

#[test]
fn a_storage_class_that_the_manifest_doesnt_define_stays() {
    let claim = json!({"kind": "PersistentVolumeClaim", "spec": {"storageClassName": "gp2"}});
    let manifest = with_pod(json!({"containers": [{}]}), std::slice::from_ref(&claim));
    assert_eq!(find(&manifest, "PersistentVolumeClaim"), [&claim]);
}

#[test]
fn requests_go_to_the_service_port_that_leads_to_the_containers_port() {
    let workload = deployment(json!({"containers": [{
        "env": [{"name": "PORT", "value": "3000"}],
        "ports": [{"name": "http", "containerPort": 3000}],
    }]}));
    let ports = json!([{"port": 9090}, {"port": 80, "targetPort": "http"}]);

    let endpoint = adapt(vec![workload, service("a", ports)]).unwrap().endpoint;

    assert_eq!((endpoint.service.as_str(), endpoint.port), ("web", 80));
}

#[test]
fn a_manifest_that_no_request_could_reach_is_rejected() {
    let workload = || deployment(json!({"containers": [{}]}));
    let named_port = json!([{"port": 80, "targetPort": "htp"}]);
    for (objects, expected) in [
        (
            vec![json!("text"), json!({"kind": "Deployment"})],
            "no Deployment",
        ),
        (vec![workload()], "No Service"),
        (
            vec![workload(), service("b", json!([{"port": 80}]))],
            "No Service",
        ),
        (vec![workload(), service("a", named_port)], "\"htp\""),
    ] {
        let message = adapt(objects).unwrap_err().message;
        assert!(message.contains(expected), "{message}");
    }
}
