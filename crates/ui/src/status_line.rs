//! A temporary status line that shows the judge's current step.

use std::cell::{Cell, RefCell};
use std::collections::HashSet;
use std::fmt;
use std::io::{self, Write};
use std::mem::{Discriminant, discriminant};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use backlings_base::sync::lock;
use backlings_diagnosis::EarlyResult;
use backlings_judge::{Dependent, JudgeStep};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle};

use crate::finding::Finding;
use crate::{Style, sanitize};

/// The rows for a finding below the spinner, which can only be erased while they are on the screen.
const TERMINAL_ROWS: usize = 8;
/// The rows for a finding in a pipe, where the verdict repeats a failure in full.
const PIPE_ROWS: usize = 4;

/// A spinner on stderr, hidden if stderr is not a terminal.
pub struct StepLine {
    bar: ProgressBar,
    announces_builds: bool,
    announces_steps: bool,
    /// The kind of step that was last printed, and when.
    last: Cell<Option<(Discriminant<JudgeStep>, Instant)>>,
    printed: RefCell<HashSet<String>>,
    finding: Arc<Mutex<Finding>>,
}

impl StepLine {
    /// How often to report progress within one kind of step.
    const INTERVAL: Duration = Duration::from_secs(5);

    pub fn stderr() -> Self {
        let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr());
        let finding = Arc::new(Mutex::new(Finding::None));

        let shown = Arc::clone(&finding);
        let write_finding = move |_: &ProgressState, out: &mut dyn fmt::Write| {
            for line in lock(&shown).lines(TERMINAL_ROWS) {
                let _ = write!(out, "\n{line}");
            }
        };
        if let Ok(style) = ProgressStyle::with_template("{spinner} {msg}{finding}") {
            bar.set_style(style.with_key("finding", write_finding));
        }

        Self {
            bar,
            announces_builds: false,
            announces_steps: false,
            last: Cell::default(),
            printed: RefCell::default(),
            finding,
        }
    }

    /// Prints a line for a build of dependencies even if the spinner is hidden.
    pub fn announcing_builds(mut self, announces: bool) -> Self {
        self.announces_builds = announces;
        self
    }

    /// Does the same for every step, in a run that can take minutes.
    pub fn announcing_steps(mut self, announces: bool) -> Self {
        self.announces_steps = announces;
        self
    }

    pub fn show(&self, step: &JudgeStep) {
        self.announce(step);
        self.show_text(describe(step));
    }

    /// Puts a finding below the spinner, until the verdict replaces it. A pipe gets it at once.
    pub fn show_finding(&self, result: EarlyResult) {
        if !self.announces_steps {
            return;
        }
        let mut finding = lock(&self.finding);
        let is_new = finding.update(result);
        if is_new && self.bar.is_hidden() {
            // The run goes on even if nobody is reading its progress.
            let _ = writeln!(io::stderr(), "{}", finding.lines(PIPE_ROWS).join("\n"));
        }
    }

    /// Prints the step's line if the spinner is hidden.
    pub fn announce(&self, step: &JudgeStep) {
        if self.bar.is_hidden()
            && let Some(line) = self.line_to_print(step, Instant::now())
        {
            // The run goes on even if nobody is reading its progress.
            let _ = writeln!(io::stderr(), "{line}");
        }
    }

    pub fn show_text(&self, text: String) {
        let text = sanitize::one_line(&text, &Style::plain());
        if self.bar.message() != text {
            // Keep the spinner moving between steps.
            self.bar.enable_steady_tick(Duration::from_millis(120));
            self.bar.set_message(text);
        }
    }

    pub fn clear(&self) {
        self.bar.finish_and_clear();
    }

    /// Returns the step's line, unless it would be a repetition or come too soon after the last one.
    fn line_to_print(&self, step: &JudgeStep, now: Instant) -> Option<String> {
        let kind = discriminant(step);
        let is_due = self
            .last
            .get()
            .is_none_or(|(last, at)| last != kind || now - at >= Self::INTERVAL);

        let line = match step {
            JudgeStep::PartPassed(_) => return None,
            JudgeStep::Dependencies { of, .. } if self.announces_builds => building(of),
            _ if self.announces_steps => describe(step),
            _ => return None,
        };

        if !is_due || !self.printed.borrow_mut().insert(line.clone()) {
            return None;
        }
        self.last.set(Some((kind, now)));
        Some(line)
    }
}

impl Drop for StepLine {
    fn drop(&mut self) {
        self.clear();
    }
}

fn building(dependent: &Dependent) -> String {
    match dependent {
        Dependent::Group(group) => format!("building the dependencies of {group}"),
        Dependent::Project(name) => format!("building the dependencies of the {name} project"),
    }
}

/// Returns the status message for a step.
pub fn describe(step: &JudgeStep) -> String {
    match step {
        JudgeStep::Waiting => {
            "waiting for another backlings process to finish building or testing".into()
        }
        JudgeStep::Dependencies { of, total: 0, .. } => building(of),
        JudgeStep::Dependencies {
            of,
            done,
            total,
            name,
        } => format!("{}: {done} of {total} {name}", building(of)),
        JudgeStep::WaitingForCargo => {
            "waiting for another cargo process to release its lock".into()
        }
        JudgeStep::PreviousRevision => "building the previous revision".into(),
        JudgeStep::Compiling => "compiling".into(),
        JudgeStep::StartingServer(server) => format!("starting {}", server.product()),
        JudgeStep::Testing { total: 0, .. } => "testing".into(),
        JudgeStep::Testing { done, total } => format!("testing: {done} of {total}"),
        JudgeStep::Running(command) => format!("running {command}"),
        JudgeStep::Deploying(activity) => sanitize::one_line(activity, &Style::plain()),
        JudgeStep::Regressions { done, total, .. } => {
            format!("its own tests passed; running the regression tests: {done} of {total}")
        }
        JudgeStep::Soak { .. } => "running the random tests for longer".into(),
        JudgeStep::PartPassed(_) => "testing the next part".into(),
        JudgeStep::Failed(_) | JudgeStep::TestWaiting(_) | JudgeStep::OpenPartPassed(_) => {
            "testing".into()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pipe_gets_one_line_for_a_long_build_and_still_follows_the_tests() {
        let build = |done, total| JudgeStep::Dependencies {
            of: Dependent::Group("conduit".into()),
            done,
            total,
            name: "serde".into(),
        };
        let test = |done| JudgeStep::Testing { done, total: 2 };
        let steps = [
            build(0, 0),
            build(0, 0),
            build(1, 9),
            test(0),
            test(0),
            test(1),
        ];
        let (log, mut now) = (StepLine::stderr().announcing_builds(true), Instant::now());
        assert_eq!(log.line_to_print(&test(0), now), None);
        let log = log.announcing_steps(true);
        let lines = steps.iter().filter_map(|step| {
            now += StepLine::INTERVAL;
            log.line_to_print(step, now)
        });
        assert_eq!(
            Vec::from_iter(lines),
            [
                "building the dependencies of conduit",
                "testing: 0 of 2",
                "testing: 1 of 2"
            ]
        );
    }
}
