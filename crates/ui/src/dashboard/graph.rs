//! Draws a panel as a line graph made of characters.
//!
//! Each series has its own kind of line as well as its own color, so the graph doesn't depend on
//! color.

use backlings_base::text;
use backlings_ops::evidence::{Dashboard, Panel, Series};

use super::palette::Color;
use super::units::{self, Scale};
use super::{MAX_LINES, timeline};
use crate::{Style, Tone};

/// The width of the value labels. It is fixed so that the time axes of all panels line up.
const LABEL_WIDTH: usize = 8;

/// The parts of a line, in the order of the characters in [`pen`].
#[derive(Clone, Copy, PartialEq)]
enum Stroke {
    Flat,
    Vertical,
    RiseStart,
    RiseEnd,
    FallStart,
    FallEnd,
}

/// The strokes that pass through one character of the graph, each with the index of its series.
type Cell = Vec<(usize, Stroke)>;

/// Returns the character for part of the line of the series with this index.
fn pen(series: usize, color: Color, stroke: Stroke, style: &Style) -> String {
    const UNICODE: [&str; MAX_LINES] = ["─│╯╭╮╰", "━┃┛┏┓┗", "═║╝╔╗╚", "••••••", "××××××"];
    const ASCII: [&str; MAX_LINES] = ["*|****", "o|oooo", "=|====", "x|xxxx", "#|####"];
    let pens = if style.unicode() { UNICODE } else { ASCII };
    let character = pens[series].chars().nth(stroke as usize);
    color.paint(&String::from_iter(character), style)
}

/// How much of a panel to show.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    /// One of several panels on the dashboard.
    Compact,
    /// The result of a query.
    Full,
}

/// Renders a panel's graph and legend in at most `width` columns.
pub(super) fn panel(
    dashboard: &Dashboard,
    panel: &Panel,
    detail: Detail,
    width: usize,
    style: &Style,
) -> Vec<String> {
    if !panel.has_data() {
        let message = match &panel.why_empty {
            Some(why) => format!("No data. {why}"),
            None => "No data".into(),
        };
        return text::wrap(&message, width, "  ", "  ");
    }

    // The legend may list more series than the graph can draw.
    let (rows, max_listed) = match detail {
        Detail::Compact => (7, MAX_LINES),
        Detail::Full => (11, 10),
    };
    let series = panel.top_series(max_listed);
    let drawn_series = &series[..series.len().min(MAX_LINES)];

    let graph = Graph {
        dashboard,
        panel,
        rows,
        columns: width.saturating_sub(LABEL_WIDTH + 2).max(2),
        style,
    };
    let mut lines = graph.plot(drawn_series);
    lines.extend(graph.time_axis());
    lines.extend(legend(&graph, &series, detail, width));
    if let Some(note) = panel.omitted(max_listed) {
        lines.extend(text::wrap(&note, width, "     ", "     "));
    }
    lines
}

struct Graph<'a> {
    dashboard: &'a Dashboard,
    panel: &'a Panel,
    rows: usize,
    columns: usize,
    style: &'a Style,
}

impl Graph<'_> {
    fn symbol(&self, unicode: &str, ascii: &str) -> String {
        let symbol = if self.style.unicode() { unicode } else { ascii };
        self.style.paint(Tone::Dim, symbol)
    }

    /// Renders the value axis and the lines, from top to bottom.
    fn plot(&self, series: &[&Series]) -> Vec<String> {
        let scale = Scale::of(series, self.panel.unit);
        let colors: Vec<Color> = series
            .iter()
            .map(|series| Color::of(self.panel, series))
            .collect();

        let mut cells = vec![vec![Cell::new(); self.columns]; self.rows];
        for (index, series) in series.iter().enumerate() {
            self.trace(&mut cells, index, series, colors[index], scale);
        }

        let change_columns: Vec<usize> = timeline::markers(self.dashboard)
            .into_iter()
            .filter(|(label, _)| *label != timeline::ALERT)
            .map(|(_, position)| column(position, self.columns))
            .collect();

        let mut lines = Vec::new();
        for (row, row_cells) in cells.iter().enumerate().rev() {
            let mut plot = String::new();
            for (column, cell) in row_cells.iter().enumerate() {
                plot += &match visible_stroke(cell, column) {
                    Some((index, stroke)) => pen(index, colors[index], stroke, self.style),
                    None if change_columns.contains(&column) => self.symbol("┊", ":"),
                    None => " ".into(),
                };
            }
            lines.push(self.value_axis(row, scale) + plot.trim_end());
        }
        lines
    }

    /// Adds the line of the series with this index to the cells, whose first row is the bottom one.
    fn trace(
        &self,
        cells: &mut [Vec<Cell>],
        index: usize,
        series: &Series,
        color: Color,
        scale: Scale,
    ) {
        let top_row = (self.rows - 1) as f64;
        let values = resample(&series.values, self.dashboard.points(), self.columns);

        let mut previous_row = None;
        for (column, value) in values.into_iter().enumerate() {
            let Some(value) = value else {
                previous_row = None;
                continue;
            };
            let row = steady_row(scale.height(value) * top_row, previous_row);
            let is_failing = color == Color::Failure && value > 0.0;

            for (stroke_row, stroke) in strokes(previous_row.unwrap_or(row), row) {
                let cell = &mut cells[stroke_row][column];
                // Many series idle on the bottom row, where taking turns would only be noise. The
                // first one is drawn, unless another one shows failures.
                let is_idle = stroke_row == 0 && stroke == Stroke::Flat;
                if is_idle && !cell.is_empty() {
                    if !is_failing {
                        continue;
                    }
                    cell.retain(|&(_, stroke)| stroke != Stroke::Flat);
                }
                cell.push((index, stroke));
            }
            previous_row = Some(row);
        }
    }

    /// Renders one row of the value axis. The bottom, middle and top rows have a label.
    fn value_axis(&self, row: usize, scale: Scale) -> String {
        let top = self.rows - 1;
        let (label, axis) = match row % (top / 2) {
            0 => {
                let value = scale.value(row as f64 / top as f64);
                (units::format(value, self.panel.unit), self.symbol("┤", "+"))
            }
            _ => (String::new(), self.symbol("│", "|")),
        };

        let label = self.style.cut(&label, LABEL_WIDTH);
        let label = text::pad_left(&self.style.paint(Tone::Dim, label), LABEL_WIDTH);
        format!("{label} {axis}")
    }

    /// Renders the axis with its markers, and the times below it.
    fn time_axis(&self) -> [String; 2] {
        let mut axis = vec![self.symbol("─", "-"); self.columns];
        let margin = LABEL_WIDTH + 2;
        let mut times = String::new();
        for (time, position) in timeline::ticks(self.dashboard, self.columns) {
            let column = column(position, self.columns);
            let start = margin + column - time.len() / 2;
            if start > times.len() && start + time.len() <= margin + self.columns {
                axis[column] = self.symbol("┬", "+");
                times = text::pad(&times, start) + &time;
            }
        }
        mark_axis(&mut axis, self.dashboard, self.style);
        let corner = text::pad_left(&self.symbol("└", "+"), margin);
        [corner + &axis.concat(), self.style.paint(Tone::Dim, times)]
    }
}

/// Overlapping lines take turns, so that none of them is hidden. A bend takes priority, because its
/// line would look broken without it.
fn visible_stroke(cell: &[(usize, Stroke)], column: usize) -> Option<(usize, Stroke)> {
    let is_bend = |stroke| !matches!(stroke, Stroke::Flat | Stroke::Vertical);

    let (series, stroke) = *cell.get(column / 2 % cell.len().max(1))?;
    if !is_bend(stroke)
        && let Some(&bend) = cell.iter().find(|(_, other)| is_bend(*other))
    {
        return Some(bend);
    }
    Some((series, stroke))
}

/// Returns the column at a position from 0 to 1.
fn column(position: f64, columns: usize) -> usize {
    (position * (columns - 1) as f64).round() as usize
}

/// Puts the markers of the changes and the alert on a time axis.
pub(super) fn mark_axis(axis: &mut [String], dashboard: &Dashboard, style: &Style) {
    let mut taken = Vec::new();
    for (label, position) in timeline::markers(dashboard) {
        // A marker moves to the right if another one is in its place.
        let free = (column(position, axis.len())..axis.len()).find(|it| !taken.contains(it));
        if let Some(column) = free {
            let tone = match label {
                timeline::ALERT => Tone::Bad,
                _ => Tone::Warn,
            };
            axis[column] = style.strong(tone, label.to_string());
            taken.push(column);
        }
    }
}

/// Rounds a height to a row. A line keeps its row until it is almost on another one, so that it
/// doesn't zigzag when it runs between two rows.
fn steady_row(height: f64, previous: Option<usize>) -> usize {
    let kept = previous.filter(|row| (height - *row as f64).abs() < 0.9);
    kept.unwrap_or(height.round() as usize)
}

/// Returns the cells in one column of a line that goes from one row to another.
fn strokes(from: usize, to: usize) -> Vec<(usize, Stroke)> {
    let mut cells = match from.cmp(&to) {
        std::cmp::Ordering::Equal => vec![(to, Stroke::Flat)],
        std::cmp::Ordering::Less => vec![(from, Stroke::RiseStart), (to, Stroke::RiseEnd)],
        std::cmp::Ordering::Greater => vec![(from, Stroke::FallStart), (to, Stroke::FallEnd)],
    };
    cells.extend((from.min(to) + 1..from.max(to)).map(|row| (row, Stroke::Vertical)));
    cells
}

/// Returns one value per column. If a column covers several points, it shows the one that differs
/// most from the previous column, so that neither spikes nor dips disappear.
pub(super) fn resample(values: &[Option<f64>], points: usize, columns: usize) -> Vec<Option<f64>> {
    let points_per_column = (points - 1) as f64 / (columns - 1) as f64;
    let mut previous = values.iter().flatten().next().copied().unwrap_or(0.0);
    let sample = |column: usize| {
        let edge = |offset: f64| ((column as f64 + offset) * points_per_column).ceil() as usize;
        let nearest = (column as f64 * points_per_column).round() as usize;
        let covered = (edge(-0.5)..edge(0.5)).chain([nearest]);
        let change = |value: &f64| (value - previous).abs();
        let value = covered
            .filter_map(|point| *values.get(point)?)
            .max_by(|a, b| change(a).total_cmp(&change(b)));
        previous = value.unwrap_or(previous);
        value
    };
    (0..columns).map(sample).collect()
}

/// Renders each series' line, name and statistics. Names are wrapped rather than truncated, because
/// they may differ only at the end.
fn legend(graph: &Graph<'_>, series: &[&Series], detail: Detail, width: usize) -> Vec<String> {
    const INDENT: &str = "     ";
    let panel = graph.panel;
    let style = graph.style;

    let all_statistics = statistics(graph, series, detail);
    let name_width = series
        .iter()
        .map(|series| text::width(&series.name))
        .max()
        .unwrap_or(0);

    let mut lines = Vec::new();
    for (index, (series, numbers)) in series.iter().zip(all_statistics).enumerate() {
        let swatch = if index < MAX_LINES {
            let stroke = pen(index, Color::of(panel, series), Stroke::Flat, style);
            format!("  {} ", stroke.repeat(2))
        } else {
            INDENT.into()
        };

        let line = format!("{swatch}{}{numbers}", text::pad(&series.name, name_width));
        if text::width(&line) <= width {
            lines.push(line);
            continue;
        }

        let name_rows = text::fold(&series.name, width.saturating_sub(INDENT.len()));
        for (row, part) in name_rows.iter().enumerate() {
            let prefix = if row == 0 { &swatch } else { INDENT };
            lines.push(format!("{prefix}{part}"));
        }
        lines.extend(text::fold_hanging(&format!("{INDENT}{numbers}"), width));
    }
    lines
}

/// Renders each series' last, smallest and largest values in aligned columns.
fn statistics(graph: &Graph<'_>, series: &[&Series], detail: Detail) -> Vec<String> {
    let last_point = graph.dashboard.points() - 1;
    let mut last_values = statistic(graph, series, "last", |series| series.at(last_point));
    // A series that ended early says so instead.
    for (cell, series) in last_values.iter_mut().zip(series) {
        if let Some(ending) = timeline::ending(graph.dashboard, series) {
            *cell = graph.style.paint(Tone::Dim, ending);
        }
    }

    let mut columns = vec![last_values];
    if detail == Detail::Full {
        columns.push(statistic(graph, series, "min", Series::min));
    }
    columns.push(statistic(graph, series, "max", Series::max));

    let mut rows = vec![String::new(); series.len()];
    for cells in columns {
        let widest = cells
            .iter()
            .map(|cell| text::width(cell))
            .max()
            .unwrap_or(0);
        for (row, cell) in rows.iter_mut().zip(cells) {
            *row += &format!("  {}", text::pad(&cell, widest));
        }
    }
    rows
}

/// Renders one labeled, right-aligned value for each series.
fn statistic(
    graph: &Graph<'_>,
    series: &[&Series],
    label: &str,
    value_of: impl Fn(&Series) -> Option<f64>,
) -> Vec<String> {
    let values: Vec<String> = series
        .iter()
        .map(|series| units::optional(value_of(series), graph.panel.unit))
        .collect();
    let widest = values.iter().map(String::len).max().unwrap_or(0);

    let label = graph.style.paint(Tone::Dim, label);
    values
        .iter()
        .map(|value| format!("{label} {value:>widest$}"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::resample;

    #[test]
    fn a_single_spike_or_dip_survives_at_every_width() {
        for outlier in [0.0, 9.0] {
            for (at, columns) in (0..150).flat_map(|at| [20, 70, 200].map(|it| (at, it))) {
                let mut values = vec![Some(5.0); 150];
                values[at] = Some(outlier);
                let shown = resample(&values, 150, columns);
                assert!(at == 0 || shown.contains(&Some(outlier)), "{at} {columns}");
            }
        }
    }
}
