//! Strict decoding: every field must exist in the Kubernetes API and have the correct type.

use k8s_openapi::api::networking::v1::NetworkPolicySpec;
use k8s_openapi::api::{apps, autoscaling, batch, core, networking, policy, rbac};
use serde::de::DeserializeOwned;
use serde_json::Value;
use sim_common::yaml::{self, Dialect};

use crate::field::Field;
use crate::kinds;

/// Returns the non-empty documents in a file.
pub(crate) fn documents(text: &str) -> Result<Vec<Value>, String> {
    yaml::documents(text, Dialect::Kubectl)
        .map_err(|error| format!("error converting YAML to JSON: {error}"))
}

/// Validates an object against the schema for its `apiVersion` and `kind`. Returns whether the
/// simulator has that schema.
pub(crate) fn check(object: &Value) -> Result<bool, String> {
    fn is<T: DeserializeOwned>(object: &Value) -> Result<(), String> {
        strict::<T>(object).map(drop)
    }
    let root = Field::root(object);
    let (version, kind) = (root.at("apiVersion").text(), root.at("kind").text());
    let decode = match (version, kind) {
        ("", _) => return Err("error validating data: apiVersion not set".into()),
        (_, "") => return Err("error validating data: kind not set".into()),
        ("v1", "ConfigMap") => is::<core::v1::ConfigMap>,
        ("v1", "LimitRange") => is::<core::v1::LimitRange>,
        ("v1", "Namespace") => is::<core::v1::Namespace>,
        ("v1", "PersistentVolumeClaim") => is::<core::v1::PersistentVolumeClaim>,
        ("v1", "Secret") => is::<core::v1::Secret>,
        ("v1", "Service") => is::<core::v1::Service>,
        ("v1", "ServiceAccount") => is::<core::v1::ServiceAccount>,
        ("apps/v1", "Deployment") => is::<apps::v1::Deployment>,
        ("apps/v1", "StatefulSet") => is::<apps::v1::StatefulSet>,
        ("autoscaling/v1", "HorizontalPodAutoscaler") => {
            is::<autoscaling::v1::HorizontalPodAutoscaler>
        }
        ("autoscaling/v2", "HorizontalPodAutoscaler") => {
            is::<autoscaling::v2::HorizontalPodAutoscaler>
        }
        ("batch/v1", "CronJob") => is::<batch::v1::CronJob>,
        ("batch/v1", "Job") => is::<batch::v1::Job>,
        ("networking.k8s.io/v1", "Ingress") => is::<networking::v1::Ingress>,
        ("networking.k8s.io/v1", "NetworkPolicy") => is::<networking::v1::NetworkPolicy>,
        ("policy/v1", "PodDisruptionBudget") => is::<policy::v1::PodDisruptionBudget>,
        ("rbac.authorization.k8s.io/v1", "Role") => is::<rbac::v1::Role>,
        ("rbac.authorization.k8s.io/v1", "RoleBinding") => is::<rbac::v1::RoleBinding>,
        _ => return kinds::skip(version, kind).map(|()| false),
    };
    decode(object).map_err(|why| format!("this cannot be handled as a {kind}: {why}"))?;
    if yaml::among(kind, "StatefulSet CronJob Job Ingress Role RoleBinding") {
        kinds::skip(version, kind)?;
    }
    Ok(true)
}

/// Parses the `spec` of a NetworkPolicy as written, without applying defaults. The error explains
/// why it is invalid.
pub fn network_policy_spec(yaml: &str) -> Result<NetworkPolicySpec, String> {
    strict(documents(yaml)?.first().ok_or("the input is empty")?)
}

fn strict<T: DeserializeOwned>(value: &Value) -> Result<T, String> {
    let mut unknown = Vec::new();
    let mut note = |path: serde_ignored::Path| {
        unknown.push(format!(
            "unknown field {:?}",
            spell(&path).trim_start_matches('.')
        ))
    };
    let decoded =
        serde_path_to_error::deserialize(serde_ignored::Deserializer::new(value, &mut note));
    match decoded {
        Err(error) => Err(format!("cannot unmarshal {error}")),
        Ok(decoded) if unknown.is_empty() => Ok(decoded),
        Ok(_) => Err(format!("strict decoding error: {}", unknown.join(", "))),
    }
}

fn spell(path: &serde_ignored::Path) -> String {
    use serde_ignored::Path;
    match path {
        Path::Root => String::new(),
        Path::Seq { parent, index } => format!("{}[{index}]", spell(parent)),
        Path::Map { parent, key } => format!("{}.{key}", spell(parent)),
        Path::Some { parent }
        | Path::NewtypeStruct { parent }
        | Path::NewtypeVariant { parent } => spell(parent),
    }
}
