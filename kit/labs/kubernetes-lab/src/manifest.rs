//! Screens the learner's manifests before kubectl gets them.

use serde_json::Value;
use sim_common::yaml::{self, Dialect};

use crate::NAMESPACE;
use crate::kinds::{Kind, WRITABLE};
use crate::objects::{count, items, name, text};

/// A typo in `replicas` shouldn't keep the machine busy for minutes.
const MAX_REPLICAS: usize = 20;

/// Returns the objects in a file.
pub(crate) fn parse(source: &str) -> Result<Vec<Value>, yaml::Error> {
    let unpack = |document: Value| match document.get("items") {
        Some(list) => items(list).to_vec(),
        None => vec![document],
    };
    let documents = yaml::documents(source, Dialect::Kubectl)?;
    Ok(documents.into_iter().flat_map(unpack).collect())
}

/// Rejects what the lab doesn't allow, such as a change to one of the `provided` objects. Anything
/// that is simply invalid is left for kubectl to explain.
pub(crate) fn screen(file: &str, source: &str, provided: &[Value]) -> Result<(), String> {
    let objects = parse(source).map_err(|error| format!("error parsing {file}: {error}"))?;
    if objects.is_empty() {
        let step = source
            .lines()
            .find_map(|line| line.trim().strip_prefix("# TODO "));
        let step = step.unwrap_or("write the manifest");
        return Err(format!(
            "not yet implemented: {step}\n{file} has no objects yet"
        ));
    }

    for object in &objects {
        if let Some(problem) = problem(object, provided) {
            let (kind, name) = (text(&object["kind"]), name(object));
            return Err(format!(
                "{file} wasn't applied, because the {kind} {name:?} {problem}"
            ));
        }
    }
    Ok(())
}

fn problem(object: &Value, provided: &[Value]) -> Option<String> {
    let kind = object["kind"].as_str()?;
    let namespace = object["metadata"]["namespace"]
        .as_str()
        .unwrap_or(NAMESPACE);
    let pod = &object["spec"]["template"]["spec"];

    if Kind::writable(kind).is_none() {
        let allowed = WRITABLE.map(|kind| kind.name).join(", ");
        Some(format!("isn't of a kind that this lab allows: {allowed}"))
    } else if namespace != NAMESPACE {
        Some(format!(
            "is in the namespace {namespace:?}, but this lab only has {NAMESPACE:?}"
        ))
    } else if provided
        .iter()
        .any(|it| it["kind"] == kind && name(it) == name(object))
    {
        Some("already exists, and belongs to another team".into())
    } else if count(&object["spec"]["replicas"]) > MAX_REPLICAS {
        Some(format!(
            "has more than the {MAX_REPLICAS} replicas that this lab allows"
        ))
    } else if pod["schedulerName"]
        .as_str()
        .is_some_and(|it| it != "default-scheduler")
    {
        Some("names a scheduler that this cluster doesn't have".into())
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn screened(source: &str) -> Result<(), String> {
        let provided = parse("{kind: Secret, metadata: {name: theirs}}").unwrap();
        screen("a.yaml", source, &provided)
    }

    #[test]
    fn what_the_lab_does_not_allow_is_named() {
        for (source, reason) in [
            ("kind: ValidatingWebhookConfiguration", "isn't of a kind"),
            (
                "{kind: List, items: [{kind: APIService}]}",
                "isn't of a kind",
            ),
            (
                "{kind: Service, metadata: {namespace: shop}}",
                "in the namespace \"shop\"",
            ),
            ("{kind: Secret, metadata: {name: theirs}}", "another team"),
            ("{kind: Deployment, spec: {replicas: 21}}", "20 replicas"),
            (
                "# TODO step 2: write it\n---\n",
                "not yet implemented: step 2: write it",
            ),
        ] {
            let error = screened(source).unwrap_err();
            assert!(error.contains(reason), "{error}");
        }
    }

    #[test]
    fn other_mistakes_are_left_for_kubectl() {
        for source in [
            "metadata: {name: no-kind}",
            "{kind: ConfigMap, metadata: {name: theirs}, dat: 1}",
        ] {
            assert_eq!(screened(source), Ok(()));
        }
    }
}
