//! Measures the length of a text in words.

use backlings_course::Language;
use backlings_course::language_tabs::in_language;

use crate::check::finding::{Finding, Rule};

/// Reports a file that is more than 10% shorter than `minimum` words for a reader of any language.
pub(crate) fn too_short(place: &str, text: &str, minimum: usize) -> Vec<Finding> {
    let counts = Language::KNOWN.map(|language| word_count(&in_language(text, Some(language))));
    let count = counts.into_iter().min().unwrap_or_default();
    if count * 10 >= minimum * 9 {
        return Vec::new();
    }
    let what = format!("too short: expected at least {minimum} words, found {count}");
    vec![Finding::new(Rule::Words, place, what)]
}

/// Counts the words in `text`, ignoring standalone punctuation.
pub(crate) fn word_count(text: &str) -> usize {
    text.split_whitespace()
        .filter(|word| word.chars().any(char::is_alphanumeric))
        .count()
}

#[cfg(test)]
mod tests {
    use super::{too_short, word_count};

    #[test]
    fn only_the_words_that_one_reader_sees_count() {
        let text = "Shared\n\n## In Rust\n\none two three\n\n## In Go\n\none\n";
        assert!(too_short("README.md", text, 2).is_empty());
        assert_eq!(too_short("README.md", text, 3).len(), 1);
    }

    #[test]
    fn punctuation_does_not_count_as_words() {
        assert_eq!(word_count("# One - two, `three` * 4\n"), 4);
    }
}
