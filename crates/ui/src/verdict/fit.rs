//! Fits a verdict into the available rows and summarizes what is left out.

use backlings_base::text;
use backlings_diagnosis::{is_suspicious_warning, is_unused_function};
use backlings_judge::Diagnostic;

use super::block::{Block, blocks};
use super::rows::{Ranking, Row, Tier};
use super::wrapping::Format;
use super::{View, diagnostics, preamble};
use crate::style::{Mark, Tone};

/// Renders the headline, the advice and as many blocks as fit. If anything is left out, a summary
/// names it and ends with `more`.
pub(super) fn lines(view: &View<'_>, height: usize, more: &str, format: Format<'_>) -> Vec<String> {
    let mut blocks = blocks(view, format);
    let opening = take_opening(view, &mut blocks, format);
    let fill = |height| fill(&opening, &blocks, height, view, format);

    let mut page = fill(height);
    if page.omitted.is_empty() || height <= 1 {
        return page.lines;
    }

    // In an editor's panel, the first failure needs the summary's row.
    if opening.height(Tier::Detail) >= height
        && let Some(headline) = page.lines.first_mut()
        && let Some(both) = summary_beside(headline, &page.omitted, more, format)
    {
        *headline = both;
        return page.lines;
    }

    let Page { mut lines, omitted } = fill(height - 1);
    lines.push(summary(&omitted, more, format));
    lines
}

/// Returns the height that shows the advice and the first block in full, along with the summary.
pub(super) fn min_height(view: &View<'_>, format: Format<'_>) -> usize {
    let mut blocks = blocks(view, format);
    let summary_rows = usize::from(!blocks.is_empty());
    take_opening(view, &mut blocks, format).wanted_height() + summary_rows
}

/// Ranks the headline, the advice and the first block together, because they compete for rows. So
/// does a warning that may explain a failure. The other blocks stay in `blocks`.
fn take_opening(view: &View<'_>, blocks: &mut Vec<Block<'_>>, format: Format<'_>) -> Ranking {
    let mut rows = preamble::rows(view, format);
    if blocks.is_empty() {
        return Ranking::new(rows);
    }

    let first = blocks.remove(0);
    rows.push(Row::new(Tier::Spacing, String::new()));
    rows.extend(first.rows(view, format));

    let is_bug = matches!(&first, Block::Failures(group) if !group[0].is_todo());
    let find = |matches: fn(&Diagnostic) -> bool, tier: Tier| {
        let is_match = |block: &Block<'_>| matches!(block, Block::Warning(it) if matches(it));
        Some((blocks.iter().position(is_match)?, tier))
    };
    // An unused function is often harmless, so it gives way to the evidence.
    let clue = find(is_suspicious_warning, Tier::Input).or(find(is_unused_function, Tier::Lead));
    if is_bug
        && let Some((index, tier)) = clue
        && let Block::Warning(warning) = blocks.remove(index)
    {
        rows.push(Row::new(Tier::Spacing, String::new()));
        rows.extend(diagnostics::rows_below_failure(warning, tier, format));
    }
    Ranking::new(rows)
}

/// As much of a verdict as fits.
struct Page {
    lines: Vec<String>,
    /// Descriptions of what doesn't fit.
    omitted: Vec<&'static str>,
}

/// Gives each block the rows that it wants, until the next one wouldn't be worth showing. Any rows
/// that remain go to long output.
fn fill(
    opening: &Ranking,
    later_blocks: &[Block<'_>],
    height: usize,
    view: &View<'_>,
    format: Format<'_>,
) -> Page {
    let opening_share = opening.wanted_height().min(height);
    let mut spare = height - opening_share;

    let mut shown = Vec::new();
    for block in later_blocks {
        let rows = Ranking::new(block.rows(view, format));
        // The block also needs a blank line above it.
        if rows.height(Tier::Input) >= spare {
            break;
        }
        let share = rows.wanted_height().min(spare - 1);
        spare -= share + 1;
        shown.push((rows, share));
    }

    let mut is_shortened = false;
    let mut render = |rows: &Ranking, share: usize| {
        let room = share + spare;
        let lines = rows.lines(room, format);
        is_shortened |= !rows.fits(room);
        spare = room - lines.len();
        lines
    };
    let mut lines = render(opening, opening_share);
    for (rows, share) in &shown {
        lines.push(String::new());
        lines.extend(render(rows, *share));
    }

    let mut omitted = describe(&later_blocks[shown.len()..]);
    if is_shortened {
        omitted.insert(0, "more lines");
    }
    Page { lines, omitted }
}

/// Lists what was omitted, followed by `more`.
fn summary(omitted: &[&str], more: &str, format: Format<'_>) -> String {
    let cut = format.style.mark(Mark::Cut);
    let list = format!("{cut} {}", omitted.join(", "));
    let both = format!("{list}: {more}");

    let summary = if more.is_empty() {
        list
    } else if text::width(&both) <= format.width {
        both
    } else {
        // Telling the user how to see the rest is more important than listing it.
        format!("{cut} {more}")
    };
    format.style.paint(Tone::Dim, summary)
}

/// Puts the summary at the far end of the headline's row, if it fits there.
fn summary_beside(
    headline: &str,
    omitted: &[&str],
    more: &str,
    format: Format<'_>,
) -> Option<String> {
    // Output that isn't wrapped has no far end.
    if format.width == usize::MAX {
        return None;
    }

    let width = format.width.checked_sub(text::width(headline) + 2)?;
    let summary = summary(omitted, more, Format { width, ..format });
    let fits = text::width(&summary) <= width;
    fits.then(|| format!("{headline}  {}", text::pad_left(&summary, width)))
}

/// Describes the blocks that didn't fit. The headline has already counted the errors and the failures.
fn describe(blocks: &[Block<'_>]) -> Vec<&'static str> {
    let mut descriptions = Vec::new();
    for block in blocks {
        let description = match block {
            Block::Error(_) => "more errors",
            Block::Failures(group) if group[0].is_todo() => "TODO steps",
            Block::Failures(_) => "more failures",
            Block::Warning(_) => "warnings",
            Block::Printed(_) | Block::Output => "test output",
        };
        if !descriptions.contains(&description) {
            descriptions.push(description);
        }
    }
    descriptions
}
