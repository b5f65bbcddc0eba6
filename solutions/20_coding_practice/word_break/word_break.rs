use std::collections::HashSet;

/// Returns whether the text has a word break (segmentation) into these words.
pub fn can_cut(text: &[char], words: &[Vec<char>]) -> bool {
    let dictionary: HashSet<&[char]> = words.iter().map(Vec::as_slice).collect();
    let longest = words.iter().map(Vec::len).max().unwrap_or(0);

    // `reachable[i]` is whether the first `i` letters can be split into words.
    let mut reachable = vec![false; text.len() + 1];
    reachable[0] = true;

    for start in 0..text.len() {
        if !reachable[start] {
            continue;
        }
        for end in start + 1..=text.len().min(start + longest) {
            if dictionary.contains(&text[start..end]) {
                reachable[end] = true;
            }
        }
    }
    reachable[text.len()]
}

#[cfg(test)]
mod tests;
