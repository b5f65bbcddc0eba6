use super::group_anagrams;
use counted::problem::{expect, large, same_items};
use seeded::cases;

fn check(words: &[&str]) {
    let sorted = |word: &str| {
        let mut letters = word.as_bytes().to_vec();
        letters.sort_unstable();
        letters
    };
    let mut expected: Vec<Vec<&str>> = Vec::new();
    for &word in words {
        match expected
            .iter_mut()
            .find(|group| sorted(group[0]) == sorted(word))
        {
            Some(group) => group.push(word),
            None => expected.push(vec![word]),
        }
    }
    expect(format_args!("group_anagrams({words:?})"), expected, || {
        group_anagrams(words)
    });
}

#[test]
fn groups_anagrams() {
    check(&["stop", "pots", "tops"]);
    check(&["az", "za"]);
}

#[test]
fn keeps_empty_words_and_duplicates() {
    check(&[]);
    check(&["", "ab", "", "ab"]);
}

#[test]
fn preserves_input_order() {
    check(&["stop", "era", "pots", "stoop", "are"]);
    check(&["z", "b", "y", "c", "x", "a"]);
}

#[test]
fn letter_counts_matter() {
    check(&["aab", "abb", "ab"]);
    check(&["ad", "bc"]);
}

#[test]
fn handles_counts_of_ten_or_more() {
    check(&["abbbbbbbbbbb", "aaaaaaaaaaab"]);
}

#[test]
fn handles_long_words() {
    check(&[&"a".repeat(64), &"a".repeat(65)]);
    check(&[&"a".repeat(257), "a"]);
}

#[test]
fn handles_very_long_words() {
    large("the word a, and a word of 65,537 a's", || {
        let groups = group_anagrams(&["a", &"a".repeat(65_537)]).len();
        assert!(groups == 2, "expected 2 groups, got {groups}");
    });
}

#[test]
fn random_lists_match_brute_force() {
    cases(500, |rng| {
        let words: Vec<String> = rng.vec(2 + rng.size() / 10, |rng| {
            (0..rng.below(5))
                .map(|_| *rng.pick(&['a', 'b', 'c']))
                .collect()
        });
        check(&Vec::from_iter(words.iter().map(String::as_str)));
    });
}

#[test]
fn does_not_compare_with_every_group() {
    large("one word for each subset of the letters a to o", || {
        let mut words = vec![String::new()];
        for letter in 'a'..='o' {
            for i in 0..words.len() {
                words.push(format!("{letter}{}", words[i]));
            }
        }
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        same_items(
            &group_anagrams(&words),
            &Vec::from_iter(words.iter().map(|&word| vec![word])),
        );
    });
}
