//! Fits a verdict into the available rows and summarizes what is left out.

use backlings_base::text::{self, count};
use backlings_judge::Verdict;

use super::block::{Block, blocks};
use super::headline::errors;
use super::rows::LEAD;
use super::wrapping::Format;
use super::{advice, likely_cause, note_table_rows, wrapped_headline};
use crate::style::{Mark, Tone};

/// Renders the headline, the advice, as many blocks as fit, and then a line that counts the rest and
/// ends with `more`. The last block that is shown may lose its least useful rows.
pub(super) fn lines(
    verdict: &Verdict,
    height: usize,
    more: &str,
    format: Format<'_>,
) -> Vec<String> {
    let (style, cut) = (format.style, format.style.mark(Mark::Cut));
    let mut lines = wrapped_headline(verdict, format);
    let mut advice = advice(verdict, format);
    let spare = advice_rows(verdict, height.saturating_sub(lines.len()), format);
    let (mut separator, mut omitted) = (None, Vec::new());
    // Advice that is too long also takes the place of the blank line below it.
    if advice.len() > spare {
        if !advice.split_off(spare + 1).is_empty() {
            advice[spare] += &format!(" {cut}");
            omitted.push("more advice".into());
        }
        separator = advice.pop();
    }
    lines.extend(advice);

    // Each block needs a blank line before it, and the final count needs a row.
    let mut left = height.saturating_sub(lines.len() + 1);
    let (blocks, mut shown) = (blocks(verdict, true), Vec::new());
    for rows in blocks.iter().map(|block| block.render(verdict, format)) {
        if left < 2 || !shown.is_empty() && rows.height(LEAD) >= left {
            break;
        }
        let share = rows.wanted_height().min(left - 1);
        left -= share + 1;
        shown.push((rows, share));
    }
    omitted.extend(describe(&blocks[shown.len()..]));
    let mut is_shortened = false;
    for (rows, share) in shown {
        // In an editor's panel, blank lines and markers would crowd out the failure's cause.
        if share + left < rows.height(LEAD) {
            let room = share + left + usize::from(separator.is_none());
            let block = rows.tight_lines(room, format.width, style);
            is_shortened |= block.len() < rows.full_height();
            lines.extend(separator.take());
            lines.extend(block);
            continue;
        }
        let block = rows.lines(share + left, style);
        left = share + left - block.len();
        is_shortened |= block.len() < rows.full_height();
        lines.push(separator.take().unwrap_or_default());
        lines.extend(block);
    }
    if is_shortened {
        omitted.insert(0, "more lines".into());
    }
    if !omitted.is_empty() {
        lines.truncate(height.saturating_sub(1).max(1));
        let counts = format!("{cut} {}", omitted.join(", "));
        let summary = match format!("{counts}: {more}") {
            _ if more.is_empty() => counts,
            both if text::width(&both) <= format.width => both,
            // Telling the user how to see the rest is more important than showing the counts.
            _ => format!("{cut} {more}"),
        };
        lines.push(style.paint(Tone::Dim, summary));
    }
    lines.truncate(height);
    lines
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
    blocks(verdict, true).first().map_or((0, 0), |block| {
        let rows = block.render(verdict, format);
        (rows.height(LEAD) + 2, rows.wanted_height() + 2)
    })
}

/// Counts the blocks that didn't fit.
fn describe(blocks: &[Block<'_>]) -> impl Iterator<Item = String> {
    let mut errors = 0;
    let mut tests = 0;
    let mut blocked_tests = 0;
    let mut warnings = 0;
    let mut output = None;
    for block in blocks {
        match block {
            Block::Error(_) => errors += 1,
            Block::Failures(group) if group[0].is_todo() => blocked_tests += group.len(),
            Block::Failures(group) => tests += group.len(),
            Block::Warning(_) => warnings += 1,
            Block::Printed(_) | Block::Output => output = Some("test output".into()),
        }
    }

    let counts = [
        (errors, "more error"),
        (tests, "more failed test"),
        (blocked_tests, "blocked test"),
        (warnings, "more warning"),
    ];
    let counts = counts.into_iter().filter(|(number, _)| *number > 0);
    counts.map(|(number, one)| count(number, one)).chain(output)
}
