//! Formats a JSON report one submission at a time.

use crate::Layout;

pub(super) const FOOTER: &str = "\n]}\n";

/// Returns everything before the first submission.
pub(super) fn header(layout: Option<Layout>) -> serde_json::Result<String> {
    let layout = match layout {
        Some(layout) => format!(r#""layout": {}, "#, serde_json::to_string(&layout)?),
        None => String::new(),
    };

    Ok(format!(
        r#"{{"format_version": 1, {layout}"submissions": ["#
    ))
}

/// Formats the item at `index` of a JSON array that is printed as it grows.
pub(super) fn item(index: usize, item: &impl serde::Serialize) -> serde_json::Result<String> {
    let separator = if index > 0 { "," } else { "" };
    Ok(format!("{separator}\n{}", serde_json::to_string(item)?))
}
