use super::first_unique;
use counted::expect;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, large};

#[track_caller]
fn check(s: &str, expected: Option<(usize, char)>) {
    expect!(first_unique(s), expected, "first_unique({s:?})");
}

#[test]
fn finds_first_unique_character() {
    check("loveleetcode", Some((2, 'v')));
    check("abcab", Some((2, 'c')));
    check("a", Some((0, 'a')));
    check("zyx", Some((0, 'z')));
}

#[test]
fn returns_none_without_unique_character() {
    check("", None);
    check("aabb", None);
    check("abab", None);
}

#[test]
fn three_occurrences_are_not_unique() {
    check("aaa", None);
    check("aaab", Some((3, 'b')));
    check("ababa", None);
    check(&"a".repeat(257), None);
}

#[test]
fn is_case_sensitive() {
    check("aA", Some((0, 'a')));
    check("aaA", Some((2, 'A')));
    check("éÉ", Some((0, 'é')));
}

#[test]
fn spaces_count_as_characters() {
    check(" a", Some((0, ' ')));
    check("aa\n", Some((2, '\n')));
    check("aa\0", Some((2, '\0')));
}

#[test]
fn unique_character_may_be_last() {
    check("aabbccd", Some((6, 'd')));
}

#[test]
fn position_is_a_byte_offset() {
    check("ßaß", Some((2, 'a')));
    check("größer", Some((0, 'g')));
    check("日日本", Some((6, '本')));
    check("🦀🦀x🦀", Some((8, 'x')));
}

#[test]
fn counts_characters_not_bytes() {
    // C3 9F and C3 A9 share a byte.
    check("ßé", Some((0, 'ß')));
    check("ßéß", Some((2, 'é')));
    check("ee\u{301}", Some((2, '\u{301}')));
    check("\u{10ffff}\u{ffff}", Some((0, char::MAX)));
}

#[test]
fn random_strings_match_brute_force() {
    seeded::cases(3_000, |rng| {
        let len = rng.below(11);
        let alphabet = ['a', 'b', 'c', 'ß', ' ', 'A', 'd', 'e'];
        let letters = rng.range(1..=alphabet.len());
        let s: String = rng
            .vec(len, |rng| *rng.pick(&alphabet[..letters]))
            .into_iter()
            .collect();
        let once = |char: char| s.chars().filter(|other| *other == char).count() == 1;
        check(&s, s.char_indices().find(|(_, char)| once(*char)));
    });
}

#[test]
fn many_distinct_characters_are_not_quadratic() {
    grows(N_LOG_N, 480, 60_000, "distinct characters", |trial| {
        let once = String::from_iter(('\u{10000}'..).take(trial.size));
        let s = format!("{once}{once}x");
        let found = trial.time("every character twice, and then one x", || first_unique(&s));
        equal(found, Some((s.len() - 1, 'x')));
    });

    // The counts may not fit in 16 bits.
    large("'a' repeated 65,537 times", || {
        equal(first_unique(&"a".repeat(65_537)), None)
    });
}
