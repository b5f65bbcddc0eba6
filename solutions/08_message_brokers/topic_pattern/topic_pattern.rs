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
pub fn fits<W: PartialEq>(pattern: &[Part<W>], key: &[W]) -> bool {
    // `marks[n]` is true if the parts so far can match exactly the first `n` words.
    let mut marks = vec![false; key.len() + 1];
    marks[0] = true;
    for part in pattern {
        let mut next = vec![false; marks.len()];
        for n in 0..marks.len() {
            next[n] = match part {
                Part::Word(word) => n > 0 && marks[n - 1] && key[n - 1] == *word,
                Part::Star => n > 0 && marks[n - 1],
                Part::Hash => marks[n] || (n > 0 && next[n - 1]),
            };
        }
        marks = next;
    }
    marks[key.len()]
}

#[cfg(test)]
mod tests;
