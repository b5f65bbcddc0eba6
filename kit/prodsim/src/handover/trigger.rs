//! Works out which of the dashboard's changes an answer refers to.

use std::collections::BTreeSet;

use super::{FILE, NO_CHANGE, is_negative, time, words};
use crate::Change;

const FILLER: [&str; 13] = [
    "", "a", "an", "and", "at", "by", "for", "in", "of", "on", "the", "to", "with",
];

/// Returns the summaries of the changes that match `text` best, or [`NO_CHANGE`].
pub(super) fn named(text: &str, changes: &[Change]) -> Result<Vec<&'static str>, String> {
    if is_negative(text) {
        return Ok(vec![NO_CHANGE]);
    }
    if let Some(change) = marked(text, changes) {
        return Ok(vec![change.summary]);
    }
    let (written, second) = (terms(text), time::second(text));
    let shared = |text: &str| terms(text).intersection(&written).count();
    let score = |change: &Change| {
        let rest = format!("{:?} {}", change.kind, change.details.join(" "));
        2 * (shared(change.summary) + usize::from(second == Some(change.at))) + shared(&rest)
    };
    let Some(best @ 1..) = changes.iter().map(score).max() else {
        return Err(format!(
            "{FILE}: `trigger` must be one of the changes on the dashboard, or `none`"
        ));
    };
    let matching = changes.iter().filter(|it| score(it) == best);
    Ok(matching.map(|it| it.summary).collect())
}

/// Returns the change that `text` names by its letter on the dashboard's time axis.
fn marked<'a>(text: &str, changes: &'a [Change]) -> Option<&'a Change> {
    let mut written = words(text);
    written.retain(|it| it != "change" && it != "marker");
    let mut marked = Vec::from_iter(changes.iter().filter(|it| it.at >= 0));
    marked.sort_by_key(|it| it.at);
    let index = ('a'..='z').position(|letter| written == [letter.to_string()])?;
    marked.get(index).copied()
}

/// Splits text into words and numbers. `v1.2` equals `1.2`, and `0042` equals `42`.
fn terms(text: &str) -> BTreeSet<String> {
    let text = text.to_lowercase();
    let terms = text.split(|it: char| !it.is_alphanumeric() && !".:".contains(it));
    let terms = terms.map(|it| it.trim_matches(['.', ':']).trim_start_matches(['v', '0']));
    let terms = terms.filter(|it| !FILLER.contains(it));
    terms.map(Into::into).collect()
}
