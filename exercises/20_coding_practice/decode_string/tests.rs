use super::DecodeError::{Syntax, TooLong};
use super::{DecodeError, decode_string};
use counted::problem::{equal, expect, large};
use counted::{allocations, big_stack, ends};
use seeded::{Rng, cases};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

/// Expands the innermost group until none is left. Returns `None` for a syntax error.
fn model(encoded: &str) -> Option<String> {
    let special = |c: char| c.is_ascii_digit() || c == '[' || c == ']';
    let Some((before, after)) = encoded.split_once(']') else {
        return (!encoded.contains(special)).then(|| encoded.to_string());
    };
    let (head, content) = before.rsplit_once('[')?;
    let prefix = head.trim_end_matches(|c: char| c.is_ascii_digit());
    let count = head[prefix.len()..].parse().ok()?;
    if content.contains(special) {
        return None;
    }
    model(&format!("{prefix}{}{after}", content.repeat(count)))
}

fn check(encoded: &str, max_len: usize, expected: Result<&str, DecodeError>) {
    expect(
        format_args!("decode_string({encoded:?}, {max_len})"),
        expected.map(String::from),
        || decode_string(encoded, max_len),
    );
}

fn random_groups(rng: &mut Rng, depth: usize) -> String {
    (0..rng.range(1..=2))
        .map(|_| match rng.below(3) {
            1.. if depth > 0 => format!("{}[{}]", rng.below(4), random_groups(rng, depth - 1)),
            _ => rng.word(1),
        })
        .collect()
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("decode_string(\"x2[y]0[z]\", 3)"),
        Ok("xyy".to_string()),
        || decode_string("x2[y]0[z]", 3),
    );
}

#[test]
fn copies_plain_text() {
    check("", 0, Ok(""));
    check("a-é ٣", 99, Ok("a-é ٣"));
}

#[test]
fn repeats_groups() {
    check("x2[y]3[z]w", 99, Ok("xyyzzzw"));
}

#[test]
fn expands_nested_groups() {
    check("2[ab3[c]]", 99, Ok("abcccabccc"));
}

#[test]
fn count_may_have_several_digits() {
    check("12[a]", 99, Ok("aaaaaaaaaaaa"));
    check("002[a]", 99, Ok("aa"));
}

#[test]
fn handles_zero_count_and_empty_group() {
    check("a3[]", 1, Ok("a"));
    check("0[999[a]]b", 1, Ok("b"));
}

#[test]
fn rejects_invalid_syntax() {
    for encoded in [
        "2[a", "a]", "[a]", "2", "2a[b]", "2[a3]", "2[[a]]", "0[[a]]",
    ] {
        check(encoded, 99, Err(Syntax));
    }
}

#[test]
fn limits_length_in_bytes() {
    check("abc", 2, Err(TooLong));
    check("a2[é]", 5, Ok("aéé"));
    check("a2[é]", 4, Err(TooLong));
    check("2[a]é", 3, Err(TooLong));
    check("2[a]", 1_000_000_000, Ok("aa"));
}

#[test]
fn short_strings_match_model() {
    for encoded in strings(6, "20[]a") {
        check(&encoded, 10_000, model(&encoded).as_deref().ok_or(Syntax));
    }
}

#[test]
fn random_groups_match_model() {
    cases(500, |rng| {
        let encoded = random_groups(rng, 1 + rng.size() / 40);
        let decoded = model(&encoded).unwrap();
        check(&encoded, decoded.len(), Ok(&decoded));
        if !decoded.is_empty() {
            check(&encoded, decoded.len() - 1, Err(TooLong));
        }
    });
}

#[test]
fn does_not_expand_huge_counts() {
    ends(|doing| {
        for (encoded, expected) in [
            ("20000[1000[a]]", Err(TooLong)),
            ("0[20000[1000[a]]]", Ok("")),
            ("999999999[999999999[999999999[a]]]", Err(TooLong)),
            ("1000000000[ab]", Err(TooLong)),
            ("1000000000[]", Ok("")),
            ("00[1000000000[a]]", Ok("")),
            ("0000000002[a]", Ok("aa")),
            ("100000[a]".repeat(20).as_str(), Err(TooLong)),
        ] {
            doing.note(|| format!("decode_string({encoded:?}, 100000)"));
            let (got, did) = allocations(|| decode_string(encoded, 100_000));
            assert!(
                did.peak <= 1_000_000,
                "expected peak heap usage of at most 1000000 bytes, got {}",
                did.peak
            );
            equal(got, expected.map(String::from));
        }
    });
}

#[test]
fn survives_deep_nesting() {
    large("50,000 nested groups with a count of 1", || {
        let encoded = "1[".repeat(50_000) + "a" + &"]".repeat(50_000);
        equal(
            big_stack(|| decode_string(&encoded, 10)),
            Ok("a".to_string()),
        );
    });
}
