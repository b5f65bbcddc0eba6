//! Describes the run in progress.

use backlings_base::text;
use backlings_judge::{Dependent, JudgeStep};
use backlings_ui::{Mark, Style, sanitize, status_line};

use crate::session::{Session, Work};

/// Describes what the judge is doing, and adds the elapsed time after the first second.
pub(super) fn status(session: &Session) -> Option<String> {
    let (message, since) = match &session.work {
        Work::Idle => return None,
        Work::Judging { step, since, .. } => (describe_step(session, step.as_ref()), since),
        Work::Checking {
            done, total, since, ..
        } => (
            format!("Rechecking completed exercises: {done} of {total}"),
            since,
        ),
    };
    let elapsed = session.now.saturating_sub(*since).as_secs();
    let clock = if elapsed > 0 {
        format!(" {} {elapsed} s", session.style.mark(Mark::Dot))
    } else {
        String::new()
    };
    Some(format!("{message}{clock}"))
}

fn describe_step(session: &Session, step: Option<&JudgeStep>) -> String {
    let item = session.item();
    match step {
        None => "Starting".into(),
        Some(JudgeStep::Dependencies {
            of,
            done,
            total,
            name,
        }) => {
            let name = sanitize::one_line(name, &Style::plain());
            let what = match of {
                Dependent::Project(_) => "project dependencies",
                Dependent::Group(_) if item.stage().is_some() => "test dependencies",
                Dependent::Group(_) => "dependencies",
            };
            let message = format!("Building {what} (first time only)");
            match total {
                0 => message,
                total => format!("{message}: {done} of {total} {name}")
                    .trim_end()
                    .into(),
            }
        }
        Some(JudgeStep::PreviousRevision) => {
            "Building the previous revision (first time only)".into()
        }
        Some(JudgeStep::Regressions { done, total, .. }) => {
            let what = match item.stage() {
                Some(_) => "the earlier stages",
                None => "the rest of the service",
            };
            format!("Testing {what}: {done} of {total} tests")
        }
        Some(JudgeStep::Testing { done, total }) if session.is_confirming_part() => {
            format!("Testing the earlier parts: {} to go", total - done)
        }
        Some(step) => text::capitalized(&status_line::describe(step)),
    }
}
