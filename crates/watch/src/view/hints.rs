//! Renders hints.

use backlings_base::text::capitalized;
use backlings_course::hints;
use backlings_ui::markdown::{self, preview};
use backlings_ui::{Mark, Tone};

use crate::session::Session;

/// Renders the hint with this index.
pub(super) fn lines(session: &Session, index: usize) -> Vec<String> {
    let Some(hint) = session.item().hints.get(index) else {
        return Vec::new();
    };

    let text = hint.text_for(session.current.details.stack);
    let mut lines = vec![title(session, index)];
    lines.extend(markdown::lines(&text, session.size.width, &session.style));
    lines
}

fn title(session: &Session, index: usize) -> String {
    let label = hints::label(&session.item().hints, index, session.current_part());
    session.style.strong(Tone::Info, capitalized(&label))
}

/// Renders as much as fits of the hint that is on screen, with its keys in the title.
pub(super) fn shown(session: &Session, rows: usize) -> Vec<String> {
    let style = &session.style;
    let Some(index) = session.latest_hint() else {
        return Vec::new();
    };
    if rows == 0 || !session.is_hint_shown() {
        return Vec::new();
    }

    let text = session.item().hints[index].text_for(session.current.details.stack);
    let preview = preview::code_first(&text, session.size.width, rows - 1, style);

    let mut keys = Vec::new();
    if preview.rest.is_some() {
        keys.push("a full hint");
    }
    if session.offers_solution() {
        keys.push("s solution");
    }
    keys.push("Esc dismiss");

    let dot = format!(" {} ", style.mark(Mark::Dot));
    let keys = style.paint(Tone::Dim, format!("{dot}{}", keys.join(&dot)));
    let mut lines = vec![title(session, index) + &keys];
    lines.extend(preview.lines);
    lines
}
