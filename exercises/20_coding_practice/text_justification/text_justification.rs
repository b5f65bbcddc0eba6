//! # Text Justification
//!
//! A receipt printer has a fixed-width font, and paragraphs should line up with both margins.
//! Implement `justify`, which breaks a list of words into lines.
//!
//! 1. Keep the words in order, and put as many on each line as will fit with at least one space
//!    between them. Words never contain spaces.
//! 2. Every line is exactly `width` characters long. Count `char`s, not bytes.
//! 3. Distribute a line's spaces as evenly as possible among the gaps between its words. If they
//!    don't divide evenly, the leftmost gaps get one extra space each.
//! 4. The last line, and any line with only one word, is left-aligned: it has single spaces between
//!    words and is padded with spaces on the right.
//! 5. Return `None` if any word is empty or longer than `width`. If there are no words, return an
//!    empty list of lines.
//! 6. Take linear time. In total, allocate at most 50 bytes per character of output.
//!
//! Example, for a width of 13:
//!
//! ```text
//! "we  ship it a"
//! "little       "
//! "earlier  each"
//! "week or so   "
//! ```
//!
//! How it's tested: the tests cover examples; 1,500 random paragraphs, checked against a simple
//! model; the bytes allocated for up to 60,000 words; and how the time grows as the lines get
//! wider.

/// Breaks `words` into justified lines of `width` characters, or returns `None` if a word is
/// empty or too long.
pub fn justify(words: &[&str], width: usize) -> Option<Vec<String>> {
    todo!("step 1: break the words into lines and pad each line")
}

#[cfg(test)]
mod tests;
