//! Fits a verdict into the available rows and summarizes what is left out.

use backlings_base::text::{self, count};
use backlings_judge::Verdict;

use super::block::{Block, blocks};
use super::headline::errors;
use super::preamble::{advice, likely_cause, note_table_rows, wrapped_headline};
use super::rows::{LEAD, Ranking};
use super::wrapping::Format;
use crate::style::{Mark, Tone};

/// Renders the headline, the advice, as many blocks as fit, and then a line that counts the rest and
/// ends with `more`. The last block that is shown may lose its least useful rows.
pub(super) fn lines(
    verdict: &Verdict,
    height: usize,
    more: &str,
    format: Format<'_>,
) -> Vec<String> {
    let mut lines = wrapped_headline(verdict, format);
    let advice = fit_advice(verdict, height.saturating_sub(lines.len()), format);
    lines.extend(advice.lines);

    // The final count needs a row.
    let mut spare_rows = height.saturating_sub(lines.len() + 1);
    let blocks = blocks(verdict, format);
    let shown_blocks = share_rows(&blocks, &mut spare_rows, verdict, format);
    let (block_lines, is_shortened) =
        render_blocks(&shown_blocks, spare_rows, advice.separator, format);
    lines.extend(block_lines);

    let mut omitted = Vec::new();
    if is_shortened {
        omitted.push("more lines".into());
    }
    if advice.is_cut {
        omitted.push("more advice".into());
    }
    omitted.extend(describe(&blocks[shown_blocks.len()..]));

    if !omitted.is_empty() {
        // Make room for the count, but always keep the headline.
        lines.truncate(height.saturating_sub(1).max(1));
        let count_line = summary(&omitted, more, format);
        lines.push(format.style.paint(Tone::Dim, count_line));
    }
    lines.truncate(height);
    lines
}

/// As much of the advice as fits.
struct Advice {
    lines: Vec<String>,
    /// The last line of advice that is too long, which takes the place of the blank line below it.
    separator: Option<String>,
    is_cut: bool,
}

/// Cuts the advice down to its share of the `height` rows below the headline.
fn fit_advice(verdict: &Verdict, height: usize, format: Format<'_>) -> Advice {
    let mut lines = advice(verdict, format);
    let room = advice_rows(verdict, height, format);
    if lines.len() <= room {
        return Advice {
            lines,
            separator: None,
            is_cut: false,
        };
    }

    // One more line fits if it replaces the blank line before the first block.
    let is_cut = lines.len() > room + 1;
    if is_cut {
        lines.truncate(room + 1);
        lines[room] += &format!(" {}", format.style.mark(Mark::Cut));
    }
    let separator = lines.pop();
    Advice {
        lines,
        separator,
        is_cut,
    }
}

/// A block that is shown, and the number of rows that it was given.
struct Shown {
    rows: Ranking,
    share: usize,
}

/// Hands out the `spare` rows to the blocks in order, until the next one wouldn't fit. Each block also
/// needs a blank line before it.
fn share_rows(
    blocks: &[Block<'_>],
    spare: &mut usize,
    verdict: &Verdict,
    format: Format<'_>,
) -> Vec<Shown> {
    let mut shown = Vec::new();
    for block in blocks {
        let rows = block.render(verdict, format);
        // The first block is shown even if its most useful rows don't fit.
        if *spare < 2 || (!shown.is_empty() && rows.height(LEAD) >= *spare) {
            break;
        }

        let share = rows.wanted_height().min(*spare - 1);
        *spare -= share + 1;
        shown.push(Shown { rows, share });
    }
    shown
}

/// Renders each block in its share and any `spare` rows that the earlier ones leave. Also returns
/// whether a block lost rows. A `separator` replaces the blank line before the first block.
fn render_blocks(
    shown: &[Shown],
    mut spare: usize,
    mut separator: Option<String>,
    format: Format<'_>,
) -> (Vec<String>, bool) {
    let mut lines = Vec::new();
    let mut is_shortened = false;

    for Shown { rows, share } in shown {
        let room = share + spare;
        let line_above = separator.take();

        let block_lines = if room >= rows.height(LEAD) {
            lines.push(line_above.unwrap_or_default());
            let block_lines = rows.lines(room, format.style);
            spare = room - block_lines.len();
            block_lines
        } else if let Some(line_above) = line_above {
            lines.push(line_above);
            rows.tight_lines(room, format.width, format.style)
        } else {
            // In an editor's panel, blank lines and markers would crowd out the failure's cause.
            rows.tight_lines(room + 1, format.width, format.style)
        };

        is_shortened |= block_lines.len() < rows.full_height();
        lines.extend(block_lines);
    }
    (lines, is_shortened)
}

/// Lists what was omitted, followed by `more`.
fn summary(omitted: &[String], more: &str, format: Format<'_>) -> String {
    let cut = format.style.mark(Mark::Cut);
    let counts = format!("{cut} {}", omitted.join(", "));
    if more.is_empty() {
        return counts;
    }

    let both = format!("{counts}: {more}");
    if text::width(&both) <= format.width {
        both
    } else {
        // Telling the user how to see the rest is more important than showing the counts.
        format!("{cut} {more}")
    }
}

/// Returns how many of the `height` rows below the headline the first block leaves to the advice.
fn advice_rows(verdict: &Verdict, height: usize, format: Format<'_>) -> usize {
    if errors(verdict) == 0 && verdict.failures.is_empty() {
        return usize::MAX;
    }
    // A long failure mustn't hide its likely cause, or the rows of a scratch query.
    let reserved = match note_table_rows(verdict) {
        0 => likely_cause(verdict, format).len().saturating_sub(1),
        _ => height.div_ceil(2),
    };
    let (needed, wanted) = first_block_rows(verdict, format);
    let at_most = height.saturating_sub(needed);
    reserved.min(at_most).max(height.saturating_sub(wanted))
}

/// Counts the rows that the first block needs and those that it wants. Both include the blank line
/// above it and the summary below it.
pub(super) fn first_block_rows(verdict: &Verdict, format: Format<'_>) -> (usize, usize) {
    blocks(verdict, format).first().map_or((0, 0), |block| {
        let rows = block.render(verdict, format);
        (rows.height(LEAD) + 2, rows.wanted_height() + 2)
    })
}

/// Counts the blocks that didn't fit.
fn describe(blocks: &[Block<'_>]) -> Vec<String> {
    let mut errors = 0;
    let mut tests = 0;
    let mut blocked_tests = 0;
    let mut warnings = 0;
    let mut has_output = false;
    for block in blocks {
        match block {
            Block::Error(_) => errors += 1,
            Block::Failures(group) if group[0].is_todo() => blocked_tests += group.len(),
            Block::Failures(group) => tests += group.len(),
            Block::Warning(_) => warnings += 1,
            Block::Printed(_) | Block::Output => has_output = true,
        }
    }

    let counts = [
        (errors, "more error"),
        (tests, "more failed test"),
        (blocked_tests, "blocked test"),
        (warnings, "more warning"),
    ];
    let mut descriptions = Vec::new();
    for (number, noun) in counts {
        if number > 0 {
            descriptions.push(count(number, noun));
        }
    }
    if has_output {
        descriptions.push("test output".into());
    }
    descriptions
}
