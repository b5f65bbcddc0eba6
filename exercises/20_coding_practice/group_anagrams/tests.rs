use super::group_anagrams;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use seeded::cases;

/// Sorts the groups and their words, because any order is accepted.
fn normalized(mut groups: Vec<Vec<&str>>) -> Vec<Vec<&str>> {
    for group in &mut groups {
        group.sort_unstable();
    }
    groups.sort_unstable();
    groups
}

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
    expect(
        format_args!("group_anagrams({words:?})"),
        normalized(expected),
        || normalized(group_anagrams(words)),
    );
}

#[test]
fn solves_the_example() {
    let words = ["stop", "era", "pots", "stoop", "are"];
    expect(
        format_args!("group_anagrams({words:?})"),
        vec![vec!["are", "era"], vec!["pots", "stop"], vec!["stoop"]],
        || normalized(group_anagrams(&words)),
    );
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
    check(&[&"a".repeat(100), "a"]);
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
    grows(LINEAR, 256, 32_000, "words", |trial| {
        let mut words = vec![String::new()];
        for i in 1..trial.size {
            // The bits of `i` select the letters.
            let bit = i.ilog2();
            let letter = char::from(b'a' + bit as u8);
            words.push(format!("{letter}{}", words[i - (1 << bit)]));
        }
        let words: Vec<&str> = words.iter().map(String::as_str).collect();

        let groups = trial.time("each word is a different set of letters", || {
            group_anagrams(&words)
        });
        let expected = normalized(words.iter().map(|&word| vec![word]).collect());
        same_items(&normalized(groups), &expected);
    });
}
