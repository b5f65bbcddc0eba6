use super::can_balance;
use counted::problem::{equal, expect, large};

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

fn brute_force(text: &[u8], open: i32) -> bool {
    let Some((first, rest)) = text.split_first() else {
        return open == 0;
    };
    let changes = match first {
        b'(' => 1..=1,
        b')' => -1..=-1,
        _ => -1..=1,
    };
    changes
        .into_iter()
        .any(|change| open + change >= 0 && brute_force(rest, open + change))
}

fn check(text: &str, expected: bool) {
    expect(format_args!("can_balance({text:?})"), expected, || {
        can_balance(text)
    });
}

#[test]
fn solves_the_example() {
    check("((*)", true);
    check("*)*", true);
    check("*(", false);
}

#[test]
fn checks_strings_without_wildcards() {
    check("", true);
    check("(())()", true);
    check("(()", false);
}

#[test]
fn wildcard_has_three_meanings() {
    check("*)", true);
    check("*)*", true);
    check("((*)", true);
    check("(*)", true);
    check("***", true);
}

#[test]
fn wildcard_cannot_close_a_later_parenthesis() {
    check("*(", false);
    check("(**(", false);
}

#[test]
fn wildcard_cannot_open_an_earlier_parenthesis() {
    check(")*", false);
    check("())**", false);
}

#[test]
fn short_strings_match_brute_force() {
    for text in strings(7, "()*") {
        check(&text, brute_force(text.as_bytes(), 0));
    }
}

#[test]
fn uses_linear_time() {
    large("\"(**\" repeated 100,000 times", || {
        equal(can_balance(&"(**".repeat(100_000)), true)
    });
    large("300,000 wildcards and then \"(\"", || {
        equal(can_balance(&("*".repeat(300_000) + "(")), false)
    });
}

#[test]
fn uses_linear_time_for_deep_nesting() {
    for (first, second) in [("(", ")"), ("(", "*"), ("*", ")")] {
        large(
            &format!("150,000 times {first:?}, then 150,000 times {second:?}"),
            move || {
                equal(
                    can_balance(&(first.repeat(150_000) + &second.repeat(150_000))),
                    true,
                )
            },
        );
    }
}
