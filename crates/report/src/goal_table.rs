//! Draws skills and readiness metrics as a table, with a bar and the next step in each row.

use backlings_base::text;
use backlings_study::skills::{Counts, Next, Outcome};
use backlings_ui::bar::apportion;
use backlings_ui::{Mark, Style, Tone, skills as words};

use crate::page::Page;

/// A page that is narrower than this gets shorter bars, and no counts.
const MIN_WIDE_PAGE: usize = 70;
const WIDE_BAR: usize = 10;
const NARROW_BAR: usize = 5;
/// The next step gets a line of its own instead of being cut to fewer columns than this.
const MIN_NEXT_WIDTH: usize = 20;

pub(crate) struct Row<'a> {
    pub(crate) title: &'a str,
    pub(crate) is_met: bool,
    /// The bar and the count show how many of these were solved alone.
    pub(crate) counts: Counts,
    pub(crate) next: Option<&'a Next>,
    /// What to show if there is no next step.
    pub(crate) remark: String,
}

impl Row<'_> {
    fn count(&self) -> String {
        format!("{}/{}", self.counts.alone, self.counts.total)
    }
}

/// The columns' widths.
pub(crate) struct GoalTable {
    is_wide: bool,
    title_width: usize,
    count_width: usize,
}

impl GoalTable {
    pub(crate) fn new(page: &Page, rows: &[Row<'_>]) -> Self {
        let titles = rows.iter().map(|row| text::width(row.title));
        let counts = rows.iter().map(|row| row.count().len());
        Self {
            is_wide: page.width >= MIN_WIDE_PAGE,
            title_width: titles.max().unwrap_or(0).min(page.width / 2),
            count_width: counts.max().unwrap_or(0),
        }
    }

    /// Adds a goal's bar, followed by its next step or its remark. That goes on a second line if it
    /// doesn't fit.
    pub(crate) fn add_row(&self, page: &mut Page, row: &Row<'_>) {
        let style = &page.style;
        let sign = style.sign(Mark::done_if(row.is_met));
        let title = text::pad(&style.cut(row.title, self.title_width), self.title_width);
        let count = text::pad_left(&row.count(), self.count_width);

        let columns = if !style.draws_bars() {
            format!("  {sign} {title}  {count}  ")
        } else if self.is_wide {
            let bar = bar(&row.counts, WIDE_BAR, style);
            format!("  {sign} {title}  {bar} {count}  ")
        } else {
            format!("{sign} {title} {} ", bar(&row.counts, NARROW_BAR, style))
        };

        let advice = match row.next {
            Some(next) if self.is_wide => format!("next: {}", words::next(next)),
            Some(next) => words::next(next),
            None => row.remark.clone(),
        };
        let room = page.width.saturating_sub(text::width(&columns));
        let can_truncate = row.next.is_some() && room >= MIN_NEXT_WIDTH;
        if can_truncate || text::width(&advice) <= room {
            let line = columns + &style.paint(Tone::Dim, style.cut(&advice, room));
            page.lines.push(line);
        } else {
            page.lines.push(columns.trim_end().into());
            page.painted(Tone::Dim, &advice, self.indent());
        }
    }

    /// Returns the indentation of the details below a row.
    pub(crate) fn indent(&self) -> &'static str {
        if self.is_wide { "      " } else { "    " }
    }
}

/// Returns `cells` cells of a bar in the pattern of an outcome.
pub(crate) fn pattern(outcome: Outcome, cells: usize, style: &Style) -> String {
    let (mark, tone) = match outcome {
        Outcome::Alone => (Mark::Full, Tone::Good),
        Outcome::AfterSolution => (Mark::Half, Tone::Warn),
        Outcome::Skipped | Outcome::Bypassed | Outcome::Unavailable => (Mark::Rule, Tone::Dim),
        Outcome::Pending => (Mark::Empty, Tone::Dim),
    };
    style.paint(tone, style.mark(mark).repeat(cells))
}

fn bar(counts: &Counts, width: usize, style: &Style) -> String {
    let left_out = counts.skipped + counts.bypassed + counts.unavailable;
    let pending = if counts.total == 0 { 1 } else { counts.pending };
    let segments = [
        (Outcome::Alone, counts.alone),
        (Outcome::AfterSolution, counts.after_solution),
        (Outcome::Skipped, left_out),
        (Outcome::Pending, pending),
    ];

    let cells = apportion(segments.map(|(_, count)| count), width);
    let segments = segments.into_iter().zip(cells);
    segments
        .map(|((outcome, _), cells)| pattern(outcome, cells, style))
        .collect()
}
