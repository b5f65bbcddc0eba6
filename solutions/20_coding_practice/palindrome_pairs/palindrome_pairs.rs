use std::collections::HashMap;

/// Returns the pairs of indexes whose words form a palindrome when joined.
pub fn palindrome_pairs(words: &[&str]) -> Vec<(usize, usize)> {
    let mut reversed: HashMap<Vec<u8>, usize> = HashMap::new();
    for (i, word) in words.iter().enumerate() {
        reversed.insert(word.bytes().rev().collect(), i);
    }
    let mut pairs = Vec::new();
    for (i, word) in words.iter().enumerate() {
        for at in 0..=word.len() {
            let (left, right) = word.as_bytes().split_at(at);
            if is_palindrome(right)
                && let Some(&j) = reversed.get(left)
                && j != i
            {
                pairs.push((i, j));
            }
            // With an empty `left`, the partner has the same length and finds this pair itself.
            if !left.is_empty()
                && is_palindrome(left)
                && let Some(&j) = reversed.get(right)
            {
                pairs.push((j, i));
            }
        }
    }
    pairs
}

fn is_palindrome(bytes: &[u8]) -> bool {
    (0..bytes.len() / 2).all(|i| bytes[i] == bytes[bytes.len() - 1 - i])
}

#[cfg(test)]
mod tests;
