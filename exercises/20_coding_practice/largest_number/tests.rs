use super::largest_number;
use counted::problem::{expect, large, same_items};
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
    large("the numbers 10000..30000, shuffled", || {
        let mut numbers = Vec::from_iter(10_000..30_000);
        let expected: Vec<char> = numbers
            .iter()
            .rev()
            .map(u64::to_string)
            .collect::<String>()
            .chars()
            .collect();
        Rng::new(1).shuffle(&mut numbers);
        same_items(&Vec::from_iter(largest_number(&numbers).chars()), &expected);
    });
}

#[test]
fn handles_many_sorted_or_equal_numbers() {
    for (order, step) in [("ascending", 1), ("equal", 0)] {
        large(
            &format!("20,000 {order} numbers, starting at 10000"),
            move || {
                let numbers = Vec::from_iter((0..20_000).map(|i| 10_000 + step * i));
                let expected: String = numbers.iter().rev().map(u64::to_string).collect();
                same_items(
                    &Vec::from_iter(largest_number(&numbers).chars()),
                    &Vec::from_iter(expected.chars()),
                );
            },
        );
    }
}
