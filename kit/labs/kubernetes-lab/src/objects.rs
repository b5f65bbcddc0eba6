//! Reads the fields that many kinds of objects have.

use clustersim::Labels;
use serde_json::Value;

use crate::kinds::Kind;

/// Returns a list's items. A missing list is empty.
pub(crate) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a string. A missing one is empty.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns a number of objects, which the API leaves out if it is 0.
pub(crate) fn count(value: &Value) -> usize {
    value.as_u64().unwrap_or_default() as usize
}

pub(crate) fn name(object: &Value) -> &str {
    text(&object["metadata"]["name"])
}

pub(crate) fn uid(object: &Value) -> &str {
    text(&object["metadata"]["uid"])
}

pub(crate) fn labels(object: &Value) -> Labels {
    serde_json::from_value(object["metadata"]["labels"].clone()).unwrap_or_default()
}

/// Returns whether a label selector matches an object. A missing selector matches nothing.
pub(crate) fn selects(selector: &Value, object: &Value) -> bool {
    let selector = serde_json::from_value(selector.clone());
    selector.is_ok_and(|selector| clustersim::selects(&selector, &labels(object)))
}

pub(crate) fn is_owned_by(object: &Value, owner: &Value) -> bool {
    let references = items(&object["metadata"]["ownerReferences"]);
    references.iter().any(|it| it["uid"] == uid(owner))
}

/// Returns whether an object's owner is of this kind, but isn't among `existing`.
pub(crate) fn has_lost_owner(object: &Value, kind: Kind, existing: &[Value]) -> bool {
    let references = items(&object["metadata"]["ownerReferences"]);
    references.iter().any(|it| it["kind"] == kind.name)
        && !existing.iter().any(|owner| is_owned_by(object, owner))
}

pub(crate) fn is_terminating(object: &Value) -> bool {
    !object["metadata"]["deletionTimestamp"].is_null()
}

/// Returns whether an object's controller has seen its latest `spec`.
pub(crate) fn is_observed(object: &Value) -> bool {
    object["status"]["observedGeneration"] == object["metadata"]["generation"]
}

/// Returns one of an object's conditions, or null.
pub(crate) fn condition<'o>(object: &'o Value, name: &str) -> &'o Value {
    let conditions = items(&object["status"]["conditions"]);
    let found = conditions.iter().find(|it| it["type"] == name);
    found.unwrap_or(&Value::Null)
}

pub(crate) fn is_ready(pod: &Value) -> bool {
    condition(pod, "Ready")["status"] == "True"
}

/// Returns whether a pod's node has reported on it.
pub(crate) fn is_reported(pod: &Value) -> bool {
    !pod["status"]["containerStatuses"].is_null()
}

/// Returns whether a pod is on a node that hasn't reported on it yet.
pub(crate) fn is_starting(pod: &Value) -> bool {
    pod["spec"]["nodeName"].is_string() && !is_reported(pod)
}

/// Returns the ReplicaSet of a Deployment's latest revision.
pub(crate) fn newest_replica_set<'o>(deployment: &Value, all: &'o [Value]) -> Option<&'o Value> {
    let revision = |replica_set: &&Value| {
        let annotation =
            &replica_set["metadata"]["annotations"]["deployment.kubernetes.io/revision"];
        text(annotation).parse::<u64>().ok()
    };

    let owned = all.iter().filter(|it| is_owned_by(it, deployment));
    owned.max_by_key(revision)
}
