//! Searches the glossary by whole words, best match first.

use crate::names::MAX_SEARCH_BYTES;
use crate::{Course, Exercise, Term, bare_term};

/// The minimum query length for prefix matching.
const MIN_PREFIX: usize = 4;

/// How a term matches a query, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    /// The query is the term's name.
    Name,
    /// The query is an old name.
    OldName,
    /// The query is an abbreviation or a synonym.
    Synonym,
    /// The query matches any of the above if punctuation, plural endings and qualifiers are
    /// ignored.
    Variant,
    /// The name or a synonym contains the query's words.
    Words,
    /// The definition contains the query's words.
    Definition,
    /// An exercise that teaches the term matches the query by topic, chapter, concept or
    /// difficulty.
    Subject,
    /// A word in the name or in a synonym starts with the query.
    Prefix,
}

/// The kinds of match, grouped into tiers. Only the first tier that has any results is shown.
const GROUPS: [&[Match]; 4] = [
    &[Match::Name, Match::OldName, Match::Synonym],
    &[Match::Variant, Match::Words],
    &[Match::Definition, Match::Subject],
    &[Match::Prefix],
];

impl Course {
    /// Returns the terms that match a query, best match first. An empty query matches all terms.
    pub fn search_terms<'t>(&self, terms: &'t [Term], query: &str) -> Vec<&'t Term> {
        let query = query.trim();
        if query.is_empty() {
            return terms.iter().collect();
        }
        if query.len() > MAX_SEARCH_BYTES {
            return Vec::new();
        }
        for group in GROUPS {
            let rank = |term| group.iter().find(|kind| kind.matches(self, term, query));
            let ranked = terms.iter().filter_map(|term| Some((rank(term)?, term)));
            let mut ranked: Vec<_> = ranked.collect();
            if !ranked.is_empty() {
                ranked.sort_by_key(|(rank, _)| **rank);
                return ranked.into_iter().map(|(_, term)| term).collect();
            }
        }
        Vec::new()
    }
}

impl Match {
    fn matches(self, course: &Course, term: &Term, query: &str) -> bool {
        let is_query = |name: &String| name.eq_ignore_ascii_case(query);
        let has_query = |text: &String| contains_words(text, query);
        let mut names = std::iter::once(&term.name).chain(&term.aliases);
        match self {
            Self::Name => is_query(&term.name),
            Self::OldName => term.old_names.iter().any(is_query),
            Self::Synonym => term.aliases.iter().any(is_query),
            Self::Variant => names
                .chain(&term.old_names)
                .any(|name| has_same_words(bare_term(name), query)),
            Self::Words => names.any(has_query),
            Self::Definition => has_query(&term.text),
            Self::Subject => course
                .teaching(term)
                .into_iter()
                .any(|exercise| has_subject(course, exercise, query)),
            Self::Prefix => names.any(|name| has_word_with_prefix(name, query)),
        }
    }
}

fn has_same_words(one: &str, other: &str) -> bool {
    contains_words(one, other) && contains_words(other, one)
}

fn has_subject(course: &Course, exercise: &Exercise, query: &str) -> bool {
    let topic = course.topic(exercise);
    let mut subjects = vec![&topic.id, &topic.title];
    if let Some(section) = course.section_of(exercise) {
        subjects.extend([&section.id, &section.title]);
    }
    subjects.extend(&exercise.concepts);

    subjects
        .iter()
        .any(|subject| contains_words(subject, query))
        || exercise.difficulty.name().eq_ignore_ascii_case(query)
}

fn has_word_with_prefix(name: &str, query: &str) -> bool {
    // Treat an uppercase query as an abbreviation, so that "REST" doesn't match "restart".
    if query.len() < MIN_PREFIX || !query.chars().any(char::is_lowercase) {
        return false;
    }

    let name = format!(" {}", words(name).join(" ").to_lowercase());
    name.contains(&format!(" {}", query.to_lowercase()))
}

/// Splits a string into words. A plus sign is part of a word, because a B+ tree is not a B-tree.
fn words(text: &str) -> Vec<&str> {
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '+');
    words.filter(|word| !word.is_empty()).collect()
}

/// Returns whether the words of `phrase` appear consecutively in `text`.
pub fn contains_words(text: &str, phrase: &str) -> bool {
    let phrase = words(phrase);
    let is_phrase = |window: &[&str]| window.iter().zip(&phrase).all(|(a, b)| same_word(a, b));
    !phrase.is_empty() && words(text).windows(phrase.len()).any(is_phrase)
}

/// Compares two words, ignoring case and plural endings. Only a lowercase ending counts as a
/// plural, so "HTTPS" doesn't match "HTTP".
fn same_word(a: &str, b: &str) -> bool {
    let is_plural_of = |plural: &str, singular: &str| {
        let mut stems = ["s", "es"]
            .iter()
            .filter_map(|end| plural.strip_suffix(end));
        singular.len() > 2 && stems.any(|stem| stem.eq_ignore_ascii_case(singular))
    };
    a.eq_ignore_ascii_case(b) || is_plural_of(a, b) || is_plural_of(b, a)
}
