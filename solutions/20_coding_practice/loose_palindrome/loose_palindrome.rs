/// Returns whether the ASCII letters and digits of a string read the same forward and backward.
pub fn is_loose_palindrome(s: &str) -> bool {
    let mut letters = Vec::new();
    for c in s.chars() {
        if c.is_ascii_alphanumeric() {
            letters.push(c.to_ascii_lowercase());
        }
    }

    // Each character in the first half must equal the one that is equally far from the end.
    for left in 0..letters.len() / 2 {
        let right = letters.len() - 1 - left;
        if letters[left] != letters[right] {
            return false;
        }
    }

    true
}

#[cfg(test)]
mod tests;
