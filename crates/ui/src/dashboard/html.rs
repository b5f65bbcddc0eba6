//! Renders a dashboard as a self-contained HTML page with inline SVG graphs and no scripts.

use backlings_ops::evidence::{Dashboard, Panel, Series, Unit};

use super::palette::Color;
use super::units::{self, Scale};
use super::{MAX_LINES, timeline};
use crate::Style;
use crate::html::{escape, head};

const CSS: &str = include_str!("page.css");

// The edges of the plot area, in the coordinates of a 480 by 190 graph.
const LEFT: f64 = 62.0;
const RIGHT: f64 = 456.0;
const TOP: f64 = 18.0;
const BOTTOM: f64 = 166.0;

/// Renders the page.
pub fn page(dashboard: &Dashboard) -> String {
    let mut html = head(&format!("{} dashboard", dashboard.service), CSS);
    html += &format!(
        "<header>\n<h1>{}</h1>\n<p>{}</p>\n</header>\n<main>\n",
        escape(&dashboard.service),
        timeline::period(dashboard)
    );
    html += &status(dashboard);
    html += "<h2>Graphs</h2>\n<div class=\"panels\">\n";
    for each in dashboard.query_panel().into_iter().chain(&dashboard.panels) {
        html += &panel(dashboard, each);
    }
    html += "</div>\n";
    html += &history(dashboard);
    html + "</main>\n</body>\n</html>\n"
}

fn status(dashboard: &Dashboard) -> String {
    let alert = &dashboard.alert;
    let class = match (alert.firing, alert.firing_since) {
        (true, _) => "bad",
        (false, Some(_)) => "warn",
        (false, None) => "good",
    };
    let mut html = format!(
        "<ul class=\"status\">\n<li class=\"{class}\"><strong>Alert {} {}</strong>\
         <code>{}</code></li>\n",
        escape(&alert.name),
        timeline::alert_state(dashboard),
        escape(&alert.query)
    );

    for objective in &dashboard.objectives {
        let (class, state) = if objective.met {
            ("good", "met")
        } else {
            ("bad", "missed")
        };
        html += &format!(
            "<li class=\"{class}\"><strong>SLO {state}:</strong> {} (measured: {})</li>\n",
            escape(&objective.objective),
            escape(&objective.measured)
        );
    }
    html + "</ul>\n"
}

fn panel(dashboard: &Dashboard, panel: &Panel) -> String {
    let title = escape(&panel.title);
    let query = escape(&panel.query);
    let mut html = format!("<section>\n<h3>{title}</h3>\n<code>{query}</code>\n");
    let series = panel.top_series(MAX_LINES);
    if !panel.has_data() {
        let why = escape(panel.why_empty.as_deref().unwrap_or_default());
        return html + &format!("<p>No data. {why}</p>\n</section>\n");
    }

    let scale = Scale::of(&series, panel.unit);
    html += &format!("<svg viewBox=\"0 0 480 190\" role=\"img\" aria-label=\"{title}\">\n");
    html += &axes(dashboard, scale, panel.unit);
    for (index, series) in series.iter().enumerate() {
        html += &format!(
            "<path class=\"line s{index} {}\" d=\"{}\"/>\n",
            Color::of(panel, series).class(),
            path(series, scale, dashboard.points()),
        );
    }
    html += &tooltips(dashboard, panel, &series, scale);
    html += "</svg>\n";

    html += &legend(dashboard, panel, &series);
    if let Some(note) = panel.omitted(MAX_LINES) {
        html += &format!("<p>{note}</p>\n");
    }
    html + "</section>\n"
}

fn x(position: f64) -> String {
    format!("{:.1}", LEFT + position * (RIGHT - LEFT))
}

fn y(height: f64) -> String {
    format!("{:.1}", BOTTOM - height * (BOTTOM - TOP))
}

/// Draws the grid, its labels, and the markers for the changes and the alert.
fn axes(dashboard: &Dashboard, scale: Scale, unit: Unit) -> String {
    let mut svg = String::new();
    for height in [0.0, 0.25, 0.5, 0.75, 1.0] {
        let y = y(height);
        let label = units::format(scale.value(height), unit);
        svg += &format!(
            "<path class=\"grid\" d=\"M{LEFT} {y}H{RIGHT}\"/>\
             <text class=\"value\" x=\"{LEFT}\" dx=\"-6\" y=\"{y}\" dy=\"4\">{label}</text>\n"
        );
    }

    for (time, position) in timeline::ticks(dashboard, 60) {
        let x = x(position);
        svg += &format!(
            "<path class=\"grid\" d=\"M{x} {BOTTOM}v5\"/>\
             <text x=\"{x}\" y=\"{BOTTOM}\" dy=\"18\">{time}</text>\n"
        );
    }

    for (label, position) in timeline::markers(dashboard) {
        let class = if label == timeline::ALERT {
            "bad"
        } else {
            "warn"
        };
        let x = x(position);
        svg += &format!(
            "<g class=\"marker {class}\"><path d=\"M{x} {TOP}V{BOTTOM}\"/>\
             <text x=\"{x}\" y=\"{TOP}\" dy=\"-5\">{label}</text></g>\n"
        );
    }
    svg
}

/// Returns the path data for a series, with a gap wherever it has no value.
fn path(series: &Series, scale: Scale, points: usize) -> String {
    let mut data = String::new();
    let mut connected = false;
    for (index, value) in series.values.iter().enumerate() {
        if let Some(value) = value {
            let x = x(index as f64 / (points - 1) as f64);
            let y = y(scale.height(*value));
            data += &if connected {
                format!("L{x} {y}")
            } else {
                // The empty segment makes an isolated point visible.
                format!("M{x} {y}h0")
            };
        }
        connected = value.is_some();
    }
    data
}

/// Covers the plot with invisible strips. The style sheet shows the values of the strip under the
/// pointer.
fn tooltips(dashboard: &Dashboard, panel: &Panel, series: &[&Series], scale: Scale) -> String {
    const MAX_STRIPS: usize = 200;
    const WIDTH: f64 = 186.0;
    const LINE: usize = 14;

    let points = dashboard.points();
    let stride = points.div_ceil(MAX_STRIPS);
    let strip = (RIGHT - LEFT) * stride as f64 / (points - 1) as f64;
    let name = |series: &Series| escape(&Style::plain().cut(&series.short_name(), 20));
    let keys: Vec<_> = series
        .iter()
        .map(|series| (Color::of(panel, series).class(), name(series)))
        .collect();

    let mut svg = String::new();
    for point in (0..points).step_by(stride) {
        let position = point as f64 / (points - 1) as f64;
        let x = LEFT + position * (RIGHT - LEFT);

        let mut dots = String::new();
        let time = timeline::point_time(dashboard, point);
        let mut rows = format!("<text x=\"6\" y=\"{LINE}\">{time}</text>");
        for (row, (series, (class, name))) in (2..).zip(series.iter().zip(&keys)) {
            let value = series.at(point);
            if let Some(y) = value.map(|value| y(scale.height(value))) {
                dots += &format!("<circle class=\"{class}\" cx=\"{x:.1}\" cy=\"{y}\" r=\"3\"/>");
            }

            let y = row * LINE;
            let value = units::optional(value, panel.unit);
            rows += &format!(
                "<text class=\"{class}\" x=\"6\" y=\"{y}\">{name}</text>\
                 <text class=\"value\" x=\"{}\" y=\"{y}\">{value}</text>",
                WIDTH - 6.0
            );
        }

        let left = if position < 0.5 {
            x + 8.0
        } else {
            x - 8.0 - WIDTH
        };
        svg += &format!(
            "<rect class=\"strip\" x=\"{:.2}\" y=\"{TOP}\" width=\"{strip:.2}\" height=\"{}\"/>\
             <g class=\"tip\"><path d=\"M{x:.1} {TOP}V{BOTTOM}\"/>{dots}\
             <g transform=\"translate({left:.1} {TOP})\">\
             <rect width=\"{WIDTH}\" height=\"{}\" rx=\"3\"/>{rows}</g></g>\n",
            x - strip / 2.0,
            BOTTOM - TOP,
            (series.len() + 1) * LINE + 6,
        );
    }
    svg
}

fn legend(dashboard: &Dashboard, panel: &Panel, series: &[&Series]) -> String {
    let mut html = String::from(
        "<table>\n<tr><th scope=\"col\">Series</th><th scope=\"col\">Last</th>\
         <th scope=\"col\">Min</th><th scope=\"col\">Max</th></tr>\n",
    );
    for (index, series) in series.iter().enumerate() {
        let values = [
            series.at(dashboard.points() - 1),
            series.min(),
            series.max(),
        ];
        let [last, min, max] = values.map(|value| units::optional(value, panel.unit));
        let last = timeline::ending(dashboard, series).unwrap_or(last);
        let cells = [last, min, max].map(|cell| format!("<td>{cell}</td>"));
        html += &format!(
            "<tr><td><svg class=\"key\" viewBox=\"0 0 28 8\" aria-hidden=\"true\">\
             <path class=\"line s{index} {}\" d=\"M1 4H27\"/></svg>{}</td>{}</tr>\n",
            Color::of(panel, series).class(),
            escape(&series.name),
            cells.concat()
        );
    }
    html + "</table>\n"
}

fn history(dashboard: &Dashboard) -> String {
    let mut html = String::from("<h2>Recent changes</h2>\n");
    if dashboard.changes.is_empty() {
        return html + "<p>None</p>\n";
    }
    html += "<ol class=\"changes\">\n";
    for (letter, change) in timeline::changes(dashboard) {
        let details = change.details.iter();
        let details = details.map(|detail| format!("<li>{}</li>", escape(detail)));
        html += &format!(
            "<li><b class=\"warn\">{}</b>{}, {}: <strong>{}</strong><ul>{}</ul></li>\n",
            String::from_iter(letter),
            timeline::change_time(dashboard, change),
            escape(&change.kind),
            escape(&change.summary),
            details.collect::<String>()
        );
    }
    html + "</ol>\n"
}
