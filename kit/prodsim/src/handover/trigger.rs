//! Works out which of the dashboard's changes an answer refers to.

use std::collections::BTreeSet;

use super::prose::{is_negative, split_exclusion, words};
use super::{FILE, NO_CHANGE, time};
use crate::Change;

const FILLER: [&str; 13] = [
    "", "a", "an", "and", "at", "by", "for", "in", "of", "on", "the", "to", "with",
];

/// Returns the summary of each change that `text` names, and [`NO_CHANGE`] if it says `none`.
pub(super) fn named(text: &str, changes: &[Change]) -> Result<Vec<&'static str>, String> {
    let (text, _) = split_exclusion(text);
    let mut alternatives = text.split(" or ");
    let mut named = best(alternatives.next().unwrap_or_default(), changes)?;
    // "No deploy or setting" is one answer, but "none or v1.2" is two.
    let is_one = is_negative(&text) && versions(&text).is_empty();
    for other in alternatives.filter(|_| !is_one) {
        named.extend(best(other, changes).unwrap_or_default());
    }
    if !is_negative(&text) {
        let (written, mut known) = (versions(&text), false);
        for version in &written {
            let has_it = |it: &&Change| {
                terms(&format!("{} {}", it.summary, it.details.join(" ")))
                    .iter()
                    .any(|it| format!("{it}.").starts_with(&format!("{version}.")))
            };
            let owners = Vec::from_iter(changes.iter().filter(has_it).map(|it| it.summary));
            known |= !owners.is_empty();
            // In "from v1.1 to v1.2", the first version is only context.
            if !owners.iter().any(|it| named.contains(it)) && !text.contains("from ") {
                named.extend(owners);
            }
        }
        if !written.is_empty() && !known {
            return Err(format!(
                "{FILE}: no change on the dashboard has the version in `trigger`"
            ));
        }
    }
    named.sort_unstable();
    named.dedup();
    Ok(named)
}

/// Returns the version numbers in `text` that are written with a `v`, without trailing zeros.
fn versions(text: &str) -> Vec<String> {
    let words = text.split(|it: char| !it.is_alphanumeric() && it != '.');
    let numbers = words.filter_map(|it| it.strip_prefix(['v', 'V']));
    let numbers = numbers.filter(|it| it.starts_with(char::is_numeric) && it.contains('.'));
    numbers
        .flat_map(terms)
        .map(|it| it.trim_end_matches(".0").into())
        .collect()
}

/// Returns the summaries of the changes that match `text` best, or [`NO_CHANGE`].
fn best(text: &str, changes: &[Change]) -> Result<Vec<&'static str>, String> {
    if is_negative(text) {
        return Ok(vec![NO_CHANGE]);
    }
    if let Some(change) = marked(text, changes) {
        return Ok(vec![change.summary]);
    }
    let (written, second) = (terms(text), time::second(text).ok());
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
