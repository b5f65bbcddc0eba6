//! Turns a Compose file into one validated value, with variables and `extends` resolved.

use serde_json::Map;
use sim_common::yaml::{self, Dialect, Node, Value, among};

use super::schema;
use crate::error::{Error, Result, refused, unsupported};
use crate::shell::expand::{Vars, interpolate};

impl From<yaml::Error> for Error {
    fn from(error: yaml::Error) -> Self {
        Self::Refused(error.0)
    }
}

pub(super) fn file(text: &str, vars: &Vars) -> Result<Value> {
    let documents = yaml::documents(text, Dialect::Merging);
    let mut file = Value::Null;
    for mut document in documents.or_else(|error| refused(format!("yaml: {error}")))? {
        let mut vars = vars.clone();
        let name = interpolate(document["name"].as_str().unwrap_or("shop"), "$$", &vars)?;
        vars.entry("COMPOSE_PROJECT_NAME".into()).or_insert(name);
        fill(&mut document, &vars)?;
        if let Some(services) = document.get("services").and_then(Value::as_object) {
            let extend = |name: &String| Ok((name.clone(), extended(services, name, 0)?));
            document["services"] = services.keys().map(extend).collect::<Result<_>>()?;
        }
        merge(&mut file, "", &document);
    }
    schema::check(&Node::root(&file, text))?;
    if !yaml::list(&file["include"]).is_empty() {
        return unsupported("`include`", "Define all services in this file.");
    }
    Ok(file)
}

/// Interpolates variables into all values.
fn fill(value: &mut Value, vars: &Vars) -> Result {
    match value {
        Value::String(text) => *text = interpolate(text, "$$", vars)?,
        Value::Array(items) => items.iter_mut().try_for_each(|item| fill(item, vars))?,
        Value::Object(map) => map.values_mut().try_for_each(|item| fill(item, vars))?,
        _ => {}
    }
    Ok(())
}

/// Returns a service merged into the one that it extends.
fn extended(services: &Map<String, Value>, name: &str, depth: usize) -> Result<Value> {
    let Some(service) = services.get(name) else {
        return refused(format!("cannot extend service {name:?}: not found"));
    };
    let Some(extends) = service.get("extends") else {
        return Ok(service.clone());
    };
    if extends.get("file").is_some() {
        return unsupported(
            "`extends` with a `file`",
            "Move the base service into this file, or share its settings with a YAML anchor.",
        );
    }
    if depth > services.len() {
        return refused(format!("circular reference in `services.{name}.extends`"));
    }
    let base = yaml::text(yaml::short(extends, "service"));
    let mut merged = extended(services, &base, depth + 1)?;
    merge(&mut merged, "", service);
    Ok(merged)
}

/// Merges mappings and concatenates lists. Commands, and values tagged `!override`, are replaced.
fn merge(base: &mut Value, key: &str, value: &Value) {
    if let Some(value) = value.get("!override") {
        return value.clone_into(base);
    }
    if base.is_array() != value.is_array() && !base.is_null() && !value.is_null() {
        let (old, new) = (as_mapping(key, base), as_mapping(key, value));
        if let (Some(old), Some(new)) = (old, new) {
            *base = old;
            return merge(base, key, &new);
        }
    }
    match (base, value) {
        (base, Value::Object(entries)) => {
            let mut map = base.as_object().cloned().unwrap_or_default();
            for (key, value) in entries {
                if value.get("!reset").is_some() {
                    map.remove(key);
                } else {
                    merge(map.entry(key).or_insert(Value::Null), key, value);
                }
            }
            *base = map.into();
        }
        (Value::Array(items), Value::Array(more)) if !among(key, "command entrypoint test") => {
            items.extend(more.iter().cloned());
        }
        (base, value) => value.clone_into(base),
    }
}

/// Returns the mapping form of a setting that can also be written as a list.
pub(super) fn as_mapping(key: &str, value: &Value) -> Option<Value> {
    let Some(items) = value.as_array() else {
        return value.is_object().then(|| value.clone());
    };
    let entry = |item: &Value| {
        let item = yaml::text(item);
        match item.split_once('=') {
            Some((name, value)) => (name.into(), value.into()),
            None if key == "depends_on" => {
                (item, Value::from_iter([("condition", "service_started")]))
            }
            None => (item, Value::Null),
        }
    };
    Some(items.iter().map(entry).collect())
}

/// Returns the top-level definition of the network, volume, secret or config that `user` refers to.
pub(super) fn declared<'v>(
    top: &Node<'v>,
    kind: &str,
    name: &str,
    user: &Node,
) -> Result<Node<'v>> {
    let all = top.at(&format!("{kind}s"));
    if all.value.get(name).is_none() && (kind, name) != ("network", "default") {
        return Err(user
            .error(&format!("refers to undefined {kind} {name}"))
            .into());
    }
    let external = &all.value[name]["external"];
    if schema::is_true(external) || external.is_object() {
        return refused(format!(
            "{kind} {name} is declared as external, but could not be found. Remove `external` so \
             that it doesn't have to exist in advance."
        ));
    }
    Ok(all.at(name))
}
