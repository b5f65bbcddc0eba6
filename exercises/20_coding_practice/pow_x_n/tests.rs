use super::{Monoid, pow};
use counted::problem::expect;
use std::cell::Cell;

const PRIME: u64 = 1_000_003;

thread_local! { static CALLS: Cell<u32> = const { Cell::new(0) }; }

#[derive(Clone, Debug, PartialEq)]
struct Modular(u64);

impl Monoid for Modular {
    fn one() -> Self {
        Self(1)
    }
    fn times(&self, other: &Self) -> Self {
        CALLS.set(CALLS.get() + 1);
        assert!(
            CALLS.get() <= 130,
            "expected at most 130 calls to `times`, got more"
        );
        Self(self.0 * other.0 % PRIME)
    }
}

#[derive(Clone, Debug)]
struct Modulo1000(u64);

impl Monoid for Modulo1000 {
    fn one() -> Self {
        Self(1)
    }
    fn times(&self, other: &Self) -> Self {
        Self(self.0 * other.0 % 1_000)
    }
}

impl Monoid for String {
    fn one() -> Self {
        Self::new()
    }
    fn times(&self, other: &Self) -> Self {
        format!("{self}{other}")
    }
}

impl Monoid for [[u64; 2]; 2] {
    fn one() -> Self {
        [[1, 0], [0, 1]]
    }
    fn times(&self, other: &Self) -> Self {
        self.map(|row| [0, 1].map(|c| (row[0] * other[0][c] + row[1] * other[1][c]) % PRIME))
    }
}

fn check(x: u64, n: u64, expected: u64) {
    CALLS.set(0);
    expect(
        format_args!("pow({x}, {n}) modulo {PRIME}"),
        expected,
        || pow(&Modular(x), n).0,
    );
}

#[test]
fn exponent_zero_gives_the_identity() {
    check(7, 0, 1);
    check(0, 0, 1);
}

#[test]
fn multiplies_n_copies() {
    for n in 1..=20 {
        expect(format_args!("pow(\"ab\", {n})"), "ab".repeat(n), || {
            pow(&"ab".to_string(), n as u64)
        });
    }
}

#[test]
fn computes_modular_powers() {
    expect(format_args!("pow(2, 11) modulo 1,000"), 48, || {
        pow(&Modulo1000(2), 11).0
    });
    let mut power = 1;
    for n in 1..=200 {
        power = power * 3 % PRIME;
        check(3, n, power);
    }
}

#[test]
fn computes_fibonacci_numbers_from_a_matrix() {
    let (mut a, mut b) = (0, 1);
    for n in 1..=200 {
        (a, b) = (b, (a + b) % PRIME);
        expect(
            format_args!("the top right entry of pow([[1, 1], [1, 0]], {n})"),
            a,
            || pow(&[[1_u64, 1], [1, 0]], n)[0][1],
        );
    }
}

#[test]
fn handles_huge_exponents() {
    for n in [1 << 32, (1 << 63) - 1, 1 << 63, u64::MAX] {
        // By Fermat's little theorem, the powers repeat with a period that divides PRIME - 1.
        let mut power = 1;
        for _ in 0..n % (PRIME - 1) {
            power = power * 3 % PRIME;
        }
        check(3, n, power);
    }
}
