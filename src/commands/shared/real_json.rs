//! The `real` field in the JSON output of `run --real` (format version 1).

use backlings_ops::real_tools::{Outcome, Report};
use serde::Serialize;

/// The result of a check with real tools.
#[derive(Serialize)]
pub(crate) struct RealJson<'a> {
    verdict: &'static str,
    tools: Vec<ToolJson>,
    steps: Vec<StepJson<'a>>,
    /// Why the check didn't run or was incomplete, and what to do about it.
    messages: Vec<&'a String>,
}

#[derive(Serialize)]
struct ToolJson {
    name: &'static str,
    version: Option<String>,
}

#[derive(Serialize)]
struct StepJson<'a> {
    command: &'a str,
    passed: bool,
    output: String,
}

impl<'a> RealJson<'a> {
    pub(crate) fn new(report: &'a Report) -> Self {
        let (verdict, mut messages) = match &report.outcome {
            Outcome::Passed => ("passed", Vec::new()),
            Outcome::Failed => ("failed", Vec::new()),
            Outcome::CompileFailed => ("compile_failed", Vec::new()),
            Outcome::Unsupported(reason) => ("unsupported", vec![reason]),
            Outcome::Environment(error) => ("environment", vec![&error.what, &error.help]),
        };
        messages.extend(&report.notes);

        let tools = report.tools.iter().map(|tool| ToolJson {
            name: tool.name,
            version: tool.version.map(|version| version.to_string()),
        });
        let steps = report.steps.iter().map(|step| StepJson {
            command: &step.command,
            passed: step.passed,
            output: console::strip_ansi_codes(&step.output).into_owned(),
        });

        Self {
            verdict,
            tools: tools.collect(),
            steps: steps.collect(),
            messages,
        }
    }
}
