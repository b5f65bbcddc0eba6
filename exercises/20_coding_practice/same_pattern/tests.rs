use super::same_pattern;
use counted::{Probe, at_most, counts, expect, expect_at_most};

#[track_caller]
fn check(a: &str, b: &str, expected: bool) {
    expect!(
        same_pattern(a.as_bytes(), b.as_bytes()),
        expected,
        "same_pattern({a:?}, {b:?})"
    );
}

#[test]
fn a_renaming_keeps_the_pattern() {
    check("egg", "add", true);
    check("paper", "title", true);
    check("abc", "abc", true);
    check("ab", "ba", true);
}

#[test]
fn one_value_never_maps_to_two() {
    check("foo", "bar", false);
    check("aa", "xy", false);
}

#[test]
fn two_values_never_map_to_one() {
    check("ab", "cc", false);
    check("badc", "baba", false);
}

#[test]
fn lengths_must_match() {
    check("ab", "abc", false);
    check("abc", "ab", false);
    check("", "a", false);
    check("", "", true);
    check("a", "", false);
    check("aa", "a", false);
    check("a", "aa", false);
    let text = "aba";
    check(text, &text[..2], false);
}

#[test]
fn the_order_matters_and_not_only_the_counts() {
    check("aabb", "abab", false);
    check("aab", "abb", false);
}

#[test]
fn the_two_sides_may_have_different_types() {
    let users = ["ann".to_string(), "bob".to_string(), "ann".to_string()];
    expect!(
        same_pattern(&users, &[1, 2, 1]),
        true,
        "ann, bob, ann and 1, 2, 1"
    );
    expect!(
        same_pattern(&users, &[1, 2, 2]),
        false,
        "ann, bob, ann and 1, 2, 2"
    );
}

#[test]
fn handles_more_than_ten_distinct_values() {
    // As digits without a separator, the indexes 1 and 11 look the same as 11 and 1.
    check("abcdefghijklbl", "abcdefghijkllb", false);
    check("abcdefghijklak", "abcdefghijklka", false);
}

#[test]
fn handles_more_than_256_distinct_values() {
    let different: Vec<u32> = (0..300).collect();
    let renamed: Vec<u32> = (0..300).map(|i| 3 * i + 7).collect();
    let reused: Vec<u32> = (0..300).map(|i| i % 256).collect();
    expect!(
        same_pattern(&different, &renamed),
        true,
        "the numbers 0 to 299, and each of them times 3 plus 7"
    );
    expect!(
        same_pattern(&different, &reused),
        false,
        "the numbers 0 to 299, and 0 to 255 followed by 0 to 43"
    );
    expect!(
        same_pattern(&reused, &different),
        false,
        "the numbers 0 to 255 followed by 0 to 43, and 0 to 299"
    );
    let different: Vec<Probe<u32>> = (0..=65_536).map(Probe::new).collect();
    let reused = [&different[..65_536], &different[..1]].concat();
    expect!(
        at_most(16 * 65_537, || same_pattern(&different, &reused)),
        false,
        "0 to 65,536, and 0 to 65,535 followed by 0"
    );
}

#[test]
fn all_short_slices_match_brute_force() {
    let texts: Vec<Vec<u8>> = (0..=5)
        .flat_map(|len| {
            let text = move |code: usize| {
                (0..len)
                    .map(|i| b'a' + (code / 3_usize.pow(i) % 3) as u8)
                    .collect()
            };
            (0..3_usize.pow(len)).map(text)
        })
        .collect();
    for a in &texts {
        for b in texts.iter().filter(|b| b.len() == a.len()) {
            let mut pairs = (0..a.len()).flat_map(|i| (0..i).map(move |j| (i, j)));
            let expected = pairs.all(|(i, j)| (a[i] == a[j]) == (b[i] == b[j]));
            check(
                &String::from_utf8_lossy(a),
                &String::from_utf8_lossy(b),
                expected,
            );
        }
    }
}

#[test]
fn runs_in_linear_time() {
    for (what, modulus) in [
        ("all different", 10_000),
        ("100 distinct values", 100),
        ("a single value", 1),
    ] {
        let a: Vec<Probe<u32>> = (0..10_000).map(|i| Probe::new(i % modulus)).collect();
        let b: Vec<Probe<u32>> = (0..10_000).map(|i| Probe::new(i % modulus + 7)).collect();
        let input = format!("10,000 numbers and each of them plus 7, {what}");
        let call = || at_most(1_000_000, || same_pattern(&a, &b));
        let (_, did) = counts(|| expect!(call(), true, "{input}"));
        expect_at_most!(
            did.comparisons + did.hashes,
            160_000,
            "comparisons and hashes",
            "{input}"
        );
    }
}

/// A number whose hash collides with that of every other number.
#[derive(Debug, PartialEq, Eq)]
struct Clash(u8);

impl std::hash::Hash for Clash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_u8(0);
    }
}

#[test]
fn handles_hash_collisions() {
    for (a, b, expected) in [
        ([1, 2], [3, 3], false),
        ([1, 1], [3, 4], false),
        ([1, 2], [3, 4], true),
    ] {
        expect!(
            same_pattern(&a.map(Clash), &b.map(Clash)),
            expected,
            "{a:?} and {b:?}, where all hashes are equal"
        );
    }
}
