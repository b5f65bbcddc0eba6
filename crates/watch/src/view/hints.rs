//! Renders hints.

use backlings_base::text::capitalized;
use backlings_course::hints;
use backlings_ui::{Tone, markdown};

use crate::session::Session;

/// Renders the hint with this index.
pub(super) fn lines(session: &Session, index: usize) -> Vec<String> {
    let all = &session.item().hints;
    let Some(hint) = all.get(index) else {
        return Vec::new();
    };

    let title = capitalized(&hints::label(all, index, session.current_part()));
    let text = hint.text_for(session.current.details.stack);
    let mut lines = vec![session.style.strong(Tone::Info, title)];
    lines.extend(markdown::lines(&text, session.size.width, &session.style));
    lines
}

/// Renders the hints shown so far, oldest first, leaving out those for other parts.
pub(super) fn seen(session: &Session) -> Vec<String> {
    let offered = session.offered_hints();

    let mut lines = Vec::new();
    for &index in session
        .current
        .hints
        .iter()
        .filter(|it| offered.contains(it))
    {
        lines.extend(self::lines(session, index));
        lines.push(String::new());
    }
    lines
}
