//! Parses and validates the manifest, as kubectl and the API server would.

use clustersim::Manifests;
use http_tests::{Value, json};
use k8s_openapi::api::apps::v1::StatefulSet;
use k8s_openapi::api::core::v1::PersistentVolumeClaim;
use serde::Deserialize;

pub const PATH: &str = "k8s/conduit.yaml";

pub fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub fn documents(yaml: &str) -> Vec<Value> {
    let mut objects = Vec::new();
    for document in yaml_serde::Deserializer::from_str(yaml) {
        let parsed = yaml_serde::Value::deserialize(document).and_then(|mut value| {
            value.apply_merge()?;
            Value::deserialize(value)
        });
        let mut object = parsed.unwrap_or_else(|error| panic!("{PATH} isn't valid YAML: {error}"));
        read_octal_modes(&mut object);
        if object["kind"] == "List" {
            objects.extend_from_slice(items(&object["items"]));
        } else if !object.is_null() {
            objects.push(object);
        }
    }
    objects
}

/// kubectl reads a file mode such as `0440` as an octal number, but YAML 1.2 makes it a string.
fn read_octal_modes(value: &mut Value) {
    for item in value.as_array_mut().into_iter().flatten() {
        read_octal_modes(item);
    }
    for (key, field) in value.as_object_mut().into_iter().flatten() {
        match i64::from_str_radix(text(field), 8) {
            Ok(mode) if key == "defaultMode" || key == "mode" => *field = mode.into(),
            _ => read_octal_modes(field),
        }
    }
}

/// Checks the objects as the API server would. The simulator only knows Deployments in the
/// default namespace, so the objects are converted to that form first.
pub fn validate(objects: &[Value]) -> Result<(), String> {
    let mut converted = String::new();
    for object in objects {
        let mut object = match (text(&object["apiVersion"]), text(&object["kind"])) {
            ("v1", "Namespace") => continue,
            ("v1", "PersistentVolumeClaim") => {
                strict::<PersistentVolumeClaim>(object)?;
                validate_claim(object)?;
                continue;
            }
            ("apps/v1", "StatefulSet") => {
                strict::<StatefulSet>(object)?;
                items(&object["spec"]["volumeClaimTemplates"])
                    .iter()
                    .try_for_each(validate_claim)?;
                as_deployment(object)
            }
            _ => object.clone(),
        };
        if let Some(metadata) = object.get_mut("metadata").and_then(Value::as_object_mut) {
            metadata.remove("namespace");
        }
        converted += &format!("---\n{object}\n");
    }
    if converted.is_empty() {
        return Ok(());
    }
    let has_stateful_set = objects.iter().any(|each| each["kind"] == "StatefulSet");
    let kind = if has_stateful_set {
        "The StatefulSet"
    } else {
        "The Deployment"
    };
    Manifests::apply(&converted)
        .map(drop)
        .map_err(|why| why.replace("The Deployment", kind))
}

fn strict<'v, T: Deserialize<'v>>(object: &'v Value) -> Result<(), String> {
    let mut unknown = None;
    let decoded: Result<T, _> = serde_ignored::deserialize(object, |path| {
        unknown = Some(format!(
            "unknown field {}",
            path.to_string().replace("?.", "")
        ));
    });
    match decoded.err().map(|error| error.to_string()).or(unknown) {
        Some(why) => Err(format!("{}: {why}", text(&object["kind"]))),
        None => Ok(()),
    }
}

fn validate_claim(claim: &Value) -> Result<(), String> {
    let spec = &claim["spec"];
    if items(&spec["accessModes"]).is_empty() || spec["resources"]["requests"]["storage"].is_null()
    {
        return Err("a claim needs `accessModes` and `resources.requests.storage`".into());
    }
    Ok(())
}

fn as_deployment(set: &Value) -> Value {
    let spec = &set["spec"];
    let mut template = spec["template"].clone();
    let mut volumes = items(&template["spec"]["volumes"]).to_vec();
    for claim in items(&spec["volumeClaimTemplates"]) {
        volumes.retain(|volume| volume["name"] != claim["metadata"]["name"]);
        volumes.push(json!({"name": claim["metadata"]["name"]}));
    }
    template["spec"]["volumes"] = volumes.into();
    json!({
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": set["metadata"],
        "spec": {"selector": spec["selector"], "template": template},
    })
}
