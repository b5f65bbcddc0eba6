use super::largest_number;
use counted::growth::{N_LOG_N, Trial, grows};
use counted::problem::{expect, same_items};
use seeded::{Rng, cases};

fn check(numbers: &[u64], expected: &str) {
    expect(
        format_args!("largest_number({numbers:?})"),
        expected.to_string(),
        || largest_number(numbers),
    );
}

fn brute_force(numbers: &[u64]) -> String {
    let starting_with = |i| {
        let mut rest = numbers.to_vec();
        rest.remove(i).to_string() + &brute_force(&rest)
    };
    (0..numbers.len())
        .map(starting_with)
        .max()
        .unwrap_or_default()
}

#[test]
fn larger_first_digit_comes_first() {
    check(&[100, 9, 42], "942100");
    check(&[70], "70");
}

#[test]
fn handles_shared_prefixes() {
    check(&[52, 8, 5, 57], "857552");
    check(&[121, 12], "12121");
    check(&[43, 434], "43443");
}

#[test]
fn has_no_leading_zeros() {
    check(&[0, 0, 0], "0");
    check(&[0, 1, 0], "100");
}

#[test]
fn empty_list_returns_empty_string() {
    check(&[], "");
}

#[test]
fn handles_large_numbers() {
    check(&[999_999_998, 9, 999_999_999], "9999999999999999998");
    check(&[12_112_121, 12_112], "1211212112121");
    check(&[12_112, 12_112_121], "1211212112121");
}

#[test]
fn random_lists_match_brute_force() {
    cases(200, |rng| {
        let len = rng.range(1..6);
        let numbers = rng.vec(len, |rng| {
            (0..rng.range(1..5)).fold(0, |n, _| 10 * n + rng.range(1..4_u64))
        });
        check(&numbers, &brute_force(&numbers));
    });
}

#[test]
fn numbers_with_long_shared_prefixes_match_brute_force() {
    cases(300, |rng| {
        let mut pattern = vec![1];
        for _ in 0..rng.below(4) {
            pattern.push(rng.range(0..=1_u64));
        }
        // Each number repeats the pattern for up to 8 digits, and may have one more digit.
        let numbers = rng.vec(3, |rng| {
            let digits = pattern.iter().cycle().take(rng.range(1..=8));
            let number = digits.fold(0, |n, digit| 10 * n + digit);
            if rng.chance(0.5) {
                10 * number + rng.range(0..=2_u64)
            } else {
                number
            }
        });
        check(&numbers, &brute_force(&numbers));
    });
}

#[test]
fn handles_many_numbers() {
    grows(N_LOG_N, 160, 20_000, "numbers", |trial| {
        let mut numbers = Vec::from_iter((10_000..).take(trial.size));
        Rng::new(trial.seed).shuffle(&mut numbers);
        check_timed(trial, "shuffled five-digit numbers", numbers);
    });
}

/// Times a call on numbers of equal length, whose best order is descending.
fn check_timed(trial: &Trial, input: &str, mut numbers: Vec<u64>) {
    let got = trial.time(input, || largest_number(&numbers));

    numbers.sort_unstable();
    let expected: String = numbers.iter().rev().map(u64::to_string).collect();
    same_items(
        &Vec::from_iter(got.chars()),
        &Vec::from_iter(expected.chars()),
    );
}

#[test]
fn handles_many_sorted_or_equal_numbers() {
    grows(N_LOG_N, 160, 20_000, "numbers", |trial| {
        let ascending = Vec::from_iter((10_000..).take(trial.size));
        check_timed(trial, "ascending five-digit numbers", ascending);
        check_timed(trial, "equal numbers", vec![10_000; trial.size]);
    });
}
