use super::bit_counts;
use counted::{expect, no_panic};

/// Counts the 1 bits of a number by repeated division.
fn ones(mut i: usize) -> u8 {
    let mut ones = 0;
    while i > 0 {
        ones += (i % 2) as u8;
        i /= 2;
    }
    ones
}

#[track_caller]
fn check(n: usize) {
    let counts = no_panic!(bit_counts(n), "bit_counts({n})");
    expect!(counts.len(), n + 1, "bit_counts({n}): its length");
    for (i, &count) in counts.iter().enumerate() {
        expect!(
            count,
            ones(i),
            "bit_counts({n}): entry {i}, in binary {i:b}"
        );
    }
}

#[test]
fn computes_small_tables() {
    expect!(bit_counts(1), [0, 1], "bit_counts(1)");
    expect!(bit_counts(5), [0, 1, 1, 2, 1, 2], "bit_counts(5)");
}

#[test]
fn includes_zero_and_n() {
    for n in [0, 1, 7, 8, 100] {
        expect!(bit_counts(n).len(), n + 1, "bit_counts({n}): its length");
    }
    expect!(bit_counts(0), [0], "bit_counts(0)");
}

#[test]
fn a_power_of_two_has_a_single_one() {
    let n = 1 << 17;
    let counts = no_panic!(bit_counts(n), "bit_counts({n})");
    for k in 0..=17 {
        let i = 1 << k;
        expect!(
            counts.get(i),
            Some(&1),
            "bit_counts({n}): entry {i}, in binary {i:b}"
        );
    }
}

#[test]
fn below_a_power_of_two_all_bits_are_ones() {
    for k in 1..=17 {
        expect!(
            bit_counts((1 << k) - 1).pop(),
            Some(k),
            "bit_counts({}): the last entry",
            (1 << k) - 1
        );
    }
}

#[test]
fn all_entries_match_repeated_division() {
    (0..=70).for_each(check);
    check(4_096);
    check(70_001);
}
