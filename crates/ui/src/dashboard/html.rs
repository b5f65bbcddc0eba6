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

const TOOLTIP_WIDTH: f64 = 186.0;

/// A series as it appears in every tooltip of its panel.
struct TooltipRow<'a> {
    series: &'a Series,
    class: String,
    name: String,
}

impl<'a> TooltipRow<'a> {
    fn new(panel: &Panel, series: &'a Series) -> Self {
        const MAX_NAME_WIDTH: usize = 20;
        Self {
            series,
            class: Color::of(panel, series).class(),
            name: escape(&Style::plain().cut(&series.short_name(), MAX_NAME_WIDTH)),
        }
    }
}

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
    let mut html = String::from("<ul class=\"status\">\n");
    if let Some(alert) = &dashboard.alert {
        let class = match (alert.firing, alert.firing_since) {
            (true, _) => "bad",
            (false, Some(_)) => "warn",
            (false, None) => "good",
        };
        html += &format!(
            "<li class=\"{class}\"><strong>Alert {} {}</strong><code>{}</code></li>\n",
            escape(&alert.name),
            timeline::alert_state(dashboard, alert),
            escape(&alert.query)
        );
    }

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

    // The axis is about as wide as this many characters.
    const AXIS_COLUMNS: usize = 60;
    for (time, position) in timeline::ticks(dashboard, AXIS_COLUMNS) {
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
    let points = dashboard.points();
    let stride = points.div_ceil(MAX_STRIPS);
    let strip_width = (RIGHT - LEFT) * stride as f64 / (points - 1) as f64;
    let strip_height = BOTTOM - TOP;
    let rows: Vec<_> = series
        .iter()
        .map(|series| TooltipRow::new(panel, series))
        .collect();

    let mut svg = String::new();
    for point in (0..points).step_by(stride) {
        let position = point as f64 / (points - 1) as f64;
        let x = LEFT + position * (RIGHT - LEFT);

        let mut dots = String::new();
        for TooltipRow { series, class, .. } in &rows {
            if let Some(value) = series.at(point) {
                let y = y(scale.height(value));
                dots += &format!("<circle class=\"{class}\" cx=\"{x:.1}\" cy=\"{y}\" r=\"3\"/>");
            }
        }

        // The tooltip opens toward the middle, so that it stays inside the plot.
        let tooltip_left = if position < 0.5 {
            x + 8.0
        } else {
            x - 8.0 - TOOLTIP_WIDTH
        };
        let tooltip = tooltip(dashboard, &rows, panel.unit, point);
        let strip_left = x - strip_width / 2.0;
        svg += &format!(
            "<rect class=\"strip\" x=\"{strip_left:.2}\" y=\"{TOP}\" width=\"{strip_width:.2}\" \
             height=\"{strip_height}\"/>\
             <g class=\"tip\"><path d=\"M{x:.1} {TOP}V{BOTTOM}\"/>{dots}\
             <g transform=\"translate({tooltip_left:.1} {TOP})\">{tooltip}</g></g>\n"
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

/// Draws a box with a point's time and the value of each series.
fn tooltip(dashboard: &Dashboard, rows: &[TooltipRow<'_>], unit: Unit, point: usize) -> String {
    const LINE_HEIGHT: usize = 14;

    let height = (rows.len() + 1) * LINE_HEIGHT + 6;
    let time = timeline::point_time(dashboard, point);
    let mut svg = format!(
        "<rect width=\"{TOOLTIP_WIDTH}\" height=\"{height}\" rx=\"3\"/>\
         <text x=\"6\" y=\"{LINE_HEIGHT}\">{time}</text>"
    );

    let value_x = TOOLTIP_WIDTH - 6.0;
    let mut y = LINE_HEIGHT;
    for TooltipRow {
        series,
        class,
        name,
    } in rows
    {
        y += LINE_HEIGHT;
        let value = units::optional(series.at(point), unit);
        svg += &format!(
            "<text class=\"{class}\" x=\"6\" y=\"{y}\">{name}</text>\
             <text class=\"value\" x=\"{value_x}\" y=\"{y}\">{value}</text>"
        );
    }
    svg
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
