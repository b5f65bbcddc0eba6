use std::collections::HashMap;

/// Groups the words that are anagrams of each other.
pub fn group_anagrams<'a>(words: &[&'a str]) -> Vec<Vec<&'a str>> {
    let mut groups: HashMap<_, Vec<&str>> = HashMap::new();
    for &word in words {
        groups.entry(key(word)).or_default().push(word);
    }

    groups.into_values().collect()
}

/// Returns the letter counts, which are equal exactly for anagrams.
fn key(word: &str) -> [u32; 26] {
    let mut counts = [0_u32; 26];
    for letter in word.bytes() {
        counts[usize::from(letter - b'a')] += 1;
    }
    counts
}

#[cfg(test)]
mod tests;
