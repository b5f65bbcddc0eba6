//! Renders a verdict: the headline, any notes, and then the errors or failed tests in the order
//! they should be fixed.

mod diagnostics;
mod failures;
mod fit;
mod group_failures;
mod headline;
mod parts;
mod snippet;
mod timeouts;
mod wrapping;

use std::iter;

use backlings_base::text;
use backlings_judge::{Diagnostic, Level, TestOutput, Verdict, VerdictKind};

use super::style::{Mark, Style, Tone};
use super::{invocation, sanitize};
use failures::{failure_lines, step_lines};
use fit::{Advice, Block, BlockKind, fill};
use group_failures::{FailureGroup, group};
use headline::errors;
use wrapping::{abridged, excerpt, shorten_path, table_row, table_rows, wrapped};

pub use failures::failure;
pub use headline::{headline, own_tests_passed, summary};

/// The space available for a verdict.
#[derive(Clone, Copy, Debug)]
pub struct Viewport {
    /// The number of columns. With `None`, as in a pipe, lines aren't wrapped.
    pub width: Option<usize>,
    /// The number of rows. With `None`, everything is shown.
    pub height: Option<usize>,
    /// How to see whatever doesn't fit, for example "press a to see everything".
    pub more: &'static str,
}

impl Viewport {
    /// Shows everything, without wrapping.
    pub const UNBOUNDED: Self = Self {
        width: None,
        height: None,
        more: "",
    };
}

/// The maximum number of rows for failed tests. Nobody reads more than that before saving again.
const MAX_FAILURE_ROWS: usize = 20;
/// The maximum number of rows for the first failure, which is long in a project's stage.
const MAX_DETAIL_ROWS: usize = 60;

/// Renders the verdict. Lines wider than the viewport are wrapped.
pub fn lines(verdict: &Verdict, viewport: Viewport, style: &Style) -> Vec<String> {
    let brief = viewport.height.is_some();
    let mut lines = wrapped_headline(verdict, brief, viewport.width, style);
    let advice = advice(verdict, viewport.width, style);
    let first_rows = first_block_rows(verdict, viewport.width, style);
    let max_rows = match verdict.kind {
        VerdictKind::CompileFailed => usize::MAX,
        // The first failure is only useful as a whole.
        _ => MAX_FAILURE_ROWS.max(lines.len() + advice.len() + first_rows),
    };
    let height = viewport.height.map(|height| height.min(max_rows));
    let blocks = blocks(verdict, brief, viewport.width, style).map(|block| Block {
        lines: Box::new(
            block
                .lines
                .flat_map(move |line| wrapped(line, viewport.width)),
        ),
        kind: block.kind,
    });
    match height {
        None => {
            lines.extend(advice);
            for block in blocks {
                lines.push(String::new());
                lines.extend(block.lines);
            }
        }
        Some(height) => {
            let has_failure = errors(verdict) > 0 || !verdict.failures.is_empty();
            let spare = height.saturating_sub(lines.len() + first_rows);
            // The learner asked for a scratch query's rows, so a long failure mustn't hide them.
            let spare = if note_table_rows(verdict) > 0 {
                spare.max(height / 2)
            } else {
                spare
            };
            let advice = if has_failure && advice.len() > spare {
                Advice::squeezed(advice, spare, viewport, style)
            } else {
                Advice::Spaced(advice)
            };
            fill(&mut lines, advice, blocks, height, viewport, style);
        }
    }
    // In a very narrow terminal, a marker or a wide character can still overflow.
    if let Some(width) = viewport.width {
        for line in &mut lines {
            if text::width(line) > width {
                *line = style.cut(line, width).into_owned();
            }
        }
    }
    if let Some(height) = height {
        lines.truncate(height);
    }
    lines
}

/// Returns the height of the smallest viewport that shows the advice and the first error or failure
/// in full.
pub fn min_height(verdict: &Verdict, width: usize, style: &Style) -> usize {
    let width = Some(width);
    wrapped_headline(verdict, true, width, style).len()
        + advice(verdict, width, style).len()
        + first_block_rows(verdict, width, style)
}

/// Counts the first block's rows, the blank line above it and the summary below it.
fn first_block_rows(verdict: &Verdict, width: Option<usize>, style: &Style) -> usize {
    let first = blocks(verdict, true, width, style).next();
    first.map_or(0, |block| {
        let rows = block.lines.flat_map(|line| wrapped(line, width));
        rows.take(MAX_DETAIL_ROWS).count() + 2
    })
}

fn wrapped_headline(
    verdict: &Verdict,
    brief: bool,
    width: Option<usize>,
    style: &Style,
) -> Vec<String> {
    let mut lines = Vec::new();
    for line in headline(verdict, style) {
        let rows = wrapped(line, width).into_iter();
        if brief {
            lines.extend(abridged(rows, style));
        } else {
            lines.extend(rows);
        }
    }
    lines
}

/// Counts the rows of the tables in the verdict's notes.
pub fn note_table_rows(verdict: &Verdict) -> usize {
    verdict.notes.iter().map(|note| table_rows(note)).sum()
}

/// Renders the notes and the likely cause.
fn advice(verdict: &Verdict, width: Option<usize>, style: &Style) -> Vec<String> {
    let mut lines = Vec::new();
    for note in &verdict.notes {
        let (note, table) = note.split_at(note.find("\n| ").unwrap_or(note.len()));
        lines.extend(note_lines(note, width, style));
        let rows = sanitize::lines(table, style).skip(1);
        lines.extend(rows.flat_map(|row| table_row(&row, width)));
    }
    if let Some(known) = &verdict.known_mistake {
        let message = format!("Likely cause: {}", known.hint);
        lines.extend(note_lines(&message, width, style));
    }
    lines
}

fn note_lines(note: &str, width: Option<usize>, style: &Style) -> Vec<String> {
    let note = sanitize::one_line(&invocation::message(note), &Style::plain());
    let sign = format!("{} ", style.sign(Mark::Attention));
    match width {
        Some(width) => text::wrap(&note, width, &sign, "  "),
        None => vec![format!("{sign}{note}")],
    }
}

/// Returns the verdict's blocks. They are rendered lazily, because a verdict can contain megabytes
/// of text.
fn blocks<'a>(
    verdict: &'a Verdict,
    brief: bool,
    width: Option<usize>,
    style: &'a Style,
) -> impl Iterator<Item = Block<'a>> + 'a {
    let diagnostic = move |one: &'a Diagnostic| Block {
        lines: Box::new(
            snippet::wrap(diagnostics::lines(one, style), width.unwrap_or(usize::MAX)).map(
                move |line| {
                    if brief && line.contains("--> ") {
                        shorten_path(line, width, style)
                    } else {
                        line
                    }
                },
            ),
        ),
        kind: if one.level == Level::Error {
            BlockKind::Error
        } else {
            BlockKind::Warning
        },
    };
    let small_inputs_pass = timeouts::small_inputs_pass(verdict);
    let failure = move |one: FailureGroup<'a>| match one {
        FailureGroup::SameMessage(failures) => Block {
            kind: BlockKind::Failure(failures.len()),
            lines: Box::new(iter::once(failures).flat_map(move |failures| {
                let message = timeouts::message(failures[0], small_inputs_pass);
                failure_lines(failures, &message, brief, width, style)
            })),
        },
        FailureGroup::Step {
            step,
            location,
            tests,
        } => Block {
            kind: BlockKind::Failure(tests.len()),
            lines: Box::new(step_lines(step, location, tests, brief, width, style)),
        },
    };
    let (errors, warnings): (Vec<_>, Vec<_>) = verdict
        .diagnostics
        .iter()
        .partition(|one| one.level == Level::Error);
    // Unimplemented steps come last, so that they can't push a bug off the screen.
    let (steps, bugs): (Vec<_>, Vec<_>) = group(verdict.current_failures())
        .into_iter()
        .partition(|one| matches!(one, FailureGroup::Step { .. }));
    let printed = verdict.printed.iter();
    errors
        .into_iter()
        .map(diagnostic)
        .chain(bugs.into_iter().map(failure))
        .chain(printed.map(move |one| passing_test(one, brief, width, style)))
        .chain(steps.into_iter().map(failure))
        .chain(output(verdict, brief, width, style))
        .chain(warnings.into_iter().map(diagnostic))
}

/// Renders the output of a test that passed.
fn passing_test<'a>(
    printed: &'a TestOutput,
    brief: bool,
    width: Option<usize>,
    style: &'a Style,
) -> Block<'a> {
    let name = sanitize::one_line(&printed.test, &Style::plain());
    let name = style.paint(Tone::Strong, name);
    let title = format!("{} {name}", style.sign(Mark::Passed));
    let output = excerpt(printed.output.trim_end(), brief, width, "    ", style);
    Block {
        lines: Box::new(iter::once(title).chain(output)),
        kind: BlockKind::Output,
    }
}

fn output<'a>(
    verdict: &'a Verdict,
    brief: bool,
    width: Option<usize>,
    style: &'a Style,
) -> Option<Block<'a>> {
    // A failed test's output is shown with that test. The remaining output matters only if the run
    // was cut short.
    let relevant = !matches!(
        verdict.kind,
        VerdictKind::Passed | VerdictKind::TestsFailed | VerdictKind::CompileFailed
    );
    let output = verdict.output.trim_end();
    if output.is_empty() || (brief && !relevant) {
        return None;
    }
    let title = style.paint(Tone::Dim, "Test output:");
    let lines = iter::once(title).chain(excerpt(output, brief, width, "  ", style));
    Some(Block {
        lines: Box::new(lines),
        kind: BlockKind::Output,
    })
}

#[cfg(test)]
mod tests;
