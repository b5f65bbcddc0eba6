//! Text progress bars, in which passed, skipped and remaining steps each have their own pattern.

use backlings_base::text;
use backlings_study::Completion;

use super::style::{Mark, Style, Tone};

/// A bar next to its count is left out rather than drawn narrower than this.
const MIN_WIDTH: usize = 6;
const MAX_WIDTH: usize = 60;
/// A week's bar has a cell for each kind of step.
pub const WEEK_WIDTH: usize = 3;

/// Renders `███─░░░░░░ 97/311 steps done, 12 skipped` in at most `columns` columns. If space is tight,
/// only the count is shown.
pub fn bar(steps: Completion, columns: usize, style: &Style) -> String {
    let count = steps.to_string();
    let room = columns.saturating_sub(text::width(&count) + 1);
    if room < MIN_WIDTH || !style.draws_bars() {
        return style.cut(&count, columns).into_owned();
    }
    format!("{} {count}", cells(steps, room.min(MAX_WIDTH), style))
}

/// Renders the bar alone, in exactly `width` columns. Without any steps, it is blank.
pub fn cells(steps: Completion, width: usize, style: &Style) -> String {
    if steps.total == 0 {
        return " ".repeat(width);
    }

    let widths = apportion([steps.done, steps.skipped, steps.remaining()], width);
    let patterns = [
        (Mark::Full, Tone::Good),
        (Mark::Rule, Tone::Dim),
        (Mark::Empty, Tone::Dim),
    ];
    let segments = patterns.into_iter().zip(widths);
    segments
        .map(|((mark, tone), width)| style.paint(tone, style.mark(mark).repeat(width)))
        .collect()
}

/// Divides `width` cells in proportion to `counts`. A count above zero gets at least one, so that the
/// bar hides nothing.
pub fn apportion<const N: usize>(counts: [usize; N], width: usize) -> [usize; N] {
    let total: usize = counts.iter().sum();
    let mut cells = counts.map(|count| usize::from(count > 0));

    for _ in cells.iter().sum()..width {
        let shortfall =
            |index: &usize| (counts[*index] * width).saturating_sub(cells[*index] * total);
        if let Some(index) = (0..N).max_by_key(shortfall) {
            cells[index] += 1;
        }
    }
    cells
}

/// Sums up some steps in one mark, which is only a check mark if all of them have passed.
pub fn mark(steps: Completion) -> Mark {
    if steps.remaining() == 0 && steps.skipped > 0 {
        Mark::Skipped
    } else if steps.done == 0 {
        Mark::Pending
    } else if steps.remaining() > 0 {
        Mark::Started
    } else {
        Mark::Passed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn steps(done: usize, skipped: usize, total: usize) -> Completion {
        Completion {
            done,
            skipped,
            total,
        }
    }

    #[test]
    fn a_bar_shows_even_a_single_step_of_each_kind() {
        let style = Style::plain();
        assert_eq!(cells(steps(0, 0, 300), 5, &style), "░░░░░");
        assert_eq!(cells(steps(298, 1, 300), 5, &style), "███─░");
        assert_eq!(cells(steps(74, 1, 75), WEEK_WIDTH, &style), "██─");
        assert_eq!(mark(steps(74, 1, 75)), Mark::Skipped);
    }

    #[test]
    fn the_bar_fits_every_width() {
        let style = Style::plain();
        assert_eq!(bar(steps(1, 0, 2), 23, &style), "████░░░░ 1/2 steps done");
        for columns in 0..200 {
            assert!(text::width(&bar(steps(17, 4, 300), columns, &style)) <= columns);
        }
    }
}
