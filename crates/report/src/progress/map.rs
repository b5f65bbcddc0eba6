//! Draws a whole roadmap in a few lines: a row for each block, with a small bar for each week.

use backlings_base::text;
use backlings_study::outline::Unit;
use backlings_ui::{Mark, Style, bar};

/// The width of a row's mark and of the gaps between its columns.
const SPACING: usize = 6;

/// Renders a line for each unit, and marks the one that has the exercise `next`.
pub(super) fn lines(
    units: &[Unit<'_>],
    next: Option<&str>,
    width: usize,
    style: &Style,
) -> Vec<String> {
    let labels = units.iter().map(|unit| text::width(&unit.label));
    let label_width = labels.max().unwrap_or(0);
    let all_bars = units.iter().map(|unit| text::width(&bars(unit, style)));
    let theme_width = width.saturating_sub(SPACING + label_width + all_bars.max().unwrap_or(0));

    let row = |unit: &Unit<'_>| {
        let mark = if next.is_some_and(|name| unit.contains(name)) {
            Mark::Current
        } else {
            bar::mark(unit.completion(None))
        };
        let line = format!(
            "  {} {}  {}{}",
            style.sign(mark),
            text::pad(&unit.label, label_width),
            text::pad(&style.cut(&unit.theme, theme_width), theme_width),
            bars(unit, style)
        );
        style.cut(line.trim_end(), width).into_owned()
    };
    units.iter().map(row).collect()
}

fn bars(unit: &Unit<'_>, style: &Style) -> String {
    if !style.draws_bars() {
        return String::new();
    }

    let weeks: Vec<Option<u32>> = match unit.weeks.clone() {
        Some(weeks) => weeks.map(Some).collect(),
        None => vec![None],
    };
    let cells = |week| bar::cells(unit.completion(week), bar::WEEK_WIDTH, style);
    weeks
        .into_iter()
        .map(|week| format!(" {}", cells(week)))
        .collect()
}
