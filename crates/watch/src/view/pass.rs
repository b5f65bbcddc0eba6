//! Renders a pass: the verdict, the explanation and what comes next.

use backlings_base::text::{self, count};
use backlings_ui::{Mark, markdown};

use super::excerpt;
use super::status::status;
use crate::input::keybindings::Action;
use crate::session::{Pass, Session};

/// Returns the number of rows that show the whole explanation, with a blank line on each side.
pub(super) fn height(session: &Session, pass: &Pass) -> usize {
    let after = markdown::lines(&pass.after, session.size.width, &session.style);
    summary(session, pass).len() + after.len() + 2 + next_up(session, pass).len()
}

/// Renders the verdict. Warnings and suggestions are only counted, to leave room for the explanation.
fn summary(session: &Session, pass: &Pass) -> Vec<String> {
    let mut lines = pass.lines.clone();
    for (tool, messages, noun) in [
        ("The compiler", &pass.warnings, "warning"),
        ("Clippy", &pass.advice, "suggestion"),
    ] {
        let them = match messages.len() {
            0 => continue,
            1 => "it",
            _ => "them",
        };
        let (sign, messages) = (
            session.style.sign(Mark::Bullet),
            count(messages.len(), noun),
        );
        lines.push(format!(
            "{sign} {tool} has {messages} for your solution. Press a to see {them}."
        ));
    }
    let wrapped = |line: &String| text::fold_hanging(line, session.size.width);
    lines.iter().flat_map(wrapped).collect()
}

pub(super) fn lines(session: &Session, pass: &Pass, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let mut lines = summary(session, pass);
    let next_up = next_up(session, pass);
    let room = rows.saturating_sub(lines.len() + next_up.len() + 1);
    let after = markdown::lines(&pass.after, width, style);
    if !after.is_empty() && room > 0 {
        lines.push(String::new());
        lines.extend(excerpt(after, room, Action::Everything, style));
    }
    lines.truncate(rows.saturating_sub(next_up.len()));
    lines.resize(rows.saturating_sub(next_up.len()), String::new());
    lines.extend(next_up);
    lines
}

/// Renders the line that tells the learner what's next after a pass.
fn next_up(session: &Session, pass: &Pass) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let message = match (pass.next, status(session)) {
        (Some(number), status) => {
            let next = &session.items[number];
            let dot = style.mark(Mark::Dot);
            let facts = format!("{} {dot} {} min", next.difficulty.name(), next.minutes);
            let how = match status {
                _ if pass.moved => "Press Enter to open it.".to_string(),
                Some(status) => format!("({status})"),
                None => "Press Enter to continue.".to_string(),
            };
            format!(
                "Next: {} {dot} {} {dot} {facts}. {how}",
                next.name, next.title
            )
        }
        (None, Some(status)) => status,
        (None, None) if session.finished => {
            "All exercises are done. Press Enter to continue.".into()
        }
        (None, None) => "All exercises are done.".into(),
    };
    let sign = format!("{} ", style.sign(Mark::Current));
    let mut lines = text::wrap(&message, width, &sign, "  ");
    let is_stage = |item: usize| session.items[item].stage().is_some();
    let leaves_project = is_stage(pass.item) && !pass.next.is_some_and(is_stage);
    if leaves_project && session.has_pending_stage() && !session.is_following_project() {
        let offer = "Or press Tab to go on to the next stage, and keep the project first.";
        lines.extend(text::wrap(offer, width, "  ", "  "));
    }
    lines
}
