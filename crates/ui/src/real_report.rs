//! Renders the result of a check with real tools.

use backlings_base::text;
use backlings_ops::real_tools::{Outcome, Report, Step};

use super::sanitize;
use super::style::{Mark, Style, Tone};

/// Renders a report. Unless `everything` is set, a step that has a summary shows only that. The
/// tools' output keeps its own line breaks, and other text is wrapped to `width`.
pub fn lines(
    report: &Report,
    everything: bool,
    width: Option<usize>,
    style: &Style,
) -> Vec<String> {
    let width = width.unwrap_or(usize::MAX);

    let (mark, headline) = headline(report);
    let mut lines = paragraph(&headline, &format!("{} ", style.sign(mark)), width);
    if let Outcome::Environment(error) = &report.outcome {
        lines.extend(paragraph(
            &format!("To fix this: {}", error.help),
            "  ",
            width,
        ));
    }

    for step in &report.steps {
        lines.extend(step_lines(step, everything, style));
    }
    for note in &report.notes {
        lines.extend(paragraph(note, "  ", width));
    }
    lines
}

fn headline(report: &Report) -> (Mark, String) {
    let tools: Vec<String> = report
        .tools
        .iter()
        .map(|tool| match tool.version {
            Some(version) => format!("{} {version}", tool.name),
            None => tool.name.to_string(),
        })
        .collect();
    let tools = tools.join(", ");

    match &report.outcome {
        Outcome::Passed => (Mark::Passed, format!("Accepted by {tools}")),
        // A failure without a failed step means that a tool had nothing to run on.
        Outcome::Failed if report.steps.iter().all(|step| step.passed) => {
            (Mark::Failed, "A file for the real tool is missing.".into())
        }
        Outcome::Failed => (Mark::Failed, format!("Rejected by {tools}")),
        Outcome::Unsupported(reason) => (
            Mark::Attention,
            format!(
                "The real tool was skipped: {reason}.\nIt runs offline, so that it \
                 can't affect your infrastructure. Remove that feature to run it."
            ),
        ),
        Outcome::CompileFailed => (
            Mark::Attention,
            "The real tool didn't run, because your code doesn't compile.".into(),
        ),
        Outcome::Environment(error) => (
            Mark::Attention,
            format!("The real tool didn't run: {}", error.what),
        ),
    }
}

/// Wraps and indents a message. Its first line begins with `lead`.
fn paragraph(message: &str, lead: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for line in sanitize::lines(message, &Style::plain()) {
        let indent = if lines.is_empty() { lead } else { "  " };
        lines.extend(text::wrap(&line, width, indent, "  "));
    }
    lines
}

fn step_lines(step: &Step, everything: bool, style: &Style) -> Vec<String> {
    let command = sanitize::one_line(&step.command, style);
    let mut lines = vec![style.paint(Tone::Dim, format!("  $ {command}"))];

    let summary = if everything {
        None
    } else {
        step.summary.as_ref()
    };
    let output = summary.unwrap_or(&step.output);
    let output = sanitize::lines(output.trim_start_matches('\n').trim_end(), style);
    lines.extend(output.map(|line| format!("  {line}").trim_end().to_string()));
    if summary.is_some() {
        lines.push(style.paint(Tone::Dim, "  (`run --real --all` shows the full output)"));
    }
    lines
}
