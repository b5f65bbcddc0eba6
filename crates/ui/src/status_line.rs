//! A temporary status line that shows the judge's current step.

use std::io::{self, Write};
use std::mem::{Discriminant, discriminant};
use std::time::{Duration, Instant};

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

/// Shows the steps of a run that can take minutes. Where the spinner would be hidden, such as in a
/// pipe, it prints lines to stderr instead.
pub struct StepLog {
    line: StepLine,
    prints: bool,
    /// The kind of step that was last printed, and when.
    last: Option<(Discriminant<JudgeStep>, Instant)>,
}

impl StepLog {
    /// How often to report progress within one kind of step.
    const INTERVAL: Duration = Duration::from_secs(5);

    /// Unless `is_long` is set, this only shows the spinner.
    pub fn stderr(is_long: bool) -> Self {
        let line = StepLine::stderr();
        Self {
            prints: is_long && line.bar.is_hidden(),
            line,
            last: None,
        }
    }

    pub fn clear(&self) {
        self.line.clear();
    }

    pub fn show(&mut self, step: &JudgeStep) {
        if !self.prints {
            return self.line.show(step);
        }
        let kind = discriminant(step);
        let is_due = self
            .last
            .is_none_or(|(last, at)| last != kind || at.elapsed() >= Self::INTERVAL);
        if is_due && !matches!(step, JudgeStep::Failed(_)) {
            self.last = Some((kind, Instant::now()));
            // The run goes on even if nobody is reading its progress.
            let _ = writeln!(io::stderr(), "{}", describe(step));
        }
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
        } => format!("building the dependencies of {group}"),
        JudgeStep::Dependencies {
            group,
            done,
            total,
            name,
        } => {
            format!("building the dependencies of {group}: {done} of {total} {name}")
        }
        JudgeStep::WaitingForCargo => {
            "waiting for another cargo process to release its lock".into()
        }
        JudgeStep::PreviousVersion => "building the previous version".into(),
        JudgeStep::Compiling => "compiling".into(),
        JudgeStep::StartingServer(server) => format!("starting {}", server.product()),
        JudgeStep::Testing { total: 0, .. } => "testing".into(),
        JudgeStep::Testing { done, total } => format!("testing: {done} of {total}"),
        JudgeStep::Regressions { done, total, .. } => {
            format!("its own tests passed; running the regression tests: {done} of {total} stages")
        }
        JudgeStep::Failed(_) => "testing: a test failed".into(),
    }
}
