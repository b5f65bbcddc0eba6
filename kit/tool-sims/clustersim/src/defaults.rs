//! The defaults that the API server applies to omitted fields.

use serde_json::{Value, json};

use crate::field::Field;
use crate::manifests::namespace;

/// Replaces null values in string maps with empty strings.
pub(crate) fn empty_strings(value: &mut Value) {
    for item in value.as_array_mut().into_iter().flatten() {
        empty_strings(item);
    }
    for (key, below) in value.as_object_mut().into_iter().flatten() {
        if ["data", "stringData", "labels", "annotations"].contains(&key.as_str()) {
            for (_, text) in below.as_object_mut().into_iter().flatten() {
                or(text, "");
            }
        }
        empty_strings(below);
    }
}

/// Applies defaults to a decoded object.
pub(crate) fn fill(object: &mut Value) {
    match object["kind"].as_str() {
        Some("Deployment") => deployment(&mut object["spec"]),
        Some("Service") => service(&mut object["spec"]),
        Some("HorizontalPodAutoscaler") => autoscaler(&mut object["spec"]),
        Some("Job") => pod(&mut object["spec"]["template"]["spec"]),
        Some("CronJob") => pod(&mut object["spec"]["jobTemplate"]["spec"]["template"]["spec"]),
        _ => {}
    }
}

/// Gives each Deployment's containers the default resources of the LimitRanges in its namespace.
pub(crate) fn limit_ranges(objects: &mut [Value]) {
    let ranges = objects.iter().filter(|each| each["kind"] == "LimitRange");
    for range in ranges.cloned().collect::<Vec<_>>() {
        let range = Field::root(&range);
        let limits = range.at("spec.limits").items();
        let Some(limit) = limits
            .iter()
            .find(|each| each.at("type").text() == "Container")
        else {
            continue;
        };
        for object in objects
            .iter_mut()
            .filter(|each| each["kind"] == "Deployment")
        {
            if namespace(&Field::root(object)) != namespace(&range) {
                continue;
            }
            for container in each(&mut object["spec"]["template"]["spec"]["containers"]) {
                for (key, sources) in [
                    ("limits", &["default", "max"][..]),
                    ("requests", &["defaultRequest", "default", "max", "min"]),
                ] {
                    for (name, amount) in sources.iter().flat_map(|key| limit.at(key).entries()) {
                        or(&mut container["resources"][key][name], amount.value.clone());
                    }
                }
            }
        }
    }
}

fn or(value: &mut Value, default: impl Into<Value>) {
    if value.is_null() || *value == "" {
        *value = default.into();
    }
}

/// Applies a default to a field where 0 means "not set".
fn nonzero_or(value: &mut Value, default: impl Into<Value>) {
    if *value == 0 {
        value.take();
    }
    or(value, default);
}

fn each(list: &mut Value) -> &mut [Value] {
    list.as_array_mut()
        .map(Vec::as_mut_slice)
        .unwrap_or_default()
}

/// Applies Deployment defaults, except for `replicas`, because the effect of reapplying a file
/// depends on whether the file sets that field.
fn deployment(spec: &mut Value) {
    or(&mut spec["progressDeadlineSeconds"], 600);
    let strategy = &mut spec["strategy"];
    or(&mut strategy["type"], "RollingUpdate");
    if strategy["type"] == "RollingUpdate" {
        or(&mut strategy["rollingUpdate"]["maxSurge"], "25%");
        or(&mut strategy["rollingUpdate"]["maxUnavailable"], "25%");
    }
    pod(&mut spec["template"]["spec"]);
}

fn pod(pod: &mut Value) {
    or(&mut pod["terminationGracePeriodSeconds"], 30);
    for volume in each(&mut pod["volumes"]) {
        let mut fields = volume.as_object().into_iter().flatten();
        if fields.all(|(key, value)| key == "name" || value.is_null()) {
            volume["emptyDir"] = json!({});
        }
    }
    for key in ["containers", "initContainers"] {
        each(&mut pod[key]).iter_mut().for_each(container);
    }
}

fn container(container: &mut Value) {
    for port in each(&mut container["ports"]) {
        or(&mut port["protocol"], "TCP");
    }
    // Kubernetes applies this default when it creates a pod from the template.
    let resources = &mut container["resources"];
    for (name, limit) in resources["limits"].as_object().cloned().unwrap_or_default() {
        or(&mut resources["requests"][name], limit);
    }
    for name in ["startupProbe", "livenessProbe", "readinessProbe"] {
        let probe = &mut container[name];
        if probe.is_object() {
            nonzero_or(&mut probe["periodSeconds"], 10);
            nonzero_or(&mut probe["timeoutSeconds"], 1);
            nonzero_or(&mut probe["successThreshold"], 1);
            nonzero_or(&mut probe["failureThreshold"], 3);
        }
    }
}

fn service(spec: &mut Value) {
    or(&mut spec["type"], "ClusterIP");
    for port in each(&mut spec["ports"]) {
        or(&mut port["protocol"], "TCP");
        let number = port["port"].clone();
        nonzero_or(&mut port["targetPort"], number);
    }
}

fn autoscaler(spec: &mut Value) {
    or(&mut spec["minReplicas"], 1);
    if each(&mut spec["metrics"]).is_empty() {
        // autoscaling/v1 has this field instead of `metrics`.
        let percent = spec["targetCPUUtilizationPercentage"]
            .as_i64()
            .unwrap_or(80);
        let target = json!({"type": "Utilization", "averageUtilization": percent});
        spec["metrics"] =
            json!([{"type": "Resource", "resource": {"name": "cpu", "target": target}}]);
    }
    let all = json!({"type": "Percent", "value": 100, "periodSeconds": 15});
    let four = json!({"type": "Pods", "value": 4, "periodSeconds": 15});
    let behavior = &mut spec["behavior"];
    or(&mut behavior["scaleUp"]["policies"], json!([four, all]));
    or(&mut behavior["scaleDown"]["policies"], json!([all]));
    or(
        &mut behavior["scaleDown"]["stabilizationWindowSeconds"],
        300,
    );
}
