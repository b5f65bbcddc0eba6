use std::collections::HashSet;

/// Returns the longest word whose prefixes are all words. Ties go to the first in `str` order.
pub fn longest_built<'a>(words: &[&'a str]) -> Option<&'a str> {
    // In sorted order, a word comes after its prefixes, as in a pre-order traversal of a trie.
    let mut words = words.to_vec();
    words.sort_unstable();

    // The empty prefix makes every one-letter word buildable.
    let mut built = HashSet::from([""]);
    let mut best = "";
    for word in words {
        if !built.contains(&word[..word.len() - 1]) {
            continue;
        }
        built.insert(word);

        // Only a strictly longer word replaces the best one, so ties go to the first in order.
        if word.len() > best.len() {
            best = word;
        }
    }

    if best.is_empty() { None } else { Some(best) }
}

#[cfg(test)]
mod tests;
