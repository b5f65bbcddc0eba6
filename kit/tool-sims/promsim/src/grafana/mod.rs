//! The parts of a Grafana dashboard that decide which queries are sent to Prometheus.

mod preview;
#[cfg(test)]
mod tests;
mod variables;

use serde_json::Value;
use sim_common::yaml::{among, list};
use sim_common::{limitation, note};

use crate::error::{Result, invalid, unsupported};
pub use preview::preview;
pub use variables::Variables;

/// The panel types that can show a time series, including the old ones that Grafana converts.
const METRIC_PANELS: &str = "barchart bargauge candlestick datagrid gauge graph heatmap histogram \
    piechart singlestat stat state-timeline status-history table table-old timeseries trend xychart";

/// The other types that Grafana includes. They run no query, or need another kind of data.
const OTHER_PANELS: &str = "alertlist annolist canvas dashlist flamegraph geomap gettingstarted \
    logs news nodeGraph row text traces welcome";

/// Returns a dashboard's panels, including those in collapsed rows.
pub fn panels(dashboard: &Value) -> Vec<&Value> {
    let mut panels = Vec::new();
    for panel in list(&dashboard["panels"]) {
        panels.push(panel);
        panels.extend(list(&panel["panels"]));
    }
    panels
}

/// Checks that Grafana has the plugin that a panel's `type` names.
pub fn check_panel_type(name: &str) -> Result<()> {
    if name.ends_with("-panel") {
        note::ignored(format!("whether the plugin `{name}` is installed"));
    } else if !among(name, METRIC_PANELS) && !among(name, OTHER_PANELS) {
        return invalid(format!(
            "Grafana has no panel type {name:?}; the usual one for a graph is timeseries"
        ));
    }
    Ok(())
}

/// Checks that a panel of this type displays the result of a PromQL query.
pub fn check_shows_metrics(name: &str) -> Result<()> {
    if name.ends_with("-panel") {
        return unsupported(
            format!("finding out what the plugin `{name}` shows"),
            "Use a built-in type, such as timeseries.",
        );
    }
    if among(name, OTHER_PANELS) {
        return invalid(
            "the panel's type doesn't show a metric; use one such as timeseries or stat",
        );
    }
    Ok(())
}

/// Returns the queries whose results a panel shows.
pub fn visible_queries(panel: &Value) -> Result<Vec<&Value>> {
    report_unmodeled(panel);

    let mut queries = list(&panel["targets"]);
    if queries.iter().any(|query| query["expression"].is_string()) {
        return unsupported(
            "Grafana's own expressions",
            "Do the calculation in one PromQL query.",
        );
    }

    let count = queries.len();
    queries.retain(|query| query["hide"] != true);
    if count > 0 && queries.is_empty() {
        return invalid("the panel shows no data, because its query has `\"hide\": true`");
    }
    Ok(queries)
}

fn report_unmodeled(panel: &Value) {
    if !list(&panel["transformations"]).is_empty() {
        limitation::unmodeled(
            "a panel's `transformations`",
            "Remove them, and do the calculation in the PromQL query.",
        );
    }

    let overrides = list(&panel["fieldConfig"]["overrides"]);
    let mut properties = overrides.iter().flat_map(|it| list(&it["properties"]));
    if properties.any(|property| property["id"] == "unit") {
        limitation::unmodeled(
            "a unit in a panel's `overrides`",
            "Set the unit in `fieldConfig.defaults` instead.",
        );
    }

    for key in ["interval", "maxDataPoints", "repeat", "timeShift"] {
        if !panel[key].is_null() && panel[key] != "" {
            note::ignored(format!("a panel's `{key}`"));
        }
    }
}
