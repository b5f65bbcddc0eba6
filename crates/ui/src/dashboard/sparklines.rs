//! Summarizes each panel in one line, so that all of them fit on the first screen.

use backlings_base::text;
use backlings_ops::evidence::{Dashboard, Panel, Series, Unit};

use super::graph::{mark_axis, resample};
use super::palette::Color;
use super::units::{self, Scale};
use crate::{Mark, Style, Tone};

const PEAK_WIDTH: usize = 8;

/// Renders a time axis with its markers, and a line for each panel.
pub(super) fn lines(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    if dashboard.panels.is_empty() {
        return Vec::new();
    }

    let titles = dashboard.panels.iter().map(|it| text::width(&it.title));
    let title_width = titles.max().unwrap_or(0).min(width * 3 / 10);
    let name_width = width / 5;
    // The graph gets what the other three columns and the spaces between them leave.
    let graph_width = width
        .saturating_sub(title_width + PEAK_WIDTH + name_width + 3)
        .max(2);

    let render_row = |title: &str, graph: &str, peak: &str, name: &str| {
        let line = format!(
            "{} {} {} {}",
            text::pad(&style.cut(title, title_width), title_width),
            text::pad(graph, graph_width),
            text::pad_left(peak, PEAK_WIDTH),
            style.paint(Tone::Dim, style.cut(name, name_width)),
        );
        style.cut(line.trim_end(), width).into_owned()
    };

    let mut axis = vec![style.sign(Mark::Rule); graph_width];
    mark_axis(&mut axis, dashboard, style);
    let mut lines = vec![
        String::new(),
        render_row("", &axis.concat(), &style.paint(Tone::Dim, "max"), "series"),
    ];

    for panel in &dashboard.panels {
        let Some(series) = headline(panel) else {
            let no_data = style.paint(Tone::Dim, "No data");
            lines.push(render_row(&panel.title, &no_data, "", ""));
            continue;
        };

        let values = resample(&series.values, dashboard.points(), graph_width);
        let graph = bars(&values, series, panel.unit, style);
        let graph = Color::of(panel, series).paint(&graph, style);
        let peak = units::optional(series.max(), panel.unit);
        let name = if series.labels().is_empty() {
            String::new()
        } else {
            series.short_name()
        };
        lines.push(render_row(&panel.title, &graph, &peak, &name));
    }
    lines
}

/// Returns the series that represents a panel: failures if there are any, and otherwise the series
/// that varies the most.
fn headline(panel: &Panel) -> Option<&Series> {
    let ranked = panel.series.iter().filter_map(|series| {
        let min = series.min()?;
        let max = series.max()?;
        let has_failures = Color::of(panel, series) == Color::Failure && max > 0.0;
        Some(((has_failures, max - min, max), series))
    });
    let best = ranked.reduce(|best, next| if next.0 > best.0 { next } else { best });
    best.map(|(_, series)| series)
}

fn bars(values: &[Option<f64>], series: &Series, unit: Unit, style: &Style) -> String {
    let levels = if style.unicode() {
        "▁▂▃▄▅▆▇█"
    } else {
        "_.-=+*#"
    };
    let levels: Vec<char> = levels.chars().collect();
    let scale = Scale::of(&[series], unit).at_least_whole(unit);
    let bar =
        |value: f64| levels[(scale.height(value) * (levels.len() - 1) as f64).round() as usize];
    values.iter().map(|value| value.map_or(' ', bar)).collect()
}
