//! Fits the blocks of a verdict into the available rows and summarizes the ones left out.

use backlings_base::text::{self, count};

use super::Viewport;
use crate::style::{Mark, Style, Tone};

/// One unit of a verdict, such as an error, a failed test or test output.
pub struct Block<'a> {
    /// The block's lines, rendered lazily.
    pub lines: Box<dyn Iterator<Item = String> + 'a>,
    /// Determines how the block is counted if it doesn't fit.
    pub kind: BlockKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BlockKind {
    /// A compiler error.
    Error,
    /// A group of failed tests. Contains the number of tests.
    Failure(usize),
    /// A compiler warning.
    Warning,
    /// Test output.
    Output,
}

/// The fewest rows in which part of a failure is worth showing: its name and a line of its message.
const MIN_FAILURE_ROWS: usize = 2;

/// Appends as many blocks as fit, and then a line that counts the rest. The first block, or a
/// failure, is truncated to fill the remaining rows.
pub fn fill<'a>(
    lines: &mut Vec<String>,
    blocks: impl Iterator<Item = Block<'a>>,
    height: usize,
    viewport: Viewport,
    style: &Style,
) {
    let mut omitted = Omitted::default();
    let mut first = true;
    // Reserve one row for the blank line before the block and one for the final count.
    let rows_left = |lines: &Vec<String>| height.saturating_sub(lines.len() + 2);
    for block in blocks {
        let available = rows_left(lines);
        if omitted.any() || available == 0 {
            omitted.add(block.kind);
            continue;
        }
        let mut shown: Vec<String> = block.lines.take(available + 1).collect();
        if shown.len() > available {
            let is_failure = matches!(block.kind, BlockKind::Failure(_));
            if !(first || is_failure && available >= MIN_FAILURE_ROWS) {
                omitted.add(block.kind);
                continue;
            }
            shown.truncate(available);
            omitted.truncated = true;
        }
        first = false;
        lines.push(String::new());
        lines.extend(shown);
    }
    if let Some(summary) = omitted.summary() {
        lines.truncate(height.saturating_sub(1).max(1));
        let mark = style.mark(Mark::Cut);
        let mut line = format!("{mark} {summary}");
        if !viewport.more.is_empty() {
            line = format!("{line}: {}", viewport.more);
            // Telling the user how to see the rest is more important than showing the counts.
            if viewport
                .width
                .is_some_and(|width| text::width(&line) > width)
            {
                line = format!("{mark} {}", viewport.more);
            }
        }
        lines.push(style.paint(Tone::Dim, line));
    }
}

/// The blocks that didn't fit.
#[derive(Default)]
struct Omitted {
    truncated: bool,
    errors: usize,
    failures: usize,
    warnings: usize,
    output: bool,
}

impl Omitted {
    fn add(&mut self, kind: BlockKind) {
        match kind {
            BlockKind::Error => self.errors += 1,
            BlockKind::Failure(tests) => self.failures += tests,
            BlockKind::Warning => self.warnings += 1,
            BlockKind::Output => self.output = true,
        }
    }

    fn any(&self) -> bool {
        self.truncated || self.errors + self.failures + self.warnings > 0 || self.output
    }

    fn summary(&self) -> Option<String> {
        let mut parts = Vec::new();
        for (number, one) in [
            (self.errors, "more error"),
            (self.failures, "more failed test"),
            (self.warnings, "more warning"),
        ] {
            if number > 0 {
                parts.push(count(number, one));
            }
        }
        if self.output {
            parts.push("test output".into());
        }
        let summary = parts.join(", ");
        match (parts.is_empty(), self.truncated) {
            (false, true) => Some(format!("more lines, {summary}")),
            (false, false) => Some(summary),
            (true, true) => Some("more lines".into()),
            (true, false) => None,
        }
    }
}
