//! Renders the check of a waiting stage or ticket.

use backlings_diagnosis::Explained;
use backlings_ui::{Mark, Style, Tone, sanitize};

use super::layout;
use crate::keybindings::Action;
use crate::session::{Notice, Session};

/// Renders the one line about a check that has failed or is running.
pub(super) fn line(session: &Session) -> Option<String> {
    if let Some(line) = failure_line(session, "Press g to go there") {
        return Some(line);
    }

    // The learner's own failure needs the row more.
    let rows = layout::failure_rows(session) + 1;
    let (above, below) = layout::margins(session, rows);
    if above + rows + below > session.size.height {
        return None;
    }

    let check = session.running_check.as_ref()?;
    let mut text = format!("Checking {} in the background", check.stage);
    if check.total > 0 {
        let tested = if check.is_ticket {
            "the rest of the service"
        } else {
            "earlier stages"
        };
        text += &format!(": {tested}, {}/{} tests", check.done, check.total);
    }
    Some(session.style.paint(Tone::Dim, text))
}

pub(super) fn failure_line(session: &Session, instruction: &str) -> Option<String> {
    let style = &session.style;
    let text = describe_failure(&session.failed_check()?.verdict, instruction);
    Some(format!(
        "{} {}",
        style.sign(Mark::Failed),
        style.strong(Tone::Bad, text)
    ))
}

/// The test's name comes last, because a narrow terminal cuts off the end.
pub(super) fn describe_failure(verdict: &Explained, instruction: &str) -> String {
    let outcome = if verdict.counts() {
        "failed its check"
    } else {
        "couldn't be checked"
    };

    let mut text = format!("{} {outcome}. {instruction}.", verdict.exercise);
    if let Some(failure) = verdict.first_failure() {
        text += &format!(
            " Failed: {}",
            sanitize::one_line(&failure.test, &Style::plain())
        );
    }
    text
}

/// Explains why the current stage or ticket has no verdict, or why a failure may not be its own.
pub(super) fn remark(session: &Session) -> Option<Notice> {
    let noun = session.item().noun();
    let is_waiting = session.sequence.is_waiting(&session.item().name);
    let is_postponed = session.current.is_postponed;

    if is_waiting && is_postponed {
        let text = format!("This {noun} has passed its own tests, and is waiting for its check.");
        Some(Notice::info(text).press(Action::Next, "to go on"))
    } else if is_postponed && session.is_at_ticket() {
        let text = match session.running_check {
            Some(_) => "This ticket opens after the check below, which is using its directory.",
            None => "This ticket isn't open yet, because another one is waiting for its check.",
        };
        let notice = Notice::info(text).press(Action::Inspect, "to read its report");
        Some(notice.press(Action::Run, "to open it now"))
    } else if is_postponed {
        let text = "This stage's tests run after the check below, or when you save.";
        Some(Notice::info(text).press(Action::Run, "to run them now"))
    } else if is_waiting {
        let text =
            format!("This {noun} has passed its own tests before, and is waiting for its check.");
        Some(Notice::info(text))
    } else {
        None
    }
}
