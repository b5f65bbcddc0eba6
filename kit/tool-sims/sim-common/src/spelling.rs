//! Finds the name that was probably meant. Lists of names are space-separated strings.

use crate::yaml::among;

/// Returns the name to suggest for a `word` that is known to be wrong.
pub fn closest<'k>(word: &str, known: &'k str) -> Option<&'k str> {
    let word = word.to_lowercase();
    let (distance, name) = known
        .split_whitespace()
        .map(|name| (edit_distance(&word, &name.to_lowercase()), name))
        .min()?;

    (distance <= word.len().div_ceil(4)).then_some(name)
}

/// Returns the name that `word` differs from by one character, or by the order of its characters.
///
/// This is stricter than [`closest`], so it can tell a typo from a name that `known` doesn't list.
pub fn misspelled<'k>(word: &str, known: &'k str) -> Option<&'k str> {
    if among(word, known) {
        return None;
    }

    known
        .split_whitespace()
        .find(|name| edit_distance(word, name) == 1 || sorted(word) == sorted(name))
}

fn sorted(word: &str) -> Vec<char> {
    let mut characters = Vec::from_iter(word.chars());
    characters.sort_unstable();
    characters
}

/// Returns the Levenshtein distance.
fn edit_distance(a: &str, b: &str) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for x in a.bytes() {
        let mut diagonal = row[0];
        row[0] += 1;
        for (j, y) in b.bytes().enumerate() {
            let best = (diagonal + usize::from(x != y)).min(row[j].min(row[j + 1]) + 1);
            diagonal = std::mem::replace(&mut row[j + 1], best);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::misspelled;

    #[test]
    fn a_typo_is_told_from_another_name() {
        for (word, meant) in [
            ("buld", Some("build")),
            ("tset", Some("test")),
            ("test", None),
            ("nextest", None),
        ] {
            assert_eq!(misspelled(word, "build test"), meant, "{word}");
        }
    }
}
