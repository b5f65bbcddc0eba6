//! Renders the one row outside the footer that explains keys.

use backlings_base::text;
use backlings_ui::Tone;

use super::notice;
use crate::session::{Notice, Session};

/// The upper rows of the body. If one of them explains a key, nothing below them may.
#[derive(Default)]
pub(super) struct Rows {
    pub(super) lines: Vec<String>,
    pub(super) names_key: bool,
}

impl Rows {
    pub(super) fn add(&mut self, session: &Session, notice: &Notice) {
        self.lines.extend(notice::full_width(session, notice));
        self.names_key |= notice.names_key;
    }
}

/// Renders as many of the offers as fit in one sentence. Each is a key and its purpose, as in "t for
/// the chapter". The row gives way to a hint, a question or a notice that names its own keys.
pub(super) fn line(session: &Session, offers: &[String]) -> Option<String> {
    if is_taken(session) {
        return None;
    }

    let count = (1..=offers.len()).rfind(|&count| count == 1 || fits(session, &offers[..count]))?;
    Some(session.style.paint(Tone::Info, sentence(&offers[..count])))
}

/// Whether something that the learner asked for, or must hear of, explains keys. The key bar then has
/// the most useful of the offers.
pub(super) fn is_taken(session: &Session) -> bool {
    let is_in_notice = session.notice.as_ref().is_some_and(|it| it.names_key);
    let is_in_pass = session
        .passed
        .as_ref()
        .is_some_and(|it| it.judged.names_key());

    session.is_hint_shown()
        || session.overlay.is_some()
        || session.outcome.is_some()
        || session.failed_check().is_some()
        || is_in_notice
        || is_in_pass
}

/// Adds the first of an offer's `wordings` that fits.
pub(super) fn add_offer(session: &Session, offers: &mut Vec<String>, wordings: Vec<String>) {
    for wording in wordings {
        offers.push(wording);
        if fits(session, offers) {
            return;
        }
        offers.pop();
    }
}

fn fits(session: &Session, offers: &[String]) -> bool {
    text::width(&sentence(offers)) <= session.size.width
}

fn sentence(offers: &[String]) -> String {
    match offers {
        [] => String::new(),
        [only] => format!("Press {only}."),
        [others @ .., last] => format!("Press {}, or {last}.", others.join(", ")),
    }
}
