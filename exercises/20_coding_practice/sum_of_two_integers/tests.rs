use super::{Word, add};
use counted::problem::expect;
use seeded::cases;
use std::cell::Cell;
use std::ops::{BitAnd, BitOr, BitXor, Not, Shl};

thread_local! { static OPERATORS: Cell<u32> = const { Cell::new(0) }; }

#[derive(Clone, Copy, Debug)]
struct Bits(i64);

fn count(result: i64) -> Bits {
    OPERATORS.set(OPERATORS.get() + 1);
    assert!(
        OPERATORS.get() <= 400,
        "expected at most 400 operators, got more"
    );
    Bits(result)
}

impl BitAnd for Bits {
    type Output = Self;
    fn bitand(self, other: Self) -> Self {
        count(self.0 & other.0)
    }
}

impl BitOr for Bits {
    type Output = Self;
    fn bitor(self, other: Self) -> Self {
        count(self.0 | other.0)
    }
}

impl BitXor for Bits {
    type Output = Self;
    fn bitxor(self, other: Self) -> Self {
        count(self.0 ^ other.0)
    }
}

impl Not for Bits {
    type Output = Self;
    fn not(self) -> Self {
        count(!self.0)
    }
}

impl Shl<u32> for Bits {
    type Output = Self;
    fn shl(self, by: u32) -> Self {
        count(self.0 << by)
    }
}

impl Word for Bits {
    fn is_zero(self) -> bool {
        self.0 == 0
    }
}

fn check(a: i64, b: i64) {
    OPERATORS.set(0);
    expect(format_args!("add({a}, {b})"), a.wrapping_add(b), || {
        add(Bits(a), Bits(b)).0
    });
}

#[test]
fn adds_without_a_carry() {
    check(0, 0);
    check(9, 0);
    check(0, 9);
    check(4, 3);
}

#[test]
fn carries_into_the_next_bit() {
    check(1, 1);
}

#[test]
fn carries_repeatedly() {
    check(5, 7);
    check(255, 1);
}

#[test]
fn carries_through_all_64_bits() {
    check(-1, 1);
    check(1, -1);
}

#[test]
fn wraps_on_overflow() {
    check(i64::MAX, 1);
    check(i64::MIN, -1);
    check(i64::MIN, i64::MIN);
}

#[test]
fn adds_all_small_pairs() {
    for a in -20..=20 {
        for b in -20..=20 {
            check(a, b);
        }
    }
}

#[test]
fn adds_random_pairs() {
    cases(200, |rng| check(rng.range(..), rng.range(..)));
}
