//! Works out which of the dashboard's changes an answer refers to.

use std::collections::BTreeSet;

use super::prose::{is_negative, is_one_of, split_at_any, split_exclusion, words};
use super::{FILE, NO_CHANGE, time};
use crate::Change;

const FILLER: &str = "a an and at by for in of on the to with";
/// The words that an item of a list can have without saying which change it is.
const GENERIC: &str = "also change config deploy it maybe migration probably release was";
const LIST_SEPARATORS: [&str; 8] = [",", ";", " and ", " or ", " but ", " + ", " & ", " / "];

/// Returns the summary of each change that `answer` names, and [`NO_CHANGE`] if it says `none`.
pub(super) fn named(answer: &str, changes: &[Change]) -> Result<Vec<&'static str>, String> {
    let text = without_old_version(&split_exclusion(answer).0);
    let items = split_at_any(&text, &LIST_SEPARATORS);
    let mut named = Vec::from_iter(items.iter().filter_map(|it| exactly(it, changes)));
    if !is_negative(answer) && !named.contains(&NO_CHANGE) {
        let best = best(&text, changes)?;
        if !best.iter().any(|it| named.contains(it)) {
            named.extend(best);
        }
    } else if named.is_empty() {
        named.push(NO_CHANGE);
    }
    if named.iter().all(|it| has_wrong_number(&text, it)) {
        return Err(format!(
            "{FILE}: the number in `trigger` isn't the one that the dashboard has for that change"
        ));
    }
    named.sort_unstable();
    named.dedup();
    Ok(named)
}

/// Returns whether `text` has another version than `summary`, or "revision 211" for "revision 212".
fn has_wrong_number(text: &str, summary: &str) -> bool {
    let (written, own) = (versions(text), versions(summary));
    if !written.is_empty() && !own.is_empty() {
        return written.is_disjoint(&own);
    }
    let (written, own) = (words(text), words(summary));
    let shape = |pair: &[String]| pair.join(" ").replace(char::is_numeric, "0");
    let mut missing = own.windows(2).filter(|it| !written.contains(&it[1]));
    missing.any(|pair| {
        let is_alike = |it: &[String]| it[0] == pair[0] && shape(it) == shape(pair);
        written.windows(2).any(is_alike)
    })
}

/// Returns the version numbers in `text` that are written with a `v`.
fn versions(text: &str) -> BTreeSet<String> {
    let words = text.split(|it: char| !it.is_alphanumeric() && it != '.');
    let numbers = words.filter_map(|it| it.strip_prefix(['v', 'V']));
    let numbers = numbers.filter(|it| it.starts_with(char::is_numeric) && it.contains('.'));
    numbers.flat_map(terms).collect()
}

/// Removes the first version from "v1.1 to v1.2".
fn without_old_version(text: &str) -> String {
    let mut words = Vec::from_iter(text.split_whitespace());
    let is_version = |word: &str| !versions(word).is_empty();
    let is_upgrade =
        |it: &[&str]| is_version(it[0]) && is_one_of(it[1], "to -> →") && is_version(it[2]);
    if let Some(at) = words.windows(3).position(is_upgrade) {
        words.remove(at);
    }
    words.join(" ")
}

/// Returns what an item of a list names, unless it has other words too, as an explanation does.
fn exactly(item: &str, changes: &[Change]) -> Option<&'static str> {
    if words(item) == [NO_CHANGE] {
        return Some(NO_CHANGE);
    }
    let mut written = terms(item);
    written.retain(|it| !is_one_of(it, GENERIC));
    let has_all = |it: &&Change| !written.is_empty() && written.is_subset(&terms(it.summary));
    match Vec::from_iter(changes.iter().filter(has_all))[..] {
        [only] => Some(only.summary),
        _ => marked(item, changes).map(|it| it.summary),
    }
}

/// Returns the summaries of the changes that match `text` best.
fn best(text: &str, changes: &[Change]) -> Result<Vec<&'static str>, String> {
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

/// Splits text into words and numbers. `v1.2.0` equals `1.2`, and `0042` equals `42`.
fn terms(text: &str) -> BTreeSet<String> {
    let text = text.to_lowercase();
    let terms = text.split(|it: char| !it.is_alphanumeric() && !".:".contains(it));
    let terms = terms.map(|it| it.trim_matches(['.', ':']).trim_start_matches(['v', '0']));
    let terms = terms.filter(|it| !it.is_empty() && !is_one_of(it, FILLER));
    terms.map(|it| it.trim_end_matches(".0").into()).collect()
}
