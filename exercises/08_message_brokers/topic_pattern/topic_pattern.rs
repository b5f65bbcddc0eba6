//! # RabbitMQ topic wildcard matching
//!
//! A topic exchange matches each routing key against the patterns of its bindings. Clients choose
//! these patterns, so no pattern may be able to tie up the broker. The code that splits on dots is
//! provided. Write `fits`.
//!
//! 1. The pattern must match the entire key. `Word` matches only that exact word, and `Star`
//!    matches any single word.
//! 2. `Hash` matches zero or more words.
//! 3. Use at most 4 * (pattern parts + 1) * (words in the key + 1) word comparisons.
//!
//! Example: `order.#` matches `order` and `order.paid.eu`, whereas `order.*` matches neither.
//!
//! Before you start: you can't know in advance how many words a `#` should consume. Can you track
//! all the possibilities at once?
//!
//! How it's tested: the tests cover all short patterns and keys. They also count the word
//! comparisons for a pattern with twenty `#` wildcards.

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Part<W> {
    Word(W),
    Star,
    Hash,
}

/// Given. A wrapper around `fits` for strings. The empty string has no words.
pub fn topic_matches(pattern: &str, key: &str) -> bool {
    let part = |word| match word {
        "*" => Part::Star,
        "#" => Part::Hash,
        _ => Part::Word(word),
    };
    let parts: Vec<_> = pattern
        .split('.')
        .filter(|_| !pattern.is_empty())
        .map(part)
        .collect();
    let words: Vec<_> = key.split('.').filter(|_| !key.is_empty()).collect();
    fits(&parts, &words)
}

/// Returns whether the binding pattern matches the routing key.
pub fn fits<W: PartialEq + std::fmt::Debug>(pattern: &[Part<W>], key: &[W]) -> bool {
    todo!("step 1: track how many words can be matched after each part of the pattern")
}

#[cfg(test)]
mod tests;
