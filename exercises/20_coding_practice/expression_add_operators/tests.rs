use super::add_operators;
use counted::problem::{equal, expect, large};
use seeded::cases;

/// Returns `None` if an operand has a leading zero.
fn evaluate(expression: &str) -> Option<i64> {
    let operand = |s: &str| s.parse::<i64>().ok().filter(|n| n.to_string() == s);
    let term = |s: &str| s.split('*').map(operand).product::<Option<i64>>();
    let mut total = 0;
    for difference in expression.split('+') {
        for (i, part) in difference.split('-').enumerate() {
            total += if i == 0 { term(part)? } else { -term(part)? };
        }
    }
    Some(total)
}

fn candidates(digits: &str) -> Vec<String> {
    let mut all: Vec<String> = digits.chars().take(1).map(String::from).collect();
    for digit in digits.chars().skip(1) {
        all = all
            .iter()
            .flat_map(|e| ["", "+", "-", "*"].map(|op| format!("{e}{op}{digit}")))
            .collect();
    }
    all.sort();
    all
}

fn check(digits: &str, target: i64) {
    let mut expected = candidates(digits);
    expected.retain(|e| evaluate(e) == Some(target));
    expect(
        format_args!("add_operators({digits:?}, {target})"),
        expected,
        || sorted(add_operators(digits, target)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("add_operators(\"306\", 9)"),
        vec!["3+0+6".to_string(), "3-0+6".to_string()],
        || sorted(add_operators("306", 9)),
    );
}

#[test]
fn handles_zero_and_one_digit() {
    check("", 0);
    check("7", 7);
    check("7", -7);
}

#[test]
fn joins_digits_into_operands() {
    check("124", 16);
    check("12", 12);
    check("12", 99);
}

#[test]
fn multiplies_before_adding() {
    check("234", 14);
    check("234", 20);
}

#[test]
fn multiplies_after_a_minus() {
    check("2345", -5);
    check("9234", -15);
}

#[test]
fn rejects_leading_zeros() {
    check("00", 0);
    check("306", 9);
    check("105", 5);
    check("100", 100);
}

#[test]
fn random_digits_match_an_evaluator() {
    cases(60, |rng| {
        let digits: String = (0..=rng.size() / 20)
            .map(|_| rng.range(b'0'..=b'5') as char)
            .collect();
        check(
            &digits,
            evaluate(rng.pick(&candidates(&digits)).as_str()).unwrap_or(0),
        );
    });
}

#[test]
fn handles_ten_digits() {
    large("the digits and the target 9876543210", || {
        let got = add_operators("9876543210", 9_876_543_210);
        equal(got, vec!["9876543210".to_string()]);
    });
}

#[test]
fn handles_many_solutions() {
    large("eight zeros and the target 0", || {
        // Each of the seven gaps can hold any of the three operators.
        let solutions = 3_u64.pow(7);
        let got = add_operators("00000000", 0);
        equal(got.len() as u64, solutions);
    });
}

fn sorted(mut all: Vec<String>) -> Vec<String> {
    all.sort();
    all
}
