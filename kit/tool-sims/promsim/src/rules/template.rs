//! Expands the templates in alert labels. Each action must be a single label or the value.

use crate::Labels;
use crate::error::{Result, invalid, unsupported};
use crate::labels::value_of;

pub(super) fn expand(mut text: &str, labels: &Labels, value: f64) -> Result<String> {
    let mut expanded = String::new();
    while let Some((before, rest)) = text.split_once("{{") {
        let Some((action, after)) = rest.split_once("}}") else {
            return invalid("unclosed `{{`");
        };
        expanded += before;
        let action = action.trim();
        let name = ["$labels.", ".Labels."]
            .iter()
            .find_map(|start| action.strip_prefix(start));
        match name {
            Some(name) if !name.contains([' ', '|']) => expanded += value_of(labels, name),
            _ if matches!(action, "$value" | ".Value") => expanded += &value.to_string(),
            // The simulated server has no external labels or URL.
            _ if action.starts_with("$external") && !action.contains([' ', '|']) => {}
            _ => {
                return unsupported(
                    format!("the template `{action}` in a label"),
                    "Move it to an annotation, or use a constant or `{{ $labels.name }}`.",
                );
            }
        }
        text = after;
    }
    Ok(expanded + text)
}
