//! Parses a configuration file, and rejects the keys that could reach a real system.

use serde_json::Value;
use sim_common::yaml::{self, Dialect, Node};

/// The keys that are allowed below each key, where `""` is the top level. What is below any other
/// key is data, such as labels.
pub(crate) type AllowedKeys = [(&'static str, &'static str)];

/// The allowed keys whose values are booleans.
const BOOLEAN_KEYS: &str = "continue send_resolved honor_labels honor_timestamps";

/// Call this before a tool sees the file. Merely loading `ec2_sd_configs`, for example, makes some
/// versions of promtool query the cloud's metadata service.
pub(crate) fn parse(file: &str, text: &str, allowed: &AllowedKeys) -> Result<Value, String> {
    let mut document =
        yaml::parse(text, Dialect::Merging).map_err(|error| format!("{file}: {error}"))?;
    let root = Node::root(&document, text);
    check_keys(&root, "", allowed).map_err(|error| format!("{file}: {error}"))?;

    convert_booleans(&mut document, "", allowed);
    Ok(document)
}

fn check_keys(node: &Node, parent: &str, allowed: &AllowedKeys) -> Result<(), String> {
    let Some((_, known)) = allowed.iter().find(|(name, _)| *name == parent) else {
        return Ok(());
    };
    if node.value.is_array() {
        let mut items = node.items().into_iter().flatten();
        return items.try_for_each(|item| check_keys(&item, parent, allowed));
    }

    for (key, _) in yaml::entries(node.value) {
        let child = node.at(key);
        if !yaml::among(key, known) {
            let place = match parent {
                "" => "the top level".into(),
                _ => format!("`{parent}`"),
            };
            let known = Vec::from_iter(known.split_whitespace()).join(", ");
            let error = format!(
                "{place} has the key `{key}`, which is misspelled, misplaced or not supported here.\n\
                 To keep away from real systems, this lab only allows these keys there: {known}."
            );
            child.blame(&error);
            return Err(error);
        }
        check_keys(&child, key, allowed)?;
    }
    Ok(())
}

/// The servers accept YAML 1.1's `yes` and `no` for a boolean, but not the quoted strings that they would
/// become in a rewritten file. Anywhere else, such as in a label, those words are strings.
fn convert_booleans(value: &mut Value, key: &str, allowed: &AllowedKeys) {
    match value {
        Value::Array(items) => {
            for item in items {
                convert_booleans(item, key, allowed);
            }
        }
        Value::Object(settings) if allowed.iter().any(|(parent, _)| *parent == key) => {
            for (key, setting) in settings {
                convert_booleans(setting, key, allowed);
            }
        }
        Value::String(word) if yaml::among(key, BOOLEAN_KEYS) => match &*word.to_lowercase() {
            "y" | "yes" | "on" => *value = true.into(),
            "n" | "no" | "off" => *value = false.into(),
            _ => {}
        },
        _ => {}
    }
}

/// Returns the items of the list at `pointer`, such as `/scrape_configs`, if there is one.
pub(crate) fn items_mut<'a>(
    value: &'a mut Value,
    pointer: &str,
) -> impl Iterator<Item = &'a mut Value> {
    let list = value.pointer_mut(pointer).and_then(Value::as_array_mut);
    list.into_iter().flatten()
}

/// Adds an item to the front of a list, which may be missing.
pub(crate) fn prepend(list: &mut Value, item: Value) {
    match list.as_array_mut() {
        Some(items) => items.insert(0, item),
        None => *list = Value::Array(vec![item]),
    }
}

/// Fails the test with an error's message, and nothing else.
pub(crate) fn or_fail<T>(result: Result<T, String>) -> T {
    result.unwrap_or_else(|message| panic!("{message}"))
}
