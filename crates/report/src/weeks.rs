//! Draws a whole roadmap in a few lines: a row for each block, with a small bar for each week, or
//! those bars alone in one row.

use std::ops::RangeInclusive;

use backlings_base::text;
use backlings_study::Completion;
use backlings_study::outline::{Content, Unit};
use backlings_ui::{Mark, Style, Tone, bar};

use crate::page::Page;

/// The width of one week's bar.
const BAR_WIDTH: usize = 3;
/// The bars are left out if they would make the themes narrower than this.
const MIN_THEME_WIDTH: usize = 20;

/// One unit, or several adjacent ones.
struct Row {
    weeks: Option<RangeInclusive<u32>>,
    label: String,
    theme: String,
    /// The steps of each week.
    bars: Vec<Completion>,
    /// What to say instead of a count if it has no steps.
    without_steps: &'static str,
    is_current: bool,
}

/// Adds a line for each unit, and marks the one that has the exercise `next`. To fit in `max_rows`, the
/// blocks that are furthest from that one share a line.
pub(crate) fn add(page: &mut Page, units: &[Unit<'_>], next: Option<&str>, max_rows: usize) {
    let mut rows: Vec<Row> = units.iter().map(|unit| Row::of(unit, next)).collect();
    while rows.len() > max_rows
        && let Some(index) = pair_to_merge(&rows)
    {
        let later = rows.remove(index + 1);
        rows[index].merge(later);
    }

    let style = &page.style;
    let widest = |cell: &dyn Fn(&Row) -> String| {
        let widths = rows.iter().map(|row| text::width(&cell(row)));
        widths.max().unwrap_or(0)
    };
    let label_width = widest(&|row| row.label.clone());
    let tally_width = widest(&Row::tally);
    // The mark and the gaps between the columns.
    let spacing = 7;
    let room = page
        .width
        .saturating_sub(label_width + tally_width + spacing);
    let bars_width = widest(&|row| row.bars(style));
    let has_bars = style.draws_bars() && bars_width + MIN_THEME_WIDTH <= room;
    let theme_width = if has_bars { room - bars_width } else { room };

    for row in &rows {
        let bars = if has_bars {
            text::pad(&row.bars(style), bars_width)
        } else {
            String::new()
        };
        page.lines.push(format!(
            "  {} {}  {}{} {}",
            style.sign(mark(row.completion(), row.is_current)),
            text::pad(&row.label, label_width),
            text::pad(&style.cut(&row.theme, theme_width), theme_width),
            bars,
            style.paint(Tone::Dim, text::pad_left(&row.tally(), tally_width))
        ));
    }
}

/// Adds one line with a bar for each week, and marks the `current` one. Without room for bars, each week
/// gets a mark.
pub(crate) fn add_row(page: &mut Page, units: &[Unit<'_>], current: Option<u32>) {
    let style = &page.style;

    let mut weeks = Vec::new();
    for unit in units {
        let numbers = unit.weeks.clone().into_iter().flatten();
        weeks.extend(numbers.map(|number| (number, unit.completion(Some(number)))));
    }
    let (Some((first, _)), Some((last, _))) = (weeks.first(), weeks.last()) else {
        return;
    };

    let mut line = format!("Weeks {first}-{last} ");
    let columns_per_week = page.width.saturating_sub(text::width(&line)) / weeks.len();
    let bar_width = columns_per_week.saturating_sub(1).min(BAR_WIDTH);
    let has_bars = style.draws_bars() && bar_width > 1;
    let gap = if columns_per_week > 1 { " " } else { "" };

    for (number, steps) in weeks {
        let is_current = current == Some(number);
        line += &match (has_bars, is_current) {
            (true, true) => style.sign(Mark::Current) + &week_bar(steps, bar_width, style),
            (true, false) => format!(" {}", week_bar(steps, bar_width, style)),
            (false, _) => format!("{gap}{}", style.sign(mark(steps, is_current))),
        };
    }
    page.lines.push(style.cut(&line, page.width).into_owned());
}

fn week_bar(steps: Completion, width: usize, style: &Style) -> String {
    match steps.total {
        0 => style.paint(Tone::Dim, style.mark(Mark::Rule).repeat(width)),
        total => bar::cells(steps.done, total, width, style),
    }
}

fn mark(steps: Completion, is_current: bool) -> Mark {
    match steps {
        _ if is_current => Mark::Current,
        Completion { done: 0, .. } => Mark::Pending,
        Completion { done, total } if done < total => Mark::Started,
        _ => Mark::Passed,
    }
}

/// Returns the index of the first of the two adjacent blocks that have the fewest weeks between them.
fn pair_to_merge(rows: &[Row]) -> Option<usize> {
    let current = rows.iter().position(|row| row.is_current);
    let current = current.unwrap_or(rows.len());

    let can_merge = |row: &Row| row.weeks.is_some() && !row.is_current;
    let pairs = rows.windows(2).enumerate();
    let best = pairs
        .filter(|(_, pair)| pair.iter().all(can_merge))
        .min_by_key(|(index, pair)| {
            let weeks = pair[0].bars.len() + pair[1].bars.len();
            (weeks, std::cmp::Reverse(index.abs_diff(current)))
        });
    best.map(|(index, _)| index)
}

impl Row {
    fn of(unit: &Unit<'_>, next: Option<&str>) -> Self {
        let bars = match unit.weeks.clone() {
            Some(weeks) => weeks.map(|week| unit.completion(Some(week))).collect(),
            None => vec![unit.completion(None)],
        };

        let mut contents = unit.entries.iter().map(|entry| &entry.content);
        let has_steps = contents.any(|it| matches!(it, Content::Step(..)));
        // This replaces the tally if no step counts.
        let without_steps = if has_steps {
            "skipped"
        } else if unit.minutes() > 0 {
            "reading"
        } else {
            "empty"
        };

        Self {
            weeks: unit.weeks.clone(),
            label: unit.label.clone(),
            theme: unit.theme.clone(),
            bars,
            without_steps,
            is_current: next.is_some_and(|name| unit.contains(name)),
        }
    }

    fn merge(&mut self, later: Self) {
        if let (Some(weeks), Some(later_weeks)) = (&mut self.weeks, later.weeks) {
            *weeks = *weeks.start()..=*later_weeks.end();
            self.label = format!("Weeks {}-{}", weeks.start(), weeks.end());
        }
        self.theme = format!("{}; {}", self.theme, later.theme);
        self.bars.extend(later.bars);
    }

    fn completion(&self) -> Completion {
        Completion {
            done: self.bars.iter().map(|week| week.done).sum(),
            total: self.bars.iter().map(|week| week.total).sum(),
        }
    }

    fn bars(&self, style: &Style) -> String {
        let bars = self
            .bars
            .iter()
            .map(|week| week_bar(*week, BAR_WIDTH, style));
        bars.map(|bar| format!(" {bar}")).collect()
    }

    /// Counts the steps, or says why there are none.
    fn tally(&self) -> String {
        match self.completion() {
            Completion { total: 0, .. } => self.without_steps.into(),
            Completion { done, total } => format!("{done}/{total}"),
        }
    }
}
