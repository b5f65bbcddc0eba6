//! Renders the session as a frame of lines, at any terminal size.

mod agenda;
mod body;
mod debrief;
mod file;
mod overlays;
mod part_pass;
mod pass;
mod status;
mod summary;
mod transcript;

use std::borrow::Cow;
use std::time::Duration;

use backlings_base::text;
use backlings_study::Completion;
use backlings_ui::{Mark, Style, Tone, bar};

use super::keybindings::{self, Action, FOOTER};
use super::session::{Notice, Overlay, Question, Session};
pub(crate) use transcript::Transcript;

/// An interview's clock changes color when this much time is left.
const LOW_ON_TIME: Duration = Duration::from_secs(5 * 60);

/// A long title is cut to make room for the facts next to it, but never to less than this.
const MIN_TITLE_WIDTH: usize = 12;

/// The width of the progress bar and its numbers when they share a row with the file's path.
const SHORT_BAR_WIDTH: usize = 24;

/// Returns the lines of the screen from top to bottom, clipped to the terminal size.
pub fn frame(session: &Session) -> Vec<String> {
    let mut lines = match &session.overlay {
        Some(Overlay::Pager(pager)) => overlays::pager(session, pager),
        Some(Overlay::List(list)) => overlays::list(session, list),
        Some(Overlay::Confirm(_)) | None => main_frame(session),
    };
    lines.truncate(session.size.height);
    for line in &mut lines {
        if let Cow::Owned(cut) = session.style.cut(line, session.size.width) {
            *line = cut;
        }
    }
    lines
}

fn main_frame(session: &Session) -> Vec<String> {
    let height = session.size.height;
    let (above, footer) = if let Some(notice) = session.footer_notice() {
        let (above, below) = session.margins(height);
        let spare = height.saturating_sub(above + session.failure_rows());
        (above, notice_footer(session, notice, spare.max(below)))
    } else {
        let (above, below) = session.margins(body::wanted_rows(session));
        (above, footer(session, below))
    };
    let rows = height - above - footer.len();
    let footer_names_file = footer.len() > 1 && session.footer_notice().is_none();
    // A pass is about the previous exercise, whose name the header has to keep.
    let names_file = !footer_names_file && session.passed.is_none();
    let mut lines = header(session, above, names_file);
    let mut body = body::lines(session, rows);
    body.resize(rows, String::new());
    lines.extend(body);
    lines.extend(footer);
    lines
}

/// Renders the header. If it `names_file`, the path takes the place of the less useful names.
fn header(session: &Session, rows: usize, names_file: bool) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let passed = session.passed.as_ref().map(|pass| pass.item);
    let solved = session.debrief().map(|debrief| debrief.item);
    let index = passed.or(solved).unwrap_or(session.current.item);
    let item = &session.items[index];
    let dot = style.mark(Mark::Dot);
    let steps = session.sequence.steps_of(&item.name);
    let open_part = session.open_part().filter(|_| passed.is_none());
    let step = open_part.map_or(steps.len(), |number| number.min(steps.len()));
    let position = match session.sequence.position(&item.name) {
        Some(at) => format!("{}/{}", at + step, session.sequence.steps().len()),
        None => "(extra)".into(),
    };
    let clock = session.left().map(|left| {
        let tone = if left <= LOW_ON_TIME {
            Tone::Warn
        } else {
            Tone::Info
        };
        let left = left.as_secs();
        let clock = style.strong(tone, format!("{}:{:02} left", left / 60, left % 60));
        format!(
            "{clock} {}",
            style.paint(Tone::Dim, format!("{dot} {position}"))
        )
    });
    let short_line = if names_file {
        match &clock {
            Some(clock) => file::link_beside(session, clock),
            None => file::link_before(session, &style.paint(Tone::Dim, &position)),
        }
    } else {
        let name = style.paint(Tone::Strong, &item.name);
        let position = style.paint(Tone::Dim, &position);
        justify(&name, clock.as_ref().unwrap_or(&position), width, style)
    };
    if rows == 1 {
        return vec![short_line];
    }
    let breadcrumb = format!(
        "{} {dot} {}",
        style.paint(Tone::Strong, &session.course_name),
        if clock.is_some() {
            "Mock interview"
        } else {
            &item.topic
        }
    );
    let name = style.paint(Tone::Dim, format!("{dot} {}", item.name));
    let title = format!("{} {name}", style.paint(Tone::Strong, &item.title));
    let mut facts = match open_part.filter(|_| steps.len() > 1) {
        Some(_) => format!(
            "part {step}/{} {dot} {} min",
            steps.len(),
            steps[step - 1].minutes
        ),
        None => format!("{} {dot} {} min", item.difficulty.name(), item.minutes),
    };
    if let Some(language) = item.other_language {
        facts = format!("in {language} {dot} {facts}");
    }
    if session.is_done(item) && session.current.details.in_review && index == session.current.item {
        facts = format!("review {dot} {facts}");
    } else if session.is_done(item) {
        facts = format!("{} done {dot} {facts}", style.mark(Mark::Passed));
    }
    let room = width.saturating_sub(text::width(&facts) + 2);
    let room = if room < MIN_TITLE_WIDTH { width } else { room };
    let title = style.cut(&title, room);
    let has_parts =
        !steps.is_empty() && session.sequence.steps().iter().any(|it| it.part.is_some());
    let mut right = format!("{} {position}", if has_parts { "step" } else { "exercise" });
    if let Some(schedule_status) = session.shown_schedule_status() {
        let both = format!("{schedule_status} {dot} {right}");
        if text::width(&breadcrumb) + text::width(&both) + 2 <= width {
            right = both;
        }
    }
    let right = clock.unwrap_or_else(|| style.paint(Tone::Dim, right));
    let first_line = if names_file {
        short_line
    } else {
        justify(&breadcrumb, &right, width, style)
    };
    let lines = vec![
        first_line,
        justify(&title, &style.paint(Tone::Dim, facts), width, style),
        rule(session),
    ];
    lines.into_iter().take(rows).collect()
}

fn footer(session: &Session, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let keys = key_line(session);
    let Completion { done, total } = session.sequence.completion();
    let progress = bar::bar(done, total, width, style);
    let path = file::link(session, width);
    let polling = session.watching.as_ref().map_or("", |_| "polling");
    match rows {
        0 => Vec::new(),
        1 => vec![keys],
        2 => {
            let room = width.saturating_sub(text::width(&path) + 2);
            let numbers = format!("{done}/{total} done");
            let room = room.min(SHORT_BAR_WIDTH).max(text::width(&numbers));
            let progress = bar::bar(done, total, room, style);
            vec![file::link_before(session, &progress), keys]
        }
        _ => vec![
            rule(session),
            progress,
            justify(&path, &style.paint(Tone::Warn, polling), width, style),
            keys,
        ],
    }
}

/// Renders as much of a notice as fits in `rows`, and how to see the rest.
fn notice_footer(session: &Session, notice: &Notice, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let whole = notice.lines(width, style);
    if whole.len() <= rows {
        return whole;
    }
    let key = keybindings::key_name(Action::Everything);
    let more = format!(" {} ({key} for more)", style.mark(Mark::Cut));
    let mut lines = notice.lines(width.saturating_sub(text::width(&more)).max(1), style);
    lines.truncate(rows);
    if let Some(last) = lines.last_mut() {
        last.push_str(&style.paint(Tone::Dim, more));
    }
    lines
}

fn key_line(session: &Session) -> String {
    let (style, width) = (&session.style, session.size.width);
    if let Some(keys) = prompt_keys(session) {
        let keys = keys.into_iter().map(|(key, label)| (key.into(), label));
        return fit_keys(keys.collect(), width, style);
    }
    let named = |(action, label)| (keybindings::key_name(action), label);
    let everyday = FOOTER.into_iter().filter(|it| !session.is_disabled(it.0));
    let everyday = fit_keys(everyday.map(named).collect(), width, style);
    // This key goes at the far end, where it can't move the others.
    let extra = match session.current.focus {
        _ if session.offers_review() => Some((Action::QueueReview, "review soon")),
        Some(_) => Some((Action::Focus, "unfocus")),
        None => session.item().briefing().map(|it| (Action::Inspect, it)),
    };
    let extra = fit_keys(Vec::from_iter(extra.map(named)), width, style);
    justify(&everyday, &extra, width, style)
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
    let yes = match question {
        Question::Leave => {
            return Some(vec![
                ("y", "end interview"),
                ("q", "quit and resume later"),
                ("any other key", "continue"),
            ]);
        }
        Question::Reset if session.parts_to_keep().is_some() => {
            return Some(vec![
                ("p", "reset this part"),
                ("y", "start over"),
                ("any other key", "cancel"),
            ]);
        }
        Question::UnlockHints => "show hint",
        Question::ShowSolution => "show solution",
        Question::Reset => "reset",
        Question::Undo { .. } => "undo",
        Question::Review(..) => "review",
        Question::Mock(_) => "start",
        Question::CopyEdit(_) => "copy",
        Question::Join | Question::SkipAhead(_) => "switch",
    };
    Some(vec![("y", yes), ("any other key", "cancel")])
}

/// Renders as many keys as fit. The last two (help and quit) are never dropped.
fn fit_keys(mut shown: Vec<(String, &str)>, width: usize, style: &Style) -> String {
    let needed = |shown: &[(String, &str)]| -> usize {
        let words = shown
            .iter()
            .map(|(key, word)| text::width(key) + 1 + text::width(word));
        words.sum::<usize>() + 2 * shown.len().saturating_sub(1)
    };
    while needed(&shown) > width && shown.len() > 2 {
        shown.remove(shown.len() - 3);
    }
    let words: Vec<String> = shown
        .iter()
        .map(|(key, word)| {
            format!(
                "{} {}",
                style.strong(Tone::Info, key),
                style.paint(Tone::Dim, word)
            )
        })
        .collect();
    style.cut(&words.join("  "), width).into_owned()
}

/// Puts `left` and `right` at opposite ends of a line, dropping `right` if both don't fit.
fn justify(left: &str, right: &str, width: usize, style: &Style) -> String {
    let used = text::width(left) + text::width(right);
    if used + 2 > width {
        return style.cut(left, width).into_owned();
    }
    format!("{left}{:1$}{right}", "", width - used)
}

fn rule(session: &Session) -> String {
    let style = &session.style;
    style.paint(Tone::Dim, style.mark(Mark::Rule).repeat(session.size.width))
}

#[cfg(test)]
mod panel_tests;
#[cfg(test)]
mod tests;
