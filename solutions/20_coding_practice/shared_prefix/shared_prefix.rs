/// Returns the longest common prefix of two strings, as a slice of `a`.
fn common<'a>(a: &'a str, b: &str) -> &'a str {
    // The end is a byte offset, and it advances by whole characters so that slicing can't panic.
    let mut end = 0;
    for (x, y) in a.chars().zip(b.chars()) {
        if x != y {
            break;
        }
        end += x.len_utf8();
    }

    &a[..end]
}

/// Returns the longest common prefix of all the words.
pub fn shared_prefix<'a>(words: &[&'a str]) -> &'a str {
    if words.is_empty() {
        return "";
    }

    let mut prefix = words[0];
    for word in &words[1..] {
        prefix = common(prefix, word);
    }
    prefix
}

#[cfg(test)]
mod tests;
