use sim_common::limitation::pending;

use super::{SAMPLE, changed};
use crate::field::Field;
use crate::{Manifests, ignored, network_policy_spec};

#[test]
fn validation_matches_the_api_server() {
    let mut faults = Vec::new();
    for line in include_str!("answers.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let case = line.replace("\\n", "\n").replace("\\t", "\t");
        let parts: Vec<&str> = case.split('|').collect();
        match (changed(parts[0], parts[1]).map(drop), parts[2]) {
            (Ok(()), "accepted") => {}
            (Err(why), reason) if why.contains(reason) => {}
            (got, _) => faults.push(format!("{line}\n  got {got:?}")),
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_cidr_prefix_is_no_longer_than_its_address() {
    let apply = |block: &str| {
        Manifests::apply(&format!(
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: a}}\n\
             spec: {{ingress: [{{from: [{{ipBlock: {{{block}}}}}]}}]}}"
        ))
    };

    for block in [
        "cidr: 0.0.0.0/0",
        "cidr: 10.0.0.1/32",
        "cidr: '2001:db8::1/128'",
        "cidr: 10.0.0.0/8, except: [10.1.0.0/16]",
    ] {
        assert_eq!(apply(block).err(), None, "{block}");
    }
    for block in [
        "cidr: 10.0.0.0/33",
        "cidr: 10.0.0.0/99",
        "cidr: '2001:db8::/129'",
        "cidr: 10.0.0.0/8, except: [10.1.0.0/99]",
    ] {
        let error = apply(block).expect_err(block);
        assert!(error.contains("must be a valid CIDR value"), "{error}");
    }
}

#[test]
fn common_file_formats_are_accepted() {
    let json = r#"{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}"#;
    for text in [
        format!("\u{feff}{}", SAMPLE.replace('\n', "\r\n")),
        format!("# a\n---\n---\n{SAMPLE}---\n# b"),
        format!("apiVersion: v1\nkind: List\nitems: [{json}]"),
        json.into(),
    ] {
        Manifests::apply(&text).unwrap();
    }
}

#[test]
fn non_objects_are_rejected() {
    for text in ["", "# a", "word", "- 1", "a: [", "a: *b"] {
        assert!(Manifests::apply(text).is_err(), "{text}");
    }
}

#[test]
fn removing_any_line_never_causes_a_panic() {
    for line in SAMPLE.lines() {
        if let Ok(mut cluster) =
            changed(line, "").and_then(|manifests| crate::Cluster::new(&manifests, super::WEB))
        {
            cluster.run(40);
        }
    }
}

#[test]
fn a_network_policy_is_parsed_strictly_without_defaults() {
    assert!(
        network_policy_spec("ingress: [{}]")
            .unwrap()
            .policy_types
            .is_none()
    );
    assert!(
        network_policy_spec("ingress: [{to: []}]")
            .unwrap_err()
            .contains("ingress[0].to")
    );
}

#[test]
fn other_kinds_are_skipped_unless_the_api_server_rejects_them() {
    for (version, kind, accepted) in [
        ("v1", "ResourceQuota", true),
        ("scheduling.k8s.io/v1", "PriorityClass", true),
        ("monitoring.coreos.com/v1", "ServiceMonitor", true),
        ("extensions/v1beta1", "Ingress", false),
        ("networking.k8s.io/v1", "Ingres", false),
        ("apps.k8s.io/v1", "Deployment", false),
    ] {
        let object = format!("{{apiVersion: {version}, kind: {kind}, metadata: {{name: a}}}}");
        match Manifests::apply(&format!("{SAMPLE}---\n{object}")) {
            Ok(_) if accepted => {}
            Err(why) if !accepted && why.contains("no matches for kind") => {}
            got => panic!("{object}: {:?}", got.map(drop)),
        }
    }
}

#[test]
fn a_limitation_is_attributed_to_the_simulator() {
    for (from, to) in [
        (
            "preStop: {sleep: {seconds: 5}}",
            "postStart: {exec: {command: [a]}}",
        ),
        ("image: web:1", "image: web:1\n        args: [a]"),
        (
            "httpGet: {path: /healthz, port: http}",
            "exec: {command: [a]}",
        ),
    ] {
        let cluster = changed(from, to).and_then(|it| crate::Cluster::new(&it, super::WEB));
        let why = cluster.map(drop).unwrap_err();
        assert!(
            why.starts_with("the simulator does not support") && why.contains("a limitation"),
            "{to}: {why}"
        );
    }
}

#[test]
fn what_only_the_kubelet_rejects_is_named() {
    let launch = |from, to| changed(from, to).unwrap().launch(&super::WEB).map(drop);
    for (from, right, wrong, cause) in [
        (
            "emptyDir: {}",
            "emptyDir: {medium: Memory}",
            "emptyDir: {medium: memory}",
            "unknown storage medium",
        ),
        (
            "emptyDir: {}",
            "emptyDir: {sizeLimit: 50M}",
            "emptyDir: {sizeLimit: 50m}",
            "write 50Mi",
        ),
        (
            "cpu: 200m",
            "memory: 67108864000m",
            "memory: 64m",
            "64m is 0.064 bytes",
        ),
        (
            "emptyDir: {}",
            "configMap: {name: settings, items: [{key: COLOUR, path: a}]}",
            "configMap: {name: settings, items: [{key: SHADE, path: a}]}",
            "non-existent config key: SHADE",
        ),
    ] {
        assert_eq!(launch(from, right), Ok(()));
        let why = launch(from, wrong).unwrap_err();
        assert!(why.contains(cause), "{why}");
    }
}

#[test]
fn fields_that_are_not_simulated_are_found() {
    let paths = |from, to| {
        let manifests = changed(from, to).unwrap();
        let objects = manifests.objects().iter().map(Field::root);
        let fields = objects.flat_map(|object| ignored::fields(&object));
        Vec::from_iter(fields.map(|field| field.path))
    };
    let grace = "terminationGracePeriodSeconds: 30";

    assert_eq!(paths(grace, "schedulerName: default-scheduler"), [""; 0]);
    assert_eq!(
        paths(grace, "schedulerName: custom"),
        ["spec.template.spec.schedulerName"]
    );
    assert_eq!(
        paths("selector: {app: web}", "sessionAffinity: ClientIP"),
        ["spec.sessionAffinity"]
    );
    assert_eq!(pending(), None);

    paths(grace, "resources: {limits: {cpu: 1}}");
    assert!(pending().unwrap().contains("pod-level `resources`"));
}
