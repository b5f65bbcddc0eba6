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

/// The lines between the headline and the first block.
pub enum Advice {
    /// All of the advice, with room for a blank line below it.
    Spaced(Vec<String>),
    /// Advice that also takes the place of the blank line.
    Squeezed { lines: Vec<String>, is_cut: bool },
}

impl Advice {
    /// Fits the advice into the `spare` rows that the first block doesn't need.
    pub fn squeezed(
        mut lines: Vec<String>,
        spare: usize,
        viewport: Viewport,
        style: &Style,
    ) -> Self {
        let is_cut = lines.len() > spare + 1;
        if is_cut {
            lines.truncate(spare + 1);
            let last = format!("{} {}", lines[spare], style.mark(Mark::Cut));
            lines[spare] = style
                .cut(&last, viewport.width.unwrap_or(usize::MAX))
                .into_owned();
        }
        Self::Squeezed { lines, is_cut }
    }
}

/// The fewest rows in which part of a failure is worth showing: its name and a line of its message.
const MIN_FAILURE_ROWS: usize = 2;

/// Appends the advice, as many blocks as fit, and then a line that counts the rest. The first
/// block, or a failure, is truncated to fill the remaining rows.
pub fn fill<'a>(
    lines: &mut Vec<String>,
    advice: Advice,
    blocks: impl Iterator<Item = Block<'a>>,
    height: usize,
    viewport: Viewport,
    style: &Style,
) {
    let mut omitted = Omitted::default();
    let mut separator = None;
    match advice {
        Advice::Spaced(advice) => lines.extend(advice),
        Advice::Squeezed {
            lines: mut advice,
            is_cut,
        } => {
            separator = advice.pop();
            lines.extend(advice);
            omitted.advice = is_cut;
        }
    }
    let mut first = true;
    // Reserve one row for the blank line before the block and one for the final count.
    let rows_left = |lines: &Vec<String>| height.saturating_sub(lines.len() + 2);
    for block in blocks {
        let available = rows_left(lines);
        if omitted.any_block() || available == 0 {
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
        lines.push(separator.take().unwrap_or_default());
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

/// The advice and the blocks that didn't fit.
#[derive(Default)]
struct Omitted {
    advice: bool,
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

    fn any_block(&self) -> bool {
        self.truncated || self.errors + self.failures + self.warnings > 0 || self.output
    }

    fn summary(&self) -> Option<String> {
        let mut parts = Vec::new();
        if self.advice {
            parts.push("more advice".into());
        }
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
