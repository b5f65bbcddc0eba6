use super::{InvalidPattern, is_match};
use counted::big_stack;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::cases;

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

/// Tries every number of repetitions for each star.
fn brute_force(text: &[char], pattern: &[char]) -> bool {
    let repeats = |symbol: char, n: usize| {
        n <= text.len() && text[..n].iter().all(|&c| symbol == '.' || symbol == c)
    };
    match pattern {
        [] => text.is_empty(),
        [symbol, '*', rest @ ..] => {
            (0..=text.len()).any(|n| repeats(*symbol, n) && brute_force(&text[n..], rest))
        }
        [symbol, rest @ ..] => repeats(*symbol, 1) && brute_force(&text[1..], rest),
    }
}

fn check(text: &str, pattern: &str) {
    let expected = if pattern.starts_with('*') || pattern.contains("**") {
        Err(InvalidPattern)
    } else {
        Ok(brute_force(
            &Vec::from_iter(text.chars()),
            &Vec::from_iter(pattern.chars()),
        ))
    };
    expect(
        format_args!("is_match({text:?}, {pattern:?})"),
        expected,
        || is_match(text, pattern),
    );
}

#[test]
fn matches_the_entire_text() {
    check("", "");
    check("ab", "ab");
    check("ab", "a");
    check("ab", "b");
    check("a", "ab");
}

#[test]
fn dot_matches_one_char() {
    check("é", ".");
    check("é", "..");
    check("*", ".");
    check(".", "a");
}

#[test]
fn star_repeats_the_previous_element() {
    check("ééé", "é*");
    check("error", "er*");
    check("error", "er*.r");
}

#[test]
fn star_may_match_nothing() {
    check("", "a*b*");
    check("error", "x*e.*r");
}

#[test]
fn star_may_leave_characters_for_the_rest() {
    check("aa", "a*a");
    check("abab", ".*ab");
}

#[test]
fn only_dot_and_star_are_special() {
    for symbol in "?+\\[^$|( \n\0".chars() {
        check(&format!("a{symbol}"), &format!("a{symbol}"));
        check("aa", &format!("a{symbol}"));
        check(&symbol.to_string(), ".");
    }
    check("A", "a");
    check("a*", "a*");
    check("a*b", "a.*");
}

#[test]
fn rejects_invalid_patterns() {
    check("a", "*a");
    check("a", "a**");
    check("x", "ab**");
}

#[test]
fn all_short_patterns_match_brute_force() {
    let texts = strings(4, "ab");
    for pattern in strings(4, "ab.*") {
        for text in &texts {
            check(text, &pattern);
        }
    }
}

#[test]
fn random_patterns_match_brute_force() {
    cases(500, |rng| {
        let pattern = rng
            .vec(rng.size() / 16, |rng| {
                *rng.pick(&["a", "b", ".", "a*", "b*", ".*"])
            })
            .concat();
        check(
            &rng.vec(rng.size() / 16, |rng| *rng.pick(&["a", "b"]))
                .concat(),
            &pattern,
        );
    });
}

#[test]
fn does_not_take_exponential_time() {
    large(
        "1,000 a's against 100 times a*, followed by b and a*",
        || {
            big_stack(|| {
                equal(
                    is_match(&"a".repeat(1_000), &("a*".repeat(100) + "ba*")),
                    Ok(false),
                );
            })
        },
    );
}

#[test]
fn takes_linear_time_in_the_text() {
    grows(LINEAR, 256, 20_000, "characters", |trial| {
        let text = "a".repeat(trial.size);
        let got = trial.time("only a's, against a*.*a*.*ba*", || {
            is_match(&text, "a*.*a*.*ba*")
        });
        equal(got, Ok(false));
    });
}
