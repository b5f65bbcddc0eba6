//! Splits prose into words, and turns words into HTML IDs.

use std::collections::HashSet;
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

pub(super) fn words(text: &str) -> Vec<Word<'_>> {
    let mut words: Vec<Word<'_>> = Vec::new();
    let mut offset = 0;
    for chunk in text.split_inclusive([' ', '\n']) {
        let token = chunk.trim_end();
        let opened = token.trim_start_matches(['(', '[', '"', '\'', '“']);
        let word =
            opened.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', ']', '"', '\'', '”']);
        let start = offset + token.len() - opened.len();
        if !word.is_empty() {
            words.push(Word {
                text: word,
                range: start..start + word.len(),
                starts_clause: start > offset || words.last().is_none_or(|last| last.ends_clause),
                ends_clause: word.len() < opened.len(),
            });
        }
        offset += chunk.len();
    }
    words
}

/// Returns an ID for `text` that isn't in `used`, and adds it to `used`.
pub(crate) fn slug(text: &str, used: &mut HashSet<String>) -> String {
    let text = text.to_lowercase();
    let parts = text.split(|each: char| !each.is_alphanumeric());
    let base = parts
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join("-");
    let mut id = base.clone();
    let mut number = 1;
    while id.is_empty() || !used.insert(id.clone()) {
        number += 1;
        id = format!("{base}-{number}");
    }
    id
}
