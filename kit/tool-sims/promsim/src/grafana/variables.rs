//! Template variables, and their interpolation into queries.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::Value;
use sim_common::yaml::{list, text, texts};

use crate::error::{Result, invalid, unsupported};

/// Matches `$name`, `${name}` and `[[name]]`. The last two may end with `:format`.
static REFERENCE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?-u)\$(\w+)|\$\{(\w+(?::\w+)?)\}|\[\[(\w+(?::\w+)?)\]\]";
    Regex::new(pattern).expect("the pattern should be valid")
});

const ALL: &str = "$__all";

/// The value of each of a dashboard's variables.
#[derive(Clone, Debug)]
pub struct Variables(BTreeMap<String, Selection>);

#[derive(Clone, Debug)]
enum Selection {
    Values(Vec<String>),
    /// Grafana would query a data source, or compute the value from the screen's size.
    Unknown,
}

impl Variables {
    /// Returns the values that the variables have when the dashboard is opened.
    pub fn of(dashboard: &Value) -> Self {
        let definitions = list(&dashboard["templating"]["list"]).into_iter();
        let selections = definitions.map(|it| (text(&it["name"]), initial_selection(it)));
        Self(selections.collect())
    }

    /// Selects values of a variable, or defines a built-in one such as `__rate_interval`.
    #[must_use]
    pub fn with(mut self, name: &str, values: &[&str]) -> Self {
        let values = values.iter().map(ToString::to_string).collect();
        self.0.insert(name.into(), Selection::Values(values));
        self
    }

    /// Replaces the variables in a query, as the Prometheus data source does.
    pub fn interpolate(&self, query: &str) -> Result<String> {
        let (mut result, mut copied) = (String::new(), 0);
        for captures in REFERENCE.captures_iter(query) {
            let (_, [reference]) = captures.extract();
            let (name, format) = reference.split_once(':').unwrap_or((reference, ""));

            // In the replacement of `label_replace`, `$1` is a capture group.
            if !self.0.contains_key(name) && name.parse::<u8>().is_ok() {
                continue;
            }

            let place = captures.get(0).map(|it| it.range()).unwrap_or_default();
            result += &query[copied..place.start];
            result += &self.value(name, format)?;
            copied = place.end;
        }
        Ok(result + &query[copied..])
    }

    fn value(&self, name: &str, format: &str) -> Result<String> {
        let values = match self.0.get(name) {
            Some(Selection::Values(values)) => values,
            None if !is_built_in(name) => {
                return invalid(format!(
                    "the query uses `${name}`, but the dashboard has no such variable"
                ));
            }
            _ => {
                return unsupported(
                    format!("the variable `${name}`, whose value Grafana computes"),
                    "Write the value in the query instead.",
                );
            }
        };

        Ok(match format {
            "" | "regex" if values.len() > 1 => format!("({})", values.join("|")),
            "" | "regex" | "pipe" => values.join("|"),
            "csv" | "raw" => values.join(","),
            _ => {
                return unsupported(
                    format!("the variable format `{format}`"),
                    &format!("Write `${name}` without a format."),
                );
            }
        })
    }
}

fn is_built_in(name: &str) -> bool {
    let names = "__auto __dashboard __from __interval __interval_ms __name __org __range \
        __range_ms __range_s __rate_interval __rate_interval_ms __timezone __to __user";
    names.split(' ').any(|known| known == name)
}

fn initial_selection(variable: &Value) -> Selection {
    let definition = text(&variable["query"]);
    let options = match variable["type"].as_str().unwrap_or_default() {
        "constant" => return Selection::Values(vec![definition]),
        "textbox" => vec![definition],
        "custom" | "interval" => definition.split(',').map(option_value).collect(),
        _ => Vec::new(),
    };

    let saved = texts(&variable["current"]["value"]);
    let is_all = saved == [ALL] || saved.is_empty() && variable["includeAll"] == true;
    let custom_all = text(&variable["allValue"]);
    let values = match (is_all, saved.is_empty()) {
        (true, _) if !custom_all.is_empty() => vec![custom_all],
        (true, _) => options,
        (false, true) => options.into_iter().take(1).collect(),
        (false, false) => saved,
    };

    if values.is_empty() || values.iter().any(|value| value.contains('$')) {
        Selection::Unknown
    } else {
        Selection::Values(values)
    }
}

/// An option is either a value, or `label : value`.
fn option_value(option: &str) -> String {
    let (_, value) = option.split_once(" : ").unwrap_or(("", option));
    value.trim().into()
}
