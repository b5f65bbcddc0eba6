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
use backlings_study::Completion;
use backlings_ui::{Mark, Tone, bar};

use crate::keybindings::{self, Action, FOOTER};
use crate::session::{Notice, Overlay, Question, Session};
pub(crate) use layout::ScreenLayout;
use line::{fit_keys, justify, keys_width, rule};
pub(crate) use transcript::Transcript;

/// The width of the progress bar and its numbers when they share a row with the file's path.
const SHORT_BAR_WIDTH: usize = 30;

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
    let height = session.size.height;
    let (header_rows, footer) = if let Some(notice) = layout::footer_notice(session) {
        // The notice may grow into any rows that the first failure doesn't need.
        let (header_rows, footer_rows) = layout::margins(session, height);
        let spare_rows = height.saturating_sub(header_rows + layout::failure_rows(session));
        let notice_rows = spare_rows.max(footer_rows);
        (header_rows, notice_footer(session, notice, notice_rows))
    } else {
        let (header_rows, footer_rows) = layout::margins(session, body::wanted_rows(session));
        (header_rows, footer(session, footer_rows))
    };
    let body_rows = height - header_rows - footer.len();

    // The file's path goes in the footer if that has a row for it, and otherwise in the header.
    // After a pass, the header has to name the exercise that passed instead.
    let is_path_in_footer = footer.len() > 1 && layout::footer_notice(session).is_none();
    let is_path_in_header = !is_path_in_footer && session.passed.is_none();

    let mut lines = header::lines(session, header_rows, is_path_in_header);
    let mut body = body::lines(session, body_rows);
    body.resize(body_rows, String::new());
    lines.extend(body);
    lines.extend(footer);
    lines
}

/// Renders the keys and, if there are enough rows, the progress bar and the file's path.
fn footer(session: &Session, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    let keys = key_line(session);
    let Completion { done, total } = session.sequence.completion();
    let progress = bar::bar(done, total, width, style);
    let mut path = file::lines(session);
    let path_end = path.pop().unwrap_or_default();
    let polling = if session.watching.is_some() {
        "polling"
    } else {
        ""
    };

    match rows {
        0 => Vec::new(),
        1 => vec![keys],
        _ if rows == path.len() + 2 => {
            // The bar shares its row with the path, and shrinks to just the numbers if it has to.
            let beside_path = width.saturating_sub(text::width(&path_end) + 2);
            let min_width = text::width(&format!("{done}/{total} steps done"));
            let bar_width = beside_path.min(SHORT_BAR_WIDTH).max(min_width);
            let short_bar = bar::bar(done, total, bar_width, style);
            let last_rows = vec![justify(&path_end, &short_bar, width, style), keys];
            [path, last_rows].concat()
        }
        _ => {
            let polling = style.paint(Tone::Warn, polling);
            let last_rows = vec![justify(&path_end, &polling, width, style), keys];
            [vec![rule(session), progress], path, last_rows].concat()
        }
    }
}

/// Renders as much of a notice as fits in `rows`, and how to see the rest.
fn notice_footer(session: &Session, notice: &Notice, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    let whole = notice::lines(notice, width, style);
    if whole.len() <= rows {
        return whole;
    }

    let key = keybindings::key_name(Action::Everything);
    let more = format!(" {} ({key} for more)", style.mark(Mark::Cut));
    let room = width.saturating_sub(text::width(&more)).max(1);
    let mut lines = notice::lines(notice, room, style);
    lines.truncate(rows);
    if let Some(last) = lines.last_mut() {
        last.push_str(&style.paint(Tone::Dim, more));
    }
    lines
}

/// Renders the keys that answer an open question, or else the usual ones.
fn key_line(session: &Session) -> String {
    let style = &session.style;
    let width = session.size.width;

    if let Some(keys) = prompt_keys(session) {
        let keys = keys.into_iter().map(|(key, label)| (key.into(), label));
        return fit_keys(keys.collect(), width, style);
    }

    let mut usual_keys: Vec<_> = FOOTER
        .into_iter()
        .map(|key| match key {
            (Action::Hint, _) if session.passed.is_some() => (Action::Solution, "solution"),
            key => key,
        })
        .filter(|(action, _)| !session.is_disabled(*action))
        .map(|(action, label)| (keybindings::key_name(action), label))
        .collect();
    // These keys go at the far end, where they can't move the others.
    let mut extra_keys = extra_keys(session);

    // Of the usual keys, only the one that is needed least makes room for a second extra key.
    let fits = |left: &[(String, &str)], right: &[(String, &str)]| {
        keys_width(left) + "  ".len() + keys_width(right) <= width
    };
    if extra_keys.len() > 1 && !fits(&usual_keys, &extra_keys) {
        usual_keys.retain(|(key, _)| *key != keybindings::key_name(Action::Reset));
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
    if agenda::is_reminding(session) {
        keys.push(key(Action::Agenda, "today"));
    }

    if session.offers_review() {
        keys.push(key(Action::QueueReview, "review soon"));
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
        Question::Reset(preview) if preview.part.is_some() => {
            return Some(vec![
                ("p", "reset this part"),
                ("y", "start over"),
                ("any other key", "cancel"),
            ]);
        }
        Question::UnlockHints => "show hint",
        Question::ShowSolution => "show solution",
        Question::Reset(_) => "reset",
        Question::Undo { .. } => "undo",
        Question::Review(..) => "review",
        Question::Mock(_) => "start",
        Question::CopyEdit(_) => "copy",
        Question::Join | Question::SkipAhead(_) => "switch",
    };
    Some(vec![("y", yes_label), ("any other key", "cancel")])
}

#[cfg(test)]
mod panel_tests;
#[cfg(test)]
mod tests;
