//! Divides a verdict into blocks, in the order in which the learner should read them.

use backlings_diagnosis::ExplainedFailure;
use backlings_judge::{Diagnostic, Level, TestOutput, VerdictKind};

use super::failures::{failure_rows, step_rows, title};
use super::group_failures::{group, step};
use super::rows::{Row, Tier};
use super::wrapping::Format;
use super::{View, diagnostics, output, timeouts};
use crate::style::{Mark, Tone};

/// One unit of a verdict. It is only rendered if it is shown, because it can be very long.
pub(super) enum Block<'a> {
    Error(&'a Diagnostic),
    Warning(&'a Diagnostic),
    /// Tests that failed in the same way.
    Failures(Vec<&'a ExplainedFailure>),
    /// The output of a test that passed.
    Printed(&'a TestOutput),
    /// The output that belongs to no test.
    Output,
}

pub(super) fn blocks<'v>(view: &View<'v>, format: Format<'_>) -> Vec<Block<'v>> {
    let verdict = view.verdict;
    let diagnostics = |level| {
        verdict
            .diagnostics
            .iter()
            .filter(move |diagnostic| diagnostic.level == level)
    };

    // Unimplemented steps come last, so that they can't push a bug off the screen.
    let groups = group(view.failures(), format.brief, view.describes_steps()).into_iter();
    let (steps, bugs): (Vec<_>, Vec<_>) = groups.partition(|group| group[0].is_todo());

    let mut blocks: Vec<Block<'_>> = diagnostics(Level::Error).map(Block::Error).collect();
    blocks.extend(bugs.into_iter().map(Block::Failures));
    blocks.extend(verdict.printed.iter().map(Block::Printed));
    blocks.extend(steps.into_iter().map(Block::Failures));

    // A failed test's output is shown with that test. The remaining output matters only if the run
    // was cut short.
    let was_cut_short = !matches!(
        verdict.kind,
        VerdictKind::Passed | VerdictKind::TestsFailed | VerdictKind::CompileFailed
    );
    let has_output = !verdict.output.trim_end().is_empty();
    if has_output && (was_cut_short || !format.brief) {
        blocks.push(Block::Output);
    }
    if !view.options.hides_warnings {
        blocks.extend(diagnostics(Level::Warning).map(Block::Warning));
    }
    blocks
}

impl Block<'_> {
    pub fn rows(&self, view: &View<'_>, format: Format<'_>) -> Vec<Row> {
        let style = format.style;
        let output_rows = |title: String, text, indent| {
            let mut rows = format.rows(Tier::Input, &title);
            rows.extend(output::rows(text, indent, format));
            rows
        };

        match self {
            Self::Error(diagnostic) | Self::Warning(diagnostic) => {
                diagnostics::rows(diagnostic, format)
            }
            Self::Failures(group) => match step(group[0], view.describes_steps()) {
                Some(step) => step_rows(step, group, format),
                None => failure_rows(group, timeouts::small_inputs_pass(view.verdict), format),
            },
            Self::Printed(printed) => output_rows(
                title(Mark::Passed, &printed.test, style),
                &printed.output,
                "    ",
            ),
            Self::Output => output_rows(
                style.paint(Tone::Dim, "Test output:"),
                &view.verdict.output,
                "  ",
            ),
        }
    }
}
