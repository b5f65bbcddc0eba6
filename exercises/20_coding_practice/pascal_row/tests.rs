use super::pascal_row;
use counted::{Doing, ends, no_panic};

#[test]
fn row_0_is_a_single_1() {
    check(0, &[1]);
}

#[test]
fn computes_small_rows() {
    check(1, &[1, 1]);
    check(2, &[1, 2, 1]);
    check(3, &[1, 3, 3, 1]);
    check(4, &[1, 4, 6, 4, 1]);
}

#[test]
fn computes_a_medium_row() {
    check(10, &[1, 10, 45, 120, 210, 252, 210, 120, 45, 10, 1]);
}

/// Compares some rows with a reference that adds adjacent entries.
#[track_caller]
fn compare(rows: std::ops::RangeInclusive<usize>, doing: &Doing) {
    let mut expected = vec![1_u64];
    for n in 0..=*rows.end() {
        if rows.contains(&n) {
            doing.note(|| format!("pascal_row({n})"));
            check(n, &expected);
        }
        let sums = expected.windows(2).map(|pair| pair[0] + pair[1]);
        expected = [1].into_iter().chain(sums).chain([1]).collect();
    }
}

#[test]
fn rows_up_to_12_match_reference() {
    ends(|doing| compare(0..=12, doing));
}

#[test]
fn larger_rows_are_exact_and_fast() {
    ends(|doing| compare(13..=60, doing));
}

/// Checks a row and reports only the first error.
#[track_caller]
fn check(n: usize, expected: &[u64]) {
    // The conversion also accepts a function that returns its row in an `Option`.
    let got: Option<Vec<u64>> = no_panic!(pascal_row(n), "pascal_row({n})").into();
    let got = got.unwrap_or_default();

    if got.len().max(expected.len()) <= 8 {
        assert!(
            got == expected,
            "pascal_row({n}): expected {expected:?}, got {got:?}"
        );
    }
    assert!(
        got.len() == n + 1,
        "pascal_row({n}): expected the length {}, got {}",
        n + 1,
        got.len()
    );
    for (at, (got, expected)) in got.iter().zip(expected).enumerate() {
        assert!(
            got == expected,
            "pascal_row({n})[{at}]: expected {expected}, got {got} (off by {})",
            got.abs_diff(*expected)
        );
    }
}
