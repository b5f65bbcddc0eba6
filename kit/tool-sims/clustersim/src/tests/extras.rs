use super::{SAMPLE, WEB, extended};
use crate::{Cluster, Manifests, Program};

const SHOP: Program = Program::SHOP;

fn object(version: &str, kind: &str, spec: &str) -> String {
    format!("{{apiVersion: {version}, kind: {kind}, metadata: {{name: extra}}, spec: {spec}}}")
}

fn cpu_target(manifests: &Manifests) -> Result<i64, String> {
    Cluster::new(manifests, SHOP)?.cpu_target()
}

#[test]
fn references_are_resolved_in_the_namespace_of_the_deployment() {
    let text = SAMPLE.replace(
        "metadata: {name:",
        "metadata: {namespace: kube-public, name:",
    );
    let moved = Manifests::apply(&text).unwrap();
    assert_eq!(moved.route("front", 80), Ok(8080));
    moved.launch(&WEB).unwrap();
    let split = Manifests::apply(&text.replacen("kube-public", "default", 1)).unwrap();
    assert!(split.launch(&WEB).unwrap_err().contains("not found"));
}

#[test]
fn another_deployment_matters_only_if_the_service_selects_it() {
    let with = |app: &str| {
        let template = format!(
            "{{metadata: {{labels: {{app: {app}}}}}, spec: {{containers: [{{name: db, image: db}}]}}}}"
        );
        let spec = format!("{{selector: {{matchLabels: {{app: {app}}}}}, template: {template}}}");
        extended(
            "targetPort: http",
            "targetPort: 8080",
            &object("apps/v1", "Deployment", &spec),
        )
    };
    assert_eq!(with("db").route("front", 80), Ok(8080));
    assert_eq!(cpu_target(&with("db")), Ok(120));
    assert!(
        with("web")
            .route("front", 80)
            .unwrap_err()
            .contains("also matches")
    );
}

#[test]
fn other_containers_contribute_their_requests_and_references() {
    let init = |container| format!("initContainers: [{{name: a, {container}}}]\n      containers:");
    let sidecar = |container| format!("containers:\n      - {{name: a, {container}}}");
    for (to, expected) in [
        (init("image: a"), Ok(120)),
        (
            init("image: a, restartPolicy: Always"),
            Err("missing request"),
        ),
        (
            init("image: a, envFrom: [{secretRef: {name: a}}]"),
            Err("not found"),
        ),
        (init("image: web:1"), Err("second server")),
        (
            sidecar("image: a, resources: {limits: {cpu: 100m}}"),
            Ok(180),
        ),
    ] {
        match (cpu_target(&extended("containers:", &to, "")), expected) {
            (Ok(got), Ok(target)) if got == target => {}
            (Err(why), Err(reason)) if why.contains(reason) => {}
            (got, _) => panic!("{to}: {got:?}"),
        }
    }
}

#[test]
fn a_limit_range_supplies_missing_requests() {
    let range = object(
        "v1",
        "LimitRange",
        "{limits: [{type: Container, defaultRequest: {cpu: 1}}]}",
    );
    assert_eq!(cpu_target(&extended("cpu: 200m", "", &range)), Ok(600));
    assert_eq!(cpu_target(&extended("", "", &range)), Ok(120));
}

#[test]
fn a_version_1_autoscaler_has_a_cpu_target() {
    let (start, end) = (
        SAMPLE.find("  metrics:").unwrap(),
        SAMPLE.rfind("---").unwrap(),
    );
    let text = SAMPLE.replace(
        &SAMPLE[start..end],
        "  targetCPUUtilizationPercentage: 50\n",
    );
    let manifests = Manifests::apply(&text.replace("autoscaling/v2", "autoscaling/v1")).unwrap();
    assert_eq!(Cluster::new(&manifests, WEB).unwrap().cpu_target(), Ok(100));
}

#[test]
fn a_network_policy_must_allow_the_port_of_the_pod() {
    for (spec, allowed) in [
        ("{podSelector: {}}", false),
        ("{podSelector: {}, policyTypes: [Egress]}", true),
        ("{podSelector: {matchLabels: {app: db}}}", true),
        ("{ingress: [{from: [{podSelector: {}}]}]}", true),
        ("{ingress: [{ports: [{port: http}]}]}", true),
        ("{ingress: [{ports: [{port: 8000, endPort: 9000}]}]}", true),
        ("{ingress: [{ports: [{port: 80}]}]}", false),
    ] {
        let manifests = extended(
            "",
            "",
            &object("networking.k8s.io/v1", "NetworkPolicy", spec),
        );
        assert_eq!(manifests.route("front", 80).is_ok(), allowed, "{spec}");
    }
}

#[test]
fn a_read_write_once_claim_keeps_the_pods_on_one_node() {
    let volume = "persistentVolumeClaim: {claimName: extra}";
    extended("emptyDir: {}", volume, "")
        .launch(&SHOP)
        .unwrap_err();
    for (mode, ready) in [("ReadWriteMany", 3), ("ReadWriteOnce", 1)] {
        let spec = format!("{{accessModes: [{mode}], resources: {{requests: {{storage: 1Gi}}}}}}");
        let manifests = extended(
            "emptyDir: {}",
            volume,
            &object("v1", "PersistentVolumeClaim", &spec),
        );
        assert_eq!(manifests.launch(&SHOP).unwrap().writable, ["/tmp"]);
        let mut cluster = Cluster::new(&manifests, SHOP).unwrap();
        cluster.run(60);
        assert_eq!(cluster.ready(), ready, "{mode}");
    }
}

#[test]
fn the_binary_can_be_named_in_a_command_or_a_probe() {
    let from = "livenessProbe: {httpGet: {path: /healthz, port: http}}";
    let to = "command: [/shop]\n        livenessProbe: {exec: {command: [/shop, --check]}}";
    let mut cluster = Cluster::new(&extended(from, to, ""), SHOP).unwrap();
    cluster.run(60);
    assert_eq!((cluster.ready(), cluster.record.restarts), (3, 0));
    cluster.hang();
    assert!(cluster.run_until(60, |cluster| cluster.record.restarts > 0));
}
