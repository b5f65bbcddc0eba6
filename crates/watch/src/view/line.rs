//! Lays out single lines of the screen.

use backlings_base::text;
use backlings_ui::{Mark, Style, Tone};

use crate::session::Session;

/// The fewest columns between the two ends of a justified line.
pub(super) const GAP: usize = 2;

/// Renders as many keys as fit. The last two (help and quit) are never dropped.
pub(super) fn fit_keys(mut shown: Vec<(String, &str)>, width: usize, style: &Style) -> String {
    while keys_width(&shown) > width && shown.len() > 2 {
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

pub(super) fn keys_width(keys: &[(String, &str)]) -> usize {
    let words: usize = keys
        .iter()
        .map(|(key, word)| text::width(key) + 1 + text::width(word))
        .sum();
    words + 2 * keys.len().saturating_sub(1)
}

/// Puts `left` and `right` at opposite ends of a line, dropping `right` if both don't fit.
pub(super) fn justify(left: &str, right: &str, width: usize, style: &Style) -> String {
    let used = text::width(left) + text::width(right);
    if used + GAP > width {
        return style.cut(left, width).into_owned();
    }
    format!("{left}{:1$}{right}", "", width - used)
}

pub(super) fn rule(session: &Session) -> String {
    let style = &session.style;
    style.paint(Tone::Dim, style.mark(Mark::Rule).repeat(session.size.width))
}
