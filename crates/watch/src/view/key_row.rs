//! Renders the one row outside the footer that explains keys.

use backlings_base::text;
use backlings_ui::Tone;

use crate::session::{Notice, Session};

/// Renders as many of the offers as fit in one sentence. Each is a key and its purpose, as in "y for
/// the answer". The row gives way to a hint, a question or a notice that names its own keys.
pub(super) fn line(session: &Session, offers: &[String]) -> Option<String> {
    if is_taken(session) {
        return None;
    }

    let count = (1..=offers.len()).rfind(|&count| count == 1 || fits(session, &offers[..count]))?;
    Some(session.style.paint(Tone::Info, sentence(&offers[..count])))
}

pub(super) fn is_taken(session: &Session) -> bool {
    session.is_hint_shown()
        || session.overlay.is_some()
        || session.notice.as_ref().is_some_and(Notice::names_a_key)
}

pub(super) fn fits(session: &Session, offers: &[String]) -> bool {
    text::width(&sentence(offers)) <= session.size.width
}

fn sentence(offers: &[String]) -> String {
    match offers {
        [] => String::new(),
        [only] => format!("Press {only}."),
        [others @ .., last] => format!("Press {}, or {last}.", others.join(", ")),
    }
}
