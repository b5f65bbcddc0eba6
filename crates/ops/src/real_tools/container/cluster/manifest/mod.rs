//! Adapts the learner's manifest to one run: its image, its Secrets and a namespace that others can't see.
//!
//! Everything that decides whether the pod works stays as they wrote it.

use std::collections::BTreeMap;

use backlings_course::ContainerCheck;
use backlings_judge::external::secret;
use serde_json::{Map, Value, json};

use crate::real_tools::container::fault::Fault;

const WORKLOADS: [&str; 2] = ["Deployment", "StatefulSet"];

/// The other kinds that a workload can need. All of them are deleted along with their namespace.
const DEPENDENCIES: [&str; 5] = [
    "ConfigMap",
    "PersistentVolumeClaim",
    "Secret",
    "Service",
    "ServiceAccount",
];

const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

/// What to apply.
#[derive(Debug)]
pub(super) struct Manifest {
    /// The workload comes last, so that its pod finds whatever it refers to.
    pub(super) objects: Vec<Value>,
    pub(super) endpoint: Endpoint,
    /// The objects that aren't applied, as in `Ingress/conduit`.
    pub(super) left_out: Vec<String>,
}

/// The Service through which to send requests.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Endpoint {
    pub(super) service: String,
    pub(super) port: u64,
}

impl Manifest {
    /// Adapts `objects` so that they run `image`, whose own port is `image_port`.
    pub(super) fn new(
        objects: Vec<Value>,
        image: &str,
        image_port: u16,
        check: &ContainerCheck,
    ) -> Result<Self, Fault> {
        let (mut objects, mut left_out): (Vec<_>, Vec<_>) = objects
            .into_iter()
            .partition(|object| DEPENDENCIES.contains(&text(&object["kind"])));

        let is_workload = |object: &Value| {
            WORKLOADS.contains(&text(&object["kind"]))
                && object["spec"]["template"]["spec"]["containers"][0].is_object()
        };
        let Some(index) = left_out.iter().position(is_workload) else {
            let what = "The manifest has no Deployment or StatefulSet with a container.";
            return Err(Fault::new(what));
        };
        let mut workload = left_out.remove(index);

        let endpoint = endpoint(&objects, &workload["spec"]["template"], image_port)?;
        let pod = &mut workload["spec"]["template"]["spec"];
        replace_image(pod, image);
        objects.extend(missing_secrets(pod, &objects, check));
        objects.push(workload);
        for object in &mut objects {
            isolate(object, &left_out);
        }

        let describe = |object: &Value| format!("{}/{}", text(&object["kind"]), name(object));
        Ok(Self {
            objects,
            endpoint,
            left_out: left_out.iter().map(describe).collect(),
        })
    }
}

/// Finds a Service that selects the pod. Of several ports, it prefers the one that leads to `PORT`.
fn endpoint(objects: &[Value], template: &Value, image_port: u16) -> Result<Endpoint, Fault> {
    let labels = &template["metadata"]["labels"];
    let container = &template["spec"]["containers"][0];
    let own_port = items(&container["env"]).find(|variable| variable["name"] == "PORT");
    let own_port = own_port.and_then(|variable| text(&variable["value"]).parse().ok());
    let own_port = Value::from(own_port.unwrap_or(image_port));

    let mut candidates = Vec::new();
    for service in objects.iter().filter(|it| it["kind"] == "Service") {
        let selector = service["spec"]["selector"].as_object();
        let selects_pod = selector.is_some_and(|selector| {
            !selector.is_empty() && selector.iter().all(|(key, value)| labels[key] == *value)
        });
        if selects_pod {
            candidates.extend(items(&service["spec"]["ports"]).map(|port| (service, port)));
        }
    }

    let preferred = candidates
        .iter()
        .find(|(_, port)| target_port(port, container) == Some(&own_port));
    let Some((service, port)) = preferred.or(candidates.first()) else {
        return Err(Fault::new(format!(
            "No Service has a port and a selector that matches the pod's labels, {labels}."
        )));
    };

    if target_port(port, container).is_none() {
        return Err(Fault::new(format!(
            "The Service's targetPort is {}, but the container has no port with that name.",
            port["targetPort"]
        )));
    }
    Ok(Endpoint {
        service: name(service).into(),
        port: port["port"].as_u64().unwrap_or_default(),
    })
}

/// Returns the number of the container's port to which a Service's port leads.
fn target_port<'a>(port: &'a Value, container: &'a Value) -> Option<&'a Value> {
    match &port["targetPort"] {
        Value::Null => Some(&port["port"]),
        Value::String(name) => {
            let named = items(&container["ports"]).find(|port| port["name"] == **name)?;
            Some(&named["containerPort"])
        }
        number => Some(number),
    }
}

/// Gives `image` to the first container, and to every other one that has the same image.
fn replace_image(pod: &mut Value, image: &str) {
    let own_image = text(&pod["containers"][0]["image"]).to_string();
    // `Always` is right for an image in a registry. For any other, it is a mistake that the pod should show.
    let is_in_registry = own_image.contains('/') && !own_image.starts_with("localhost/");

    for list in CONTAINER_LISTS {
        for container in objects_in(pod.get_mut(list)) {
            if container.get("image").map(text) != Some(own_image.as_str()) {
                continue;
            }
            container.insert("image".into(), image.into());
            if is_in_registry {
                container.remove("imagePullPolicy");
            }
        }
    }
}

/// Returns the Secrets that the pod requires but that the manifest leaves to be created separately.
fn missing_secrets(pod: &Value, objects: &[Value], check: &ContainerCheck) -> Vec<Value> {
    let mut secrets: BTreeMap<&str, BTreeMap<&str, String>> = BTreeMap::new();
    for container in CONTAINER_LISTS.iter().flat_map(|list| items(&pod[list])) {
        for variable in items(&container["env"]) {
            let reference = &variable["valueFrom"]["secretKeyRef"];
            let known_value = check.env.get(text(&variable["name"])).cloned();
            if reference.is_object() && (known_value.is_some() || reference["optional"] != true) {
                let data = secrets.entry(text(&reference["name"])).or_default();
                data.insert(text(&reference["key"]), known_value.unwrap_or_else(secret));
            }
        }

        for source in items(&container["envFrom"]) {
            if let Some(name) = source["secretRef"]["name"].as_str() {
                let data = secrets.entry(name).or_default();
                for variable in &check.secrets {
                    let key = variable.strip_prefix(text(&source["prefix"]));
                    data.extend(key.zip(check.env.get(variable).cloned()));
                }
            }
        }
    }

    for volume in items(&pod["volumes"]) {
        if let Some(name) = volume["secret"]["secretName"].as_str() {
            let keys = items(&volume["secret"]["items"]).map(|item| text(&item["key"]));
            let data = secrets.entry(name).or_default();
            data.extend(keys.map(|key| (key, secret())));
        }
    }

    secrets.retain(|name, _| !has(objects, "Secret", name));
    let object = |(name, data)| {
        json!({
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": name},
            "stringData": data,
        })
    };
    secrets.into_iter().map(object).collect()
}

/// Removes whatever ties an object to the rest of the cluster, where the learner may be running their own
/// copy of it.
fn isolate(object: &mut Value, left_out: &[Value]) {
    if let Some(metadata) = object.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.remove("namespace");
    }

    match text(&object["kind"]) {
        "Service" => {
            for port in objects_in(object.pointer_mut("/spec/ports")) {
                port.remove("nodePort");
            }
        }
        "PersistentVolumeClaim" => use_default_storage(object.get_mut("spec"), left_out),
        _ => {
            for claim in objects_in(object.pointer_mut("/spec/volumeClaimTemplates")) {
                use_default_storage(claim.get_mut("spec"), left_out);
            }
        }
    }
}

/// Makes a claim use the default storage class, if its own class or volume has been left out.
fn use_default_storage(spec: Option<&mut Value>, left_out: &[Value]) {
    let Some(spec) = spec else {
        return;
    };

    let has_own_volume = left_out.iter().any(|it| it["kind"] == "PersistentVolume");
    let has_own_class = has(left_out, "StorageClass", text(&spec["storageClassName"]));
    if let Some(spec) = spec.as_object_mut()
        && (has_own_volume || has_own_class)
    {
        for key in ["selector", "storageClassName", "volumeName"] {
            spec.remove(key);
        }
    }
}

fn has(objects: &[Value], kind: &str, wanted: &str) -> bool {
    let mut objects = objects.iter();
    objects.any(|object| object["kind"] == kind && name(object) == wanted)
}

fn name(object: &Value) -> &str {
    text(&object["metadata"]["name"])
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn objects_in(list: Option<&mut Value>) -> impl Iterator<Item = &mut Map<String, Value>> {
    let items = list.and_then(Value::as_array_mut).into_iter().flatten();
    items.filter_map(Value::as_object_mut)
}

#[cfg(test)]
mod tests;
