use super::can_balance;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};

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
    grows(LINEAR, 1_000, 128_000, "characters", |trial| {
        let text = "(**".repeat(trial.size / 3);
        equal(trial.time("(** repeated", || can_balance(&text)), true);

        let text = "*".repeat(trial.size) + "(";
        equal(
            trial.time("wildcards, and then one (", || can_balance(&text)),
            false,
        );
    });
}

#[test]
fn uses_linear_time_for_deep_nesting() {
    grows(LINEAR, 1_000, 128_000, "characters", |trial| {
        for (first, second) in [("(", ")"), ("(", "*"), ("*", ")")] {
            let text = first.repeat(trial.size / 2) + &second.repeat(trial.size / 2);
            let input = format!("{first:?} in the first half, and {second:?} in the second");
            equal(trial.time(&input, || can_balance(&text)), true);
        }
    });
}
