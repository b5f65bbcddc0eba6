use super::is_subsequence;
use counted::{Counted, at_most, counts, expect, expect_at_most};
use std::collections::HashSet;

#[track_caller]
fn check(needle: &str, hay: &str, expected: bool) {
    expect!(
        is_subsequence(needle.as_bytes(), hay.as_bytes()),
        expected,
        "is_subsequence({needle:?}, {hay:?})"
    );
}

#[test]
fn elements_need_not_be_adjacent() {
    check("ace", "abcde", true);
    check("usrs", "user_controller.rs", true);
    check("abc", "abc", true);
    check("b", "abc", true);
}

#[test]
fn all_items_must_occur() {
    check("ax", "abc", false);
    check("abcd", "abc", false);
    check("xa", "abc", false);
}

#[test]
fn the_order_matters() {
    check("aec", "abcde", false);
    check("ba", "ab", false);
}

#[test]
fn each_haystack_element_matches_at_most_once() {
    check("aa", "abc", false);
    check("aab", "ab", false);
    check("aa", "aba", true);
}

#[test]
fn empty_needle_always_matches() {
    check("", "", true);
    check("", "abc", true);
    check("a", "", false);
}

/// Decodes a number into a string of `len` a's and b's.
fn text(len: u32, code: u32) -> String {
    (0..len)
        .map(|i| if code >> i & 1 == 1 { 'b' } else { 'a' })
        .collect()
}

#[test]
fn all_short_strings_match_brute_force() {
    for len in 0..=8 {
        for code in 0..1 << len {
            let hay = text(len, code);
            let kept = |kept: u32| -> String {
                let letters = hay.chars().enumerate().filter(|(i, _)| kept >> i & 1 == 1);
                letters.map(|(_, letter)| letter).collect()
            };
            let hidden: HashSet<String> = (0_u32..1 << len)
                .filter(|k| k.count_ones() <= 4)
                .map(kept)
                .collect();
            for needle in (0..=4).flat_map(|len| (0..1 << len).map(move |code| text(len, code))) {
                check(&needle, &hay, hidden.contains(&needle));
            }
        }
    }
}

#[test]
fn does_not_backtrack_over_equal_elements() {
    let hay: Vec<Counted<char>> = (0..1_000).map(|_| Counted::new('a')).collect();
    let needle = ['a', 'a', 'a', 'b'].map(Counted::new);
    let input = "the needle \"aaab\" in a haystack of 1,000 a's";
    let call = || at_most(100_000, || is_subsequence(&needle, &hay));
    let (_, did) = counts(|| expect!(call(), false, "{input}"));
    expect_at_most!(did.comparisons, 1_000, "comparisons", "{input}");
}

#[test]
fn uses_at_most_one_comparison_per_haystack_element() {
    let items = |values: &[u32]| {
        values
            .iter()
            .map(|&value| Counted::new(value))
            .collect::<Vec<_>>()
    };
    let hay: Vec<u32> = (0..10_000).collect();
    let every_fifth: Vec<u32> = hay.iter().copied().step_by(5).collect();
    let other_end = [&hay[..9_999], &[77_777]].concat();
    let cases: [(&str, &[u32], bool); 6] = [
        ("every fifth item of it", &every_fifth, true),
        ("all of it", &hay, true),
        ("its last item", &hay[9_999..], true),
        (
            "an item that does not occur, 100 times",
            &[77_777; 100],
            false,
        ),
        ("its last item, then its first", &[9_999, 0], false),
        ("all of it, with a different last item", &other_end, false),
    ];
    for (what, needle, expected) in cases {
        let (needle, hay) = (items(needle), items(&hay));
        let input = format!("a haystack of 10,000 distinct items, where the needle is {what}");
        let call = || at_most(1_000_000, || is_subsequence(&needle, &hay));
        let (_, did) = counts(|| expect!(call(), expected, "{input}"));
        expect_at_most!(did.comparisons, 10_000, "comparisons", "{input}");
    }
    for hay in (0..=4).flat_map(|len| (0..1 << len).map(move |code| text(len, code))) {
        for needle in ["", "a", "aa", "ab", "aba"] {
            let [wanted, given] = [needle, &hay]
                .map(|text| Vec::from_iter(text.chars().map(|c| Counted::new(u32::from(c)))));
            expect_at_most!(
                counts(|| is_subsequence(&wanted, &given)).1.comparisons,
                hay.len() as u64,
                "comparisons",
                "is_subsequence({needle:?}, {hay:?})"
            );
        }
    }
    let hay = items(&Vec::from_iter(0..70_000));
    expect!(
        at_most(70_000, || is_subsequence(&hay[69_998..], &hay)),
        true,
        "the needle is the last two of 70,000 items"
    );
}
