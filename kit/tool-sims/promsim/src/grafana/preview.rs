//! Draws a dashboard's panels for `backlings inspect`.

use serde_json::Value;
use sim_common::yaml::text;

use super::{Variables, check_panel_type, check_shows_metrics, panels, visible_queries};
use crate::error::{Result, invalid};
use crate::evidence::{Graphs, Unit, broken_panel};
use crate::query::duration;

/// The scrape interval that Grafana assumes if the data source doesn't set one.
const DEFAULT_INTERVAL: &str = "15s";

/// The most graphs that `inspect` accepts.
const MAX_GRAPHS: usize = 50;

impl Variables {
    /// Defines the built-in variables for a view of the last hour, given the data source's
    /// `timeInterval`. An hour is short enough for Grafana to use that interval as its step.
    pub fn with_last_hour(self, time_interval: Option<&str>) -> Result<Self> {
        let interval = time_interval.unwrap_or(DEFAULT_INTERVAL);
        let seconds = duration::parse(interval)? / 1000;
        let rate_interval = format!("{}s", seconds.saturating_mul(4));

        Ok(self
            .with("__interval", &[interval])
            .with("__rate_interval", &[&rate_interval])
            .with("__range", &["1h"]))
    }
}

/// Returns a graph for each query of each panel, whatever the panel's type. A panel that Grafana
/// couldn't draw says why.
pub fn preview(dashboard: &Value, variables: &Variables, graphs: &Graphs) -> Vec<Value> {
    let mut drawn = Vec::new();
    for panel in panels(dashboard) {
        // A row or a note isn't meant to show data.
        if panel["type"] == "row" || panel["type"] == "text" && panel["targets"].is_null() {
            continue;
        }

        let title = panel["title"].as_str().unwrap_or("Untitled");
        let queries = match expressions(panel) {
            Ok(queries) => queries,
            Err(error) => {
                drawn.push(broken_panel(title, "", &error.to_string()));
                continue;
            }
        };

        for query in queries {
            drawn.push(match variables.interpolate(&query) {
                Ok(query) => graph(graphs, panel, title, &query),
                Err(error) => broken_panel(title, &query, &error.to_string()),
            });
        }
    }

    drawn.truncate(MAX_GRAPHS);
    drawn
}

fn expressions(panel: &Value) -> Result<Vec<String>> {
    let kind = text(&panel["type"]);
    check_panel_type(&kind)?;
    check_shows_metrics(&kind)?;

    let queries = visible_queries(panel)?;
    if queries.is_empty() {
        return invalid("the panel has no query; add one to its `targets` list");
    }
    Ok(queries.iter().map(|query| text(&query["expr"])).collect())
}

/// Draws the values as the panel's unit would label them, so that a wrong unit looks wrong.
fn graph(graphs: &Graphs, panel: &Value, title: &str, query: &str) -> Value {
    let (unit, divisor) = match text(&panel["fieldConfig"]["defaults"]["unit"]).as_str() {
        "reqps" => (Unit::PerSecond, 1.0),
        "s" => (Unit::Seconds, 1.0),
        "ms" => (Unit::Seconds, 1000.0),
        "percentunit" => (Unit::Ratio, 1.0),
        "percent" => (Unit::Ratio, 100.0),
        "bytes" => (Unit::Bytes, 1.0),
        _ => (Unit::Number, 1.0),
    };

    let mut graph = graphs.learner_panel(title, unit, query);
    for series in graph["series"].as_array_mut().into_iter().flatten() {
        for value in series["values"].as_array_mut().into_iter().flatten() {
            *value = value.as_f64().map(|number| number / divisor).into();
        }
    }
    graph
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Store;

    /// Draws one point of a counter that is scraped once a minute, and grows by 2 per second.
    fn draw(panel: Value, time_interval: Option<&str>) -> Vec<Value> {
        let mut store = Store::default();
        store.load("requests_total", 60_000, "1000+120x10");
        let graphs = Graphs {
            store: &store,
            period: 600_000..=600_000,
            step: 60_000,
        };

        let dashboard = json!({ "panels": [panel] });
        let variables = Variables::of(&dashboard).with_last_hour(time_interval);
        preview(&dashboard, &variables.unwrap(), &graphs)
    }

    fn panel(query: &str, unit: &str) -> Value {
        json!({
            "type": "stat",
            "fieldConfig": { "defaults": { "unit": unit } },
            "targets": [{ "expr": query }],
        })
    }

    #[test]
    fn a_value_is_shown_in_the_panels_unit() {
        for (unit, expected_unit, expected_value) in [
            ("s", "seconds", 50.0),
            ("ms", "seconds", 0.05),
            ("percent", "ratio", 0.5),
            ("", "number", 50.0),
        ] {
            let graph = &draw(panel("50", unit), None)[0];
            assert_eq!(graph["unit"], expected_unit);
            assert_eq!(graph["series"][0]["values"][0], expected_value);
        }
    }

    #[test]
    fn a_rate_is_empty_until_the_data_source_has_the_scrape_interval() {
        let traffic = panel("rate(requests_total[$__rate_interval])", "reqps");
        assert_eq!(draw(traffic.clone(), None)[0]["broken"], true);
        assert_eq!(draw(traffic, Some("1m"))[0]["series"][0]["values"][0], 2.0);
    }

    #[test]
    fn a_panel_that_shows_nothing_says_why() {
        for (panel, reason) in [
            (panel("sum(", ""), "The query is invalid"),
            (panel("request_total", ""), "Did you mean `requests_total`?"),
            (panel("up{job='$job'}", ""), "no such variable"),
            (json!({ "type": "stat" }), "has no query"),
            (json!({ "type": "line" }), "no panel type"),
            (json!({ "type": "text", "targets": [] }), "doesn't show"),
        ] {
            let graph = &draw(panel, None)[0];
            assert!(text(&graph["why_empty"]).contains(reason), "{graph}");
            assert_eq!(graph["broken"], true);
        }
    }

    #[test]
    fn rows_and_notes_are_left_out() {
        for kind in ["row", "text"] {
            assert!(draw(json!({ "type": kind }), None).is_empty());
        }
    }
}
