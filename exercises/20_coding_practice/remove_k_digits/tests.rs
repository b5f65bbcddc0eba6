use super::remove_k_digits;
use counted::problem::{expect, large, same_items};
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
    for (runs, kept) in [
        (["1", "5", "9", "2"], ["1", "2"]),
        (["3", "3", "7", "7"], ["3", "3"]),
    ] {
        large(
            &format!("50,000 of each of the digits {runs:?}, k = 100,000"),
            move || {
                let got =
                    remove_k_digits(&runs.map(|digit| digit.repeat(50_000)).concat(), 100_000);
                let expected = kept.map(|digit| digit.repeat(50_000)).concat();
                same_items(
                    &Vec::from_iter(got.chars()),
                    &Vec::from_iter(expected.chars()),
                );
            },
        );
    }
}

#[test]
fn does_not_shift_the_digits() {
    large("a 1, a million zeros and a 7, k = 1", || {
        let got = remove_k_digits(&format!("1{}7", "0".repeat(1_000_000)), 1);
        assert!(got == "7", "expected 7, got {got:.60}");
    });
    large("500,000 nines and 500,000 ones, k = 999,998", || {
        let got = remove_k_digits(&("9".repeat(500_000) + &"1".repeat(500_000)), 999_998);
        assert!(got == "11", "expected 11, got {got:.60}");
    });
}
