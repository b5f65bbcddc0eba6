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
        let mut node = self;
        for &letter in word {
            node = node.children.entry(letter).or_insert_with(Trie::new);
        }
        node.ends_word = true;
    }
}

/// Returns whether the text has a word break (segmentation) into these words.
pub fn can_cut<L: Copy + Ord + Hash>(text: &[L], words: &[Vec<L>]) -> bool {
    let mut trie = Trie::new();
    for word in words {
        trie.insert(word);
    }
    // Whether the first `i` letters can be split into words.
    let mut cut = vec![false; text.len() + 1];
    cut[0] = true;
    for start in 0..text.len() {
        if !cut[start] {
            continue;
        }
        let mut node = &trie;
        for (letter, end) in text[start..].iter().zip(start + 1..) {
            let Some(next) = node.children.get(letter) else {
                break;
            };
            node = next;
            cut[end] |= node.ends_word;
        }
    }
    cut[text.len()]
}

#[cfg(test)]
mod tests;
