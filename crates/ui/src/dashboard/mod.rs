//! Renders an incident's evidence: its dashboard, queries, metrics and traces.

mod graph;
pub mod html;
mod palette;
mod sparklines;
pub(super) mod timeline;
pub mod traces;
mod units;
pub mod waterfall;

use backlings_base::text::{self, shell::Script};
use backlings_ops::evidence::{Change, DASHBOARD, Dashboard, LOGS, METRICS, PAGE, Panel, TRACES};

use super::table::{Column, Table};
use super::{Mark, Style, Tone, invocation};
use graph::Detail;

/// The most series that one graph draws.
const MAX_LINES: usize = 5;
/// The narrowest panel that may share a row with another.
const MIN_PANEL_WIDTH: usize = 64;
/// The columns between panels.
const GAP: usize = 4;

/// Renders the alert, the objectives, a small graph for each panel and the recent changes.
pub(super) fn summary(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    let mut lines = status(dashboard, width, style);
    lines.extend(sparklines::lines(dashboard, width, style));
    lines.extend(recent_changes(dashboard, width, style));
    lines
}

/// Renders the summary, followed by every panel and the deploy history.
pub fn overview(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    let mut lines = summary(dashboard, width, style);
    if let Some(alert) = &dashboard.alert {
        lines.extend(heading("Alert rule", width, style));
        lines.extend(promql(&alert.query, Tone::Dim, width, style));
    }

    // The last panel in a row needs no gap after it.
    let per_row = ((width + GAP) / (MIN_PANEL_WIDTH + GAP)).clamp(1, 3);
    let panel_width = (width + GAP) / per_row - GAP;
    let header = |panel: &Panel| {
        let mut lines = heading(&panel.title, panel_width, style);
        lines.extend(promql(&panel.query, Tone::Dim, panel_width, style));
        lines
    };
    let body = |panel| graph::panel(dashboard, panel, Detail::Compact, panel_width, style);

    for row in dashboard.panels.chunks(per_row) {
        // Lay out the headers separately, so that the graphs in a row start on the same line.
        lines.extend(side_by_side(row.iter().map(header).collect(), panel_width));
        lines.extend(side_by_side(row.iter().map(body).collect(), panel_width));
    }
    lines.extend(history(dashboard, width, style));
    lines
}

/// Renders the result of a query, and explains the markers on its time axis.
pub fn query(dashboard: &Dashboard, panel: &Panel, width: usize, style: &Style) -> Vec<String> {
    let mut lines = promql(&panel.query, Tone::Strong, width, style);
    lines.extend(graph::panel(dashboard, panel, Detail::Full, width, style));
    lines.push(String::new());
    lines.extend(text::wrap(&timeline::period(dashboard), width, "", ""));
    for (letter, change) in timeline::changes(dashboard) {
        if let Some(letter) = letter {
            let first = format!("  {} ", style.strong(Tone::Warn, letter.to_string()));
            let what = format!("{}: {}", change.kind, change.summary);
            lines.extend(text::wrap(&what, width, &first, "    "));
        }
    }
    lines.extend(alert_marker(dashboard, width, style));
    lines
}

/// Renders the names and labels of the metrics.
pub fn metrics(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    const MAX_METRICS: usize = 200;
    const MAX_LABELS: usize = 50;
    let metrics = &dashboard.metrics[..dashboard.metrics.len().min(MAX_METRICS)];

    let mut table = Table::new([
        ("metric", Column::Left),
        ("type", Column::Left),
        ("series", Column::Right),
        ("labels", Column::Left),
    ]);
    let mut list_lines = Vec::new();
    for metric in metrics {
        let labels: Vec<&str> = metric
            .labels
            .iter()
            .take(MAX_LABELS)
            .map(|it| &**it)
            .collect();
        let labels = labels.join(", ");
        let name = &metric.name;
        let kind = &metric.kind;
        let series = metric.series;

        let by = if labels.is_empty() { "" } else { " by " };
        let facts = format!("{kind}, {series} series{by}{labels}");
        list_lines.extend(text::fold(&style.paint(Tone::Strong, &**name), width));
        list_lines.extend(text::wrap(&facts, width, "  ", "  "));
        table.row([
            name.to_string(),
            kind.to_string(),
            series.to_string(),
            labels,
        ]);
    }

    // The learner needs the names in full, so use a list if the table would have to be truncated.
    let mut lines = table.lines(None, style);
    if lines.iter().any(|line| text::width(line) > width) {
        lines = list_lines;
    }

    let omitted = dashboard.metrics.len() - metrics.len();
    if omitted > 0 {
        lines.push(format!("and {omitted} more in {METRICS}"));
    }
    lines
}

/// Renders where the evidence files are and how to dig deeper. `dir` is quoted for the shell.
pub fn next_steps(
    name: &str,
    dir: &str,
    has_traces: bool,
    width: usize,
    style: &Style,
) -> Vec<String> {
    let mut lines = heading("Evidence", width, style);
    let files = format!(
        "Saved {LOGS}, {TRACES}, {METRICS}, {DASHBOARD} and {PAGE} in {dir}. Open {PAGE} in a \
         browser, or dig deeper:"
    );
    lines.extend(text::wrap(&files, width, "  ", "  "));

    let mut commands = vec![format!("grep -i -m 5 error {dir}/{LOGS}")];
    if has_traces {
        commands.push(format!("jq -c 'select(.error)' {dir}/{TRACES}"));
        commands.push(format!("backlings inspect {name} --traces"));
    }
    commands.push(format!("backlings inspect {name} --metrics"));
    commands.push(format!("backlings inspect {name} --query 'PROMQL'"));

    for command in commands {
        let command = format!("    {}", invocation::command(&command));
        let rows = Script::default().fold(&command, width).into_iter();
        lines.extend(rows.map(|row| style.paint(Tone::Info, row)));
    }
    lines
}

/// Joins blocks of lines that are each at most `width` columns wide.
fn side_by_side(blocks: Vec<Vec<String>>, width: usize) -> Vec<String> {
    crate::table::side_by_side(&blocks, &vec![width + GAP; blocks.len()], "")
}

fn promql(query: &str, tone: Tone, width: usize, style: &Style) -> Vec<String> {
    let lines = text::fold_hanging(query, width).into_iter();
    lines.map(|line| style.paint(tone, line)).collect()
}

/// Renders a blank line and a title.
fn heading(title: &str, width: usize, style: &Style) -> Vec<String> {
    let title = style.paint(Tone::Strong, style.cut(title, width));
    vec![String::new(), title]
}

/// Renders the service's name, the alert, the objectives and the panels that are broken.
pub(super) fn status(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    let service = style.paint(Tone::Strong, &*dashboard.service);
    let title = format!("{service}: {}", timeline::period(dashboard));
    let mut lines = text::wrap(&title, width, "", "  ");
    let mut add = |mark, message: &str| lines.extend(style.marked(mark, message, width));

    if let Some(alert) = &dashboard.alert {
        let mark = match (alert.firing, alert.firing_since) {
            (true, _) => Mark::Failed,
            (false, Some(_)) => Mark::Attention,
            (false, None) => Mark::Passed,
        };
        let state = timeline::alert_state(dashboard, alert);
        add(mark, &format!("Alert {} {state}", alert.name));
    }

    for objective in &dashboard.objectives {
        let mark = Mark::passed_if(objective.met);
        let state = if objective.met { "met" } else { "missed" };
        let goal = &objective.objective;
        let measured = &objective.measured;
        add(mark, &format!("SLO {state}: {goal} (measured: {measured})"));
    }

    // One mistake often breaks several panels in the same way, so explain only the first of them.
    let mut reasons = Vec::new();
    for panel in dashboard.panels.iter().filter(|panel| panel.broken) {
        if let Some(why) = &panel.why_empty
            && !reasons.contains(&why)
        {
            add(Mark::Failed, &format!("{}: {why}", panel.title));
            reasons.push(why);
        }
    }
    lines
}

/// Renders a change's marker, time and summary.
fn describe(
    dashboard: &Dashboard,
    (letter, change): (Option<char>, &Change),
    width: usize,
    style: &Style,
) -> Vec<String> {
    let letter = letter.map_or(" ".into(), |it| style.strong(Tone::Warn, it.to_string()));
    let when = timeline::change_time(dashboard, change);
    let what = format!("{when}, {}: {}", change.kind, change.summary);
    text::wrap(&what, width, &format!("  {letter} "), "    ")
}

/// Lists every change, because even the oldest may be the trigger, and explains the markers.
fn recent_changes(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    let mut lines = heading("Recent changes", width, style);
    if dashboard.changes.is_empty() {
        lines.push("  None".into());
    }
    for change in timeline::changes(dashboard) {
        lines.extend(describe(dashboard, change, width, style));
    }
    lines.extend(alert_marker(dashboard, width, style));
    lines
}

/// Renders every change with its details, oldest first. Without any, the summary has said it all.
fn history(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    if dashboard.changes.iter().all(|it| it.details.is_empty()) {
        return Vec::new();
    }
    let mut lines = heading("Change history", width, style);
    let bullet = format!("      {} ", style.sign(Mark::Bullet));
    for (letter, change) in timeline::changes(dashboard) {
        lines.extend(describe(dashboard, (letter, change), width, style));
        for detail in &change.details {
            lines.extend(text::wrap(detail, width, &bullet, "        "));
        }
    }
    lines
}

/// Explains the alert's marker, if it fired.
fn alert_marker(dashboard: &Dashboard, width: usize, style: &Style) -> Vec<String> {
    let Some(since) = dashboard.firing_since() else {
        return Vec::new();
    };
    let marker = style.strong(Tone::Bad, timeline::ALERT.to_string());
    let what = format!("{}, the alert fired", timeline::clock(dashboard, since));
    text::wrap(&what, width, &format!("  {marker} "), "    ")
}
