use super::remove_k_digits;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use seeded::cases;

/// Tries both keeping and removing each digit.
fn smallest(value: u64, digits: &[u8], k: usize) -> u64 {
    if k >= digits.len() {
        return value;
    }
    let kept = smallest(value * 10 + u64::from(digits[0] - b'0'), &digits[1..], k);
    if k == 0 {
        kept
    } else {
        kept.min(smallest(value, &digits[1..], k - 1))
    }
}

fn check(digits: &str, k: usize) {
    expect(
        format_args!("remove_k_digits({digits:?}, {k})"),
        smallest(0, digits.as_bytes(), k).to_string(),
        || remove_k_digits(digits, k),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("remove_k_digits(\"52817\", 2)"),
        "217".to_string(),
        || remove_k_digits("52817", 2),
    );
}

#[test]
fn removes_nothing_when_k_is_zero() {
    check("7", 0);
    check("310", 0);
}

#[test]
fn earlier_digits_matter_most() {
    check("52817", 2);
    check("219", 1);
    check("45619", 3);
}

#[test]
fn handles_ascending_and_equal_digits() {
    check("1357", 2);
    check("4444", 1);
    check("1121", 1);
}

#[test]
fn drops_leading_zeros() {
    check("3004", 1);
    check("0070", 0);
}

#[test]
fn returns_zero_when_nothing_is_left() {
    check("", 0);
    check("500", 1);
    check("42", 2);
    check("42", 3);
    check("42", 1_000);
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_500, |rng| {
        let digits: String = (0..2 + rng.size() / 14)
            .map(|_| *rng.pick(&['0', '1', '2', '9']))
            .collect();
        check(&digits, rng.below(digits.len()));
    });
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 1_000, 128_000, "digits", |trial| {
        let run = trial.size / 4;
        for (runs, kept) in [
            (["1", "5", "9", "2"], ["1", "2"]),
            (["3", "3", "7", "7"], ["3", "3"]),
        ] {
            let digits = runs.map(|digit| digit.repeat(run)).concat();
            let input = format!("equal runs of {}, with k = n / 2", runs.join(", "));
            let got = trial.time(&input, || remove_k_digits(&digits, 2 * run));

            let expected = kept.map(|digit| digit.repeat(run)).concat();
            same_items(
                &Vec::from_iter(got.chars()),
                &Vec::from_iter(expected.chars()),
            );
        }
    });
}

#[test]
fn does_not_shift_the_digits() {
    grows(LINEAR, 2_000, 512_000, "digits", |trial| {
        let digits = format!("1{}7", "0".repeat(trial.size - 2));
        let got = trial.time("a 1, many zeros and a 7, with k = 1", || {
            remove_k_digits(&digits, 1)
        });
        assert!(got == "7", "expected 7, got {got:.60}");

        let digits = "9".repeat(trial.size / 2) + &"1".repeat(trial.size / 2);
        let got = trial.time("nines and then as many ones, with k = n - 2", || {
            remove_k_digits(&digits, digits.len() - 2)
        });
        assert!(got == "11", "expected 11, got {got:.60}");
    });
}
