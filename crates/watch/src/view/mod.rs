//! Renders the session as a frame of lines, at any terminal size.

mod agenda;
mod body;
mod debrief;
mod file;
mod header;
mod help;
mod hints;
mod key_row;
mod layout;
mod line;
mod notice;
mod overlays;
mod own_main;
mod pager_text;
mod part_pass;
mod pass;
mod stage_check;
mod status;
mod summary;
mod task;
mod transcript;

use std::borrow::Cow;

use backlings_base::text;
use backlings_ui::{Tone, bar};

use crate::keybindings::{self, Action, FOOTER};
use crate::session::{Overlay, Question, Session, reset_keys};
pub(crate) use layout::ScreenLayout;
use line::{GAP, fit_keys, justify, keys_width, rule};
pub(crate) use transcript::Transcript;

/// Returns the lines of the screen from top to bottom, clipped to the terminal size.
pub fn frame(session: &Session) -> Vec<String> {
    let mut lines = match &session.overlay {
        Some(Overlay::Pager(pager)) => overlays::pager(session, pager),
        Some(Overlay::List(list)) => overlays::list(session, list),
        Some(Overlay::Confirm(_)) | None => main_frame(session),
    };

    // A learner who is reading the next chapter hears of a failed check too, in place of the title.
    if matches!(session.overlay, Some(Overlay::Pager(_)))
        && let Some(failure) = stage_check::failure_line(session, "Press q and then g to go there")
        && let Some(title) = lines.first_mut()
    {
        *title = failure;
    }

    lines.truncate(session.size.height);
    for line in &mut lines {
        if let Cow::Owned(cut) = session.style.cut(line, session.size.width) {
            *line = cut;
        }
    }
    lines
}

/// Renders the header, the body and the footer, which together fill the screen.
fn main_frame(session: &Session) -> Vec<String> {
    let (header_rows, footer_rows) = layout::margins(session, body::wanted_rows(session));
    let body_rows = session.size.height - header_rows - footer_rows;

    let mut body = body::lines(session, body_rows);
    body.resize(body_rows, String::new());
    [
        header::lines(session, header_rows),
        body,
        footer(session, footer_rows),
    ]
    .concat()
}

/// Renders the last `rows` of a rule, the progress bar, the file's path and the keys.
fn footer(session: &Session, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    let steps = session.sequence.completion();
    let mut lines = vec![rule(session), bar::bar(steps, width, style)];

    lines.extend(file::lines(session));
    if session.watching.is_some()
        && let Some(path_end) = lines.last_mut()
    {
        *path_end = justify(path_end, &style.paint(Tone::Warn, "polling"), width, style);
    }

    lines.push(match header::displaced_count(session) {
        Some(count) => {
            let keys = key_line(session, width.saturating_sub(text::width(&count) + GAP));
            justify(&keys, &count, width, style)
        }
        None => key_line(session, width),
    });
    lines.split_off(lines.len().saturating_sub(rows))
}

/// Renders the keys that answer an open question, or else the usual ones.
fn key_line(session: &Session, width: usize) -> String {
    let style = &session.style;

    if let Some(keys) = prompt_keys(session) {
        let keys = keys.into_iter().map(|(key, label)| (key.into(), label));
        return fit_keys(keys.collect(), width, style);
    }

    let mut usual_keys: Vec<_> = FOOTER
        .into_iter()
        .map(|key| match key {
            (Action::Hint, _) if session.passed.is_some() => (Action::Solution, "solution"),
            (Action::Quit, _) if session.is_covered_by_report() => (Action::Quit, "back"),
            key => key,
        })
        .filter(|(action, _)| !session.is_disabled(*action))
        .map(|(action, label)| (keybindings::key_name(action), label))
        .collect();
    // These keys go at the far end, where they can't move the others.
    let mut extra_keys = extra_keys(session);

    // Of the usual keys, only the two that are needed least make room for a second extra key.
    let fits = |left: &[(String, &str)], right: &[(String, &str)]| {
        keys_width(left) + "  ".len() + keys_width(right) <= width
    };
    for action in [Action::Agenda, Action::Reset] {
        if extra_keys.len() > 1 && !fits(&usual_keys, &extra_keys) {
            usual_keys.retain(|(key, _)| *key != keybindings::key_name(action));
        }
    }
    while extra_keys.len() > 1 && !fits(&usual_keys, &extra_keys) {
        extra_keys.pop();
    }

    let left = fit_keys(usual_keys, width, style);
    let right = fit_keys(extra_keys, width, style);
    justify(&left, &right, width, style)
}

/// Returns the keys that only apply to what is on screen, the most useful first.
fn extra_keys(session: &Session) -> Vec<(String, &'static str)> {
    let key = |action, label| (keybindings::key_name(action), label);

    let mut keys = Vec::from_iter(displaced_offer(session));
    if session.offers_review() {
        keys.push(key(Action::QueueReview, "review"));
    } else if session.current.focus.is_some() {
        keys.push(key(Action::Focus, "unfocus"));
    } else if let Some(label) = session.item().briefing() {
        keys.push(key(Action::Inspect, label));
    }
    keys
}

/// Returns the key for reading more, if the body can't offer it because another row explains keys.
fn displaced_offer(session: &Session) -> Option<(String, &'static str)> {
    if !key_row::is_taken(session) {
        return None;
    }

    let everything = keybindings::key_name(Action::Everything);
    if session.passed.is_some() {
        Some((everything, "explanation"))
    } else if session.is_not_started() || session.is_part_pass_shown() {
        task::reading_key(session).map(|key| (key.into(), "chapter"))
    } else if layout::failure_rows(session) > 0 && !session.is_hint_shown() {
        Some((everything, "details"))
    } else {
        None
    }
}

/// Returns the keys that answer the question on screen, if there is one.
fn prompt_keys(session: &Session) -> Option<Vec<(&'static str, &'static str)>> {
    if let Some(debrief) = session.debrief() {
        return Some(match debrief.question() {
            Some(_) => vec![("Enter", "submit"), ("Esc", "skip")],
            None => vec![("Enter", "continue")],
        });
    }
    let Some(Overlay::Confirm(question)) = &session.overlay else {
        return None;
    };

    let yes_label = match question {
        Question::Leave => {
            return Some(vec![
                ("y", "end interview"),
                ("q", "quit and resume later"),
                ("any other key", "continue"),
            ]);
        }
        Question::Reset(preview) => return Some(reset_keys(preview)),
        Question::MoveOn => {
            return Some(vec![
                ("n", "leave for later"),
                ("s", "skip"),
                ("any other key", "cancel"),
            ]);
        }
        Question::UnlockHints => "show hint",
        Question::ShowSolution => "show solution",
        Question::Undo { .. } => "undo",
        Question::Review(..) => "review",
        Question::Mock(_) => "start",
        Question::CopyEdit(_) => "copy",
        Question::Join(_) | Question::SkipAhead(_) => "switch",
        Question::SkipLastStage => "skip",
    };
    Some(vec![("y", yes_label), ("any other key", "cancel")])
}

#[cfg(test)]
mod frame_tests;
#[cfg(test)]
mod panel_tests;
#[cfg(test)]
mod tests;
