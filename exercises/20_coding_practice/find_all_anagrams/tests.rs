use super::find_anagrams;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, large, same_items};
use seeded::cases;

fn check(text: &[u8], word: &[u8]) {
    let sorted = |bytes: &[u8]| {
        let mut bytes = bytes.to_vec();
        bytes.sort_unstable();
        bytes
    };
    let matches = |&i: &usize| {
        !word.is_empty() && text.get(i..i + word.len()).map(sorted) == Some(sorted(word))
    };
    expect(
        format_args!(
            "find_anagrams(b\"{}\", b\"{}\")",
            text.escape_ascii(),
            word.escape_ascii()
        ),
        (0..text.len()).filter(matches).collect(),
        || find_anagrams(text, word),
    );
}

#[test]
fn finds_overlapping_anagrams() {
    check(b"streets", b"tree");
    check(b"abax", b"ab");
}

#[test]
fn finds_anagram_at_the_end() {
    check(b"xxba", b"ab");
    check(b"ba", b"ab");
}

#[test]
fn byte_counts_must_match() {
    check(b"abbx", b"aab");
    check(b"adx", b"bc");
}

#[test]
fn empty_word_has_no_matches() {
    check(b"ab", b"");
    check(b"", b"");
}

#[test]
fn word_longer_than_text_has_no_matches() {
    check(b"ab", b"abab");
    check(b"", b"a");
}

#[test]
fn handles_any_byte_value() {
    check(b"\xff\0\x7f\0\xffA", b"\0\xff");
    check(b"Abab!", b"ab");
}

#[test]
fn random_cases_match_brute_force() {
    cases(2_000, |rng| {
        let (n, m) = (2 + rng.size() / 10, rng.range(1..=4));
        let mut bytes = |len| rng.vec(len, |rng| rng.range(b'a'..=b'd'));
        check(&bytes(n), &bytes(m));
    });
}

#[test]
fn handles_large_counts() {
    large("65,536 b's; the word is 65,536 a's", || {
        same_items(
            &find_anagrams(&vec![b'b'; 65_536], &vec![b'a'; 65_536]),
            &[],
        );
    });
}

#[test]
fn does_not_recount_each_substring() {
    grows(LINEAR, 500, 64_000, "bytes", |trial| {
        let text = b"abcd".repeat(trial.size / 4);
        let word = b"dcba".repeat(trial.size / 8);
        let input = "abcdabcd..., and the word dcbadcba..., which is half as long";

        let starts = trial.time(input, || find_anagrams(&text, &word));
        same_items(&starts, &Vec::from_iter(0..=text.len() - word.len()));
    });
}
