//! # Word Break
//!
//! A user types "carpetshop" into a search box, without spaces. Can it be split into words from a
//! large dictionary? Implement `Trie::insert` and `can_cut`. Treat the type `L` as `char`. The
//! tests use it to count operations.
//!
//! 1. Return true if the entire text is a sequence of words from the list. Each word may be used
//!    any number of times.
//! 2. Empty text can always be split. The list may be empty, and it may contain duplicates or the
//!    empty word.
//! 3. The work at each position must depend on how far the words match there, not on the number of
//!    words. The tests allow 1,000,000 hashes and comparisons for a text of 2,000 letters and a
//!    list of 2,000 words. The words have about 30,000 letters in total and up to 200 each, and
//!    none matches for more than 10 letters.
//!
//! Example: with car, carpets, pet and shop, "carpetshop" can be split. Greedily taking the longest
//! match ("carpets") leads to a dead end.
//!
//! Before you start: at which positions can a word start? How can you find all words that start at
//! such a position in a single pass?
//!
//! How it's tested: the tests cover examples; 1,500 random cases, checked against all possible
//! splits; and the operation counts in rule 3. The tests call only `can_cut`. Tests with large
//! inputs also have a two-second CPU time limit.

use std::collections::BTreeMap;
use std::hash::Hash;

/// A trie node, which represents all words that share a prefix.
struct Trie<L> {
    ends_word: bool,
    children: BTreeMap<L, Trie<L>>,
}

impl<L: Copy + Ord> Trie<L> {
    fn new() -> Self {
        Trie {
            ends_word: false,
            children: BTreeMap::new(),
        }
    }

    fn insert(&mut self, word: &[L]) {
        todo!("step 1: follow the letters, create missing nodes, and mark the last node as a word")
    }
}

/// Returns whether the text has a word break (segmentation) into these words.
pub fn can_cut<L: Copy + Ord + Hash + std::fmt::Debug>(text: &[L], words: &[Vec<L>]) -> bool {
    todo!("step 2: from each reachable position, follow the text down the trie")
}

#[cfg(test)]
mod tests;
