//! Renders a notice.

use backlings_base::text;
use backlings_ui::{Mark, Style, Tone, invocation, sanitize};

use crate::session::{Notice, Session};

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
