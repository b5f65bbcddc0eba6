use super::pascal_row;
use counted::{Doing, allocations, ends};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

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

#[test]
fn returns_none_on_overflow() {
    for n in [
        68,
        69,
        70,
        100,
        256,
        1_000,
        1 << 16,
        usize::MAX / 2 + 1,
        usize::MAX,
    ] {
        judge(n, None);
    }
}

/// Compares some rows with sums in `u128`.
#[track_caller]
fn compare(rows: std::ops::RangeInclusive<usize>, doing: &Doing) {
    let mut expected = vec![1_u128];
    for n in 0..=*rows.end() {
        if rows.contains(&n) {
            doing.note(|| format!("pascal_row({n})"));
            let row: Option<Vec<u64>> = expected
                .iter()
                .map(|&entry| u64::try_from(entry).ok())
                .collect();
            judge(n, row.as_deref());
        }
        let sums = expected.windows(2).map(|pair| pair[0] + pair[1]);
        expected = [1].into_iter().chain(sums).chain([1]).collect();
    }
}

#[test]
fn rows_up_to_12_agree_with_sums_in_u128() {
    ends(|doing| compare(0..=12, doing));
}

#[test]
fn larger_rows_are_exact_and_fast() {
    ends(|doing| compare(13..=70, doing));
}

#[test]
fn a_row_costs_at_most_eight_allocations() {
    ends(|doing| {
        for n in 0..=67 {
            doing.note(|| format!("pascal_row({n})"));
            let (_, heap) = allocations(|| pascal_row(n));
            assert!(
                heap.calls <= 8,
                "pascal_row({n}): {} allocations, but the limit is 8",
                heap.calls
            );
        }
    });
}

/// Checks a row and reports only the first error.
#[track_caller]
fn judge(n: usize, expected: Option<&[u64]>) {
    let (got, expected) = match (pascal_row(n), expected) {
        (None, None) => return,
        (Some(got), Some(expected)) => (got, expected),
        (None, Some(_)) => {
            panic!("pascal_row({n}): expected a row because all entries fit, got None")
        }
        (Some(got), None) => panic!(
            "pascal_row({n}): expected None because an entry overflows, got a row of length {}",
            got.len()
        ),
    };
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

#[track_caller]
fn check(n: usize, expected: &[u64]) {
    judge(n, Some(expected));
}
