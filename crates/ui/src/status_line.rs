//! A temporary status line that shows the judge's current step.

use std::time::Duration;

use backlings_judge::JudgeStep;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// A spinner on stderr, hidden if stderr is not a terminal.
pub struct StepLine {
    bar: ProgressBar,
}

impl StepLine {
    pub fn stderr() -> Self {
        let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr());
        if let Ok(style) = ProgressStyle::with_template("{spinner} {msg}") {
            bar.set_style(style);
        }
        Self { bar }
    }

    pub fn show(&self, step: &JudgeStep) {
        self.show_text(describe(step));
    }

    pub fn show_text(&self, text: String) {
        if self.bar.message() != text {
            // Keep the spinner moving between steps.
            self.bar.enable_steady_tick(Duration::from_millis(120));
            self.bar.set_message(text);
        }
    }

    pub fn clear(&self) {
        self.bar.finish_and_clear();
    }
}

impl Drop for StepLine {
    fn drop(&mut self) {
        self.clear();
    }
}

/// Returns the status message for a step.
pub fn describe(step: &JudgeStep) -> String {
    match step {
        JudgeStep::Waiting => {
            "waiting for another backlings process to finish judging this exercise".into()
        }
        JudgeStep::Dependencies {
            group, total: 0, ..
        } => format!("building dependency group {group}"),
        JudgeStep::Dependencies {
            group,
            done,
            total,
            name,
        } => {
            format!("building dependency group {group}: {done} of {total} {name}")
        }
        JudgeStep::Compiling => "compiling".into(),
        JudgeStep::StartingServer(server) => format!("starting {}", server.product()),
        JudgeStep::Testing { total: 0, .. } => "testing".into(),
        JudgeStep::Testing { done, total } => format!("testing: {done} of {total}"),
        JudgeStep::Regressions { done, total, .. } => {
            format!("this stage's tests passed; testing the earlier stages: {done} of {total}")
        }
        JudgeStep::Failed(_) => "testing: a test failed".into(),
    }
}
