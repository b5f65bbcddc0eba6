//! Renders a notice, and the outcome of a reset or an undo.

use backlings_base::text;
use backlings_ui::{Mark, Style, Tone, invocation, sanitize};

use crate::keybindings::{Action, key_name};
use crate::session::{Notice, Session};

/// The way back is left out if it would cut the result to less than this.
const MIN_RESULT_WIDTH: usize = 20;

/// Renders the message, wrapped to `width`.
pub(super) fn lines(notice: &Notice, width: usize, style: &Style) -> Vec<String> {
    let mark = match notice.tone {
        Tone::Good => Mark::Passed,
        Tone::Warn | Tone::Bad => Mark::Attention,
        _ => Mark::Bullet,
    };
    let sign = format!("{} ", style.paint(notice.tone, style.mark(mark)));
    let message = sanitize::one_line(&invocation::message(&notice.text), &Style::plain());
    text::wrap(&message, width, &sign, "  ")
}

/// Renders the message, wrapped to the screen.
pub(super) fn full_width(session: &Session, notice: &Notice) -> Vec<String> {
    lines(notice, session.size.width, &session.style)
}

/// Renders as much of the message as fits in `rows`, and how to see the rest.
pub(super) fn within(session: &Session, notice: &Notice, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    let whole = lines(notice, width, style);
    if whole.len() <= rows {
        return whole;
    }

    let key = key_name(Action::Everything);
    let more = format!(" {} ({key} for more)", style.mark(Mark::Cut));
    let room = width.saturating_sub(text::width(&more)).max(1);
    let mut lines = lines(notice, room, style);
    lines.truncate(rows);
    if let Some(last) = lines.last_mut() {
        last.push_str(&style.paint(Tone::Dim, more));
    }
    lines
}

/// Renders the outcome in one row. A long result is cut, so that the way back stays on screen.
pub(super) fn outcome(session: &Session) -> Option<String> {
    let outcome = session.outcome.as_ref()?;
    let style = &session.style;

    let sign = style.paint(Tone::Good, style.mark(Mark::Passed));
    let result = sanitize::one_line(&outcome.result, &Style::plain());
    let result = format!("{sign} {result}");

    let way_back = invocation::message(outcome.way_back);
    let room = session
        .size
        .width
        .saturating_sub(text::width(&way_back) + 1);
    if room < MIN_RESULT_WIDTH {
        return Some(result);
    }
    Some(format!("{} {way_back}", style.cut(&result, room)))
}
