//! Converts OpenMetrics to the Prometheus text format.

use std::collections::HashMap;

/// The media type, without its parameters.
pub const CONTENT_TYPE: &str = "application/openmetrics-text";

/// Returns `None` unless `text` ends as OpenMetrics must. Every line keeps its number.
pub fn convert(text: &str) -> Option<String> {
    let text = text.trim_end().strip_suffix("# EOF")?;
    let types = text
        .lines()
        .filter_map(|line| line.strip_prefix("# TYPE ")?.split_once(' '));
    let types = HashMap::from_iter(types);
    Some(
        text.lines()
            .map(|line| convert_line(line, &types) + "\n")
            .collect(),
    )
}

fn convert_line(line: &str, types: &HashMap<&str, &str>) -> String {
    if let ["#", keyword, family, ref rest @ ..] = Vec::from_iter(line.splitn(4, ' '))[..] {
        return match types.get(family).copied() {
            // Only a counter's samples have the suffix.
            Some("counter") if !family.ends_with("_total") => {
                format!("# {keyword} {family}_total {}", rest.concat())
            }
            Some("unknown" | "info" | "stateset" | "gaugehistogram") => String::new(),
            _ => line.into(),
        };
    }
    let name = line.split(['{', ' ']).next().unwrap_or_default();
    if name
        .strip_suffix("_created")
        .is_some_and(|family| types.contains_key(family))
    {
        return String::new();
    }
    let without_exemplar = line.split(" # {").next();
    without_exemplar.unwrap_or_default().into()
}
