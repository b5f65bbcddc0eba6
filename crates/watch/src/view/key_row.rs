//! Renders the one row outside the footer that explains keys.

use backlings_base::text;
use backlings_ui::Tone;

use super::layout;
use crate::session::Session;

/// Renders as many of the offers as fit in one sentence. Each is a key and its purpose, as in "y for
/// the answer". The row gives way to a hint, a question or a notice that names its own keys.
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
    let notice = session.notice.as_ref();
    let is_in_notice =
        notice.is_some_and(|it| names_a_key(&it.text)) && layout::footer_notice(session).is_none();
    let pass = session.passed.as_ref();
    let is_in_pass = pass.is_some_and(|it| is_among(&it.verdict.notes));

    session.is_hint_shown()
        || session.overlay.is_some()
        || session.outcome.is_some()
        || session.failed_check().is_some()
        || is_in_notice
        || is_in_pass
}

/// Whether these lines explain a key, so that nothing below them may.
pub(super) fn is_among(lines: &[String]) -> bool {
    names_a_key(&lines.join(" "))
}

/// This reads the wording, because notices and a verdict's notes arrive from many places as plain text. A
/// flag beside each one could disagree with what it says.
fn names_a_key(text: &str) -> bool {
    text.contains("Press ") || text.contains(" press ")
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
