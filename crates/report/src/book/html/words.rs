//! Splits prose into words, and turns words into HTML IDs.

use std::collections::HashMap;
use std::ops::Range;

/// A word without the punctuation around it. "HTTP/1.1" and "read-only" are single words.
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    /// The word's byte range in the text.
    pub(super) range: Range<usize>,
    /// Whether the word is the first one or follows punctuation.
    pub(super) starts_clause: bool,
    /// Whether punctuation follows the word.
    pub(super) ends_clause: bool,
}

/// Splits text into words without their punctuation, which marks where clauses start and end.
pub(super) fn words(text: &str) -> Vec<Word<'_>> {
    let mut words: Vec<Word<'_>> = Vec::new();
    let mut offset = 0;
    for chunk in text.split_inclusive([' ', '\n']) {
        let token = chunk.trim_end();
        let without_opener = token.trim_start_matches(['(', '[', '"', '\'', '“']);
        let word = without_opener
            .trim_end_matches(['.', ',', ';', ':', '!', '?', ')', ']', '"', '\'', '”']);
        let start = offset + token.len() - without_opener.len();

        if !word.is_empty() {
            let has_opener = start > offset;
            let follows_clause_end = words.last().is_none_or(|last| last.ends_clause);
            words.push(Word {
                text: word,
                range: start..start + word.len(),
                starts_clause: has_opener || follows_clause_end,
                ends_clause: word.len() < without_opener.len(),
            });
        }
        offset += chunk.len();
    }
    words
}

/// The IDs of one page. Each has the last number that was appended to it for a duplicate.
#[derive(Default)]
pub(crate) struct Ids(HashMap<String, usize>);

/// Returns an ID for `text` that isn't in `used`, and adds it to `used`.
pub(crate) fn slug(text: &str, Ids(used): &mut Ids) -> String {
    let text = text.to_lowercase();
    let parts: Vec<&str> = text
        .split(|character: char| !character.is_alphanumeric())
        .filter(|part| !part.is_empty())
        .collect();
    let base = parts.join("-");

    let mut id = base.clone();
    let mut number = used.get(&base).copied().unwrap_or(1);
    while id.is_empty() || used.contains_key(&id) {
        number += 1;
        id = format!("{base}-{number}");
    }

    used.insert(id.clone(), 1);
    used.insert(base, number);
    id
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_are_numbered_around_the_ids_in_use() {
        let mut used = Ids::default();
        let ids = ["A", "a 3", "a", "a", "a 2", "?", "!"].map(|text| slug(text, &mut used));
        assert_eq!(ids, ["a", "a-3", "a-2", "a-4", "a-2-2", "-2", "-3"]);
    }

    #[test]
    fn numbering_resumes_after_the_last_duplicate() {
        let mut used = Ids::default();
        slug("a", &mut used);
        slug("a", &mut used);

        // A search that started over would find this gap.
        used.0.remove("a-2");
        assert_eq!(slug("a", &mut used), "a-3");
    }
}
