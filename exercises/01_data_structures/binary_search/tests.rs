use super::{between, lower_bound, partition_point, upper_bound};
use counted::{Budget, Probe, at_most, counts, expect, expect_at_most};
use std::backtrace::Backtrace;
use std::cmp::Ordering;

type Bound = fn(&[Probe<i32>], &Probe<i32>) -> usize;

#[test]
fn finds_the_end_of_the_prefix() {
    let budget = Budget::new(1_000, "calls to is_before in one search");
    let is_before = |&x: &i32| {
        budget.spend();
        x < 25
    };
    expect!(
        partition_point(&[10, 20, 20, 30], is_before),
        3,
        "partition_point([10, 20, 20, 30], |x| x < 25)"
    );
}

#[test]
fn returns_zero_for_empty_slice() {
    let is_before = |_: &i32| panic!("is_before must not be called for an empty slice");
    expect!(
        partition_point(&[], is_before),
        0,
        "partition_point of an empty slice"
    );
}

#[test]
fn finds_boundary_at_every_index() {
    for len in 0..=130 {
        for boundary in 0..=len {
            expect!(
                search(len, boundary).0,
                boundary,
                "partition_point of {len} elements, with is_before true for the first {boundary}"
            );
        }
    }
}

#[test]
fn each_call_halves_the_search_range() {
    for len in (0..=130_usize).chain([1_000, 4_095, 4_096]) {
        let some = [0, 1, len / 3, len / 2, len.saturating_sub(1), len];
        for boundary in some.into_iter().chain(0..len.min(130)) {
            expect_at_most!(
                search(len, boundary).1,
                most_calls(len),
                "calls to is_before",
                "partition_point of {len} elements, with is_before true for the first {boundary}"
            );
        }
    }
}

/// Searches every small array for every x, counting comparisons so that an infinite loop is
/// stopped.
fn assert_bounds(name: &str, bound: Bound, comes_before: fn(i32, i32) -> bool) {
    for xs in small_sorted_arrays() {
        for x in 0..=10 {
            let expected = xs.iter().filter(|&&y| comes_before(y, x)).count();
            let probes: Vec<_> = xs.iter().copied().map(Probe::new).collect();
            expect!(
                at_most(100, || bound(&probes, &Probe::new(x))),
                expected,
                "{name}({xs:?}, {x})"
            );
        }
    }
}

#[test]
fn lower_bound_is_the_first_element_that_is_not_less() {
    assert_bounds("lower_bound", lower_bound, |y, x| y < x);
}

#[test]
fn upper_bound_is_the_first_element_that_is_greater() {
    assert_bounds("upper_bound", upper_bound, |y, x| y <= x);
}

fn assert_between(xs: &[i32], from: i32, to: i32) {
    let expected: Vec<_> = xs.iter().filter(|&&y| from <= y && y < to).collect();
    let probes: Vec<_> = xs.iter().copied().map(Probe::new).collect();
    let (from, to) = (Probe::new(from), Probe::new(to));
    let search = || at_most(200, || between(&probes, &from, &to));
    expect!(
        Vec::from_iter(search().iter().map(Probe::inner)),
        expected,
        "between({xs:?}, {from:?}, {to:?})"
    );
}

#[test]
fn between_includes_start_and_excludes_end() {
    for xs in small_sorted_arrays() {
        for from in 0..=10 {
            (from..=10).for_each(|to| assert_between(&xs, from, to));
        }
    }
}

#[test]
fn between_is_empty_when_its_end_is_before_its_start() {
    for (from, to) in [(30, 10), (31, 0), (20, 19), (25, 15)] {
        assert_between(&[10, 20, 20, 30], from, to);
    }
}

#[test]
fn bounds_stay_within_comparison_limit() {
    let bounds: [(&str, Bound); 2] = [("lower_bound", lower_bound), ("upper_bound", upper_bound)];
    for (name, bound) in bounds {
        let different: Vec<_> = (0..1_000).map(Probe::new).collect();
        let equal = vec![Probe::new(500); 1_000];
        for (kind, xs) in [("different", different), ("equal", equal)] {
            for x in [0, 1, 499, 500, 501, 999, 1_000] {
                let search = || at_most(5_000, || bound(&xs, &Probe::new(x)));
                expect_at_most!(
                    counts(search).1.comparisons,
                    most_calls(1_000),
                    "comparisons",
                    "{name} of {x} in 1000 {kind} elements"
                );
            }
        }
    }
    for (name, bound) in bounds {
        for len in 0..=17 {
            let xs: Vec<_> = (0..len).map(Probe::new).collect();
            for x in -1..=len {
                let search = || at_most(5_000, || bound(&xs, &Probe::new(x)));
                expect_at_most!(
                    counts(search).1.comparisons,
                    most_calls(xs.len()),
                    "comparisons",
                    "{name}({xs:?}, {x})"
                );
            }
        }
    }
}

#[test]
fn between_stays_within_comparison_limit() {
    let different: Vec<_> = (0..1_000).map(Probe::new).collect();
    let equal = vec![Probe::new(500); 1_000];
    for (kind, xs) in [("different", different), ("equal", equal)] {
        for (from, to) in [
            (0, 1_000),
            (0, 1),
            (250, 750),
            (500, 501),
            (999, 1_000),
            (700, 300),
        ] {
            let search = || {
                at_most(5_000, || {
                    between(&xs, &Probe::new(from), &Probe::new(to)).len()
                })
            };
            expect_at_most!(
                counts(search).1.comparisons,
                2 * most_calls(1_000) + 1,
                "comparisons",
                "between {from} and {to} in 1000 {kind} elements"
            );
        }
    }
}

fn refuse_other_searches() {
    let calls = Backtrace::force_capture().to_string();
    assert!(
        !calls.contains("]>::binary_search"),
        "your code calls a standard library search; write the loop yourself"
    );
}

/// An element that detects when a standard library search compares it.
#[derive(Debug, PartialEq, Eq)]
struct Witness(u32);

impl Ord for Witness {
    fn cmp(&self, other: &Self) -> Ordering {
        refuse_other_searches();
        self.0.cmp(&other.0)
    }
}

impl PartialOrd for Witness {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[test]
fn does_not_use_standard_library_search() {
    let is_before = |_: &i32| {
        refuse_other_searches();
        false
    };
    expect!(
        partition_point(&[5], is_before),
        0,
        "partition_point([5], |_| false)"
    );
    let xs = [Witness(5)];
    expect!(lower_bound(&xs, &Witness(2)), 0, "lower_bound([5], 2)");
    expect!(upper_bound(&xs, &Witness(2)), 0, "upper_bound([5], 2)");
    expect!(
        between(&xs, &Witness(2), &Witness(3)),
        [],
        "between([5], 2, 3)"
    );
}

/// Runs `partition_point` on 0, 1, 2, .. with a predicate that is true for the first `boundary`
/// elements. Returns the result and the number of calls.
fn search(len: usize, boundary: usize) -> (usize, u64) {
    let xs: Vec<usize> = (0..len).collect();
    let budget = Budget::new(1_000, "calls to is_before in one search");
    let found = partition_point(&xs, |&x| {
        budget.spend();
        x < boundary
    });
    (found, budget.used())
}

fn most_calls(len: usize) -> u64 {
    len.checked_ilog2().map_or(0, |log| u64::from(log) + 1)
}

/// Returns every sorted array of up to 6 elements drawn from 1, 3, 5, 7, 9.
fn small_sorted_arrays() -> Vec<Vec<i32>> {
    let mut arrays = vec![vec![]];
    let mut i = 0;
    while i < arrays.len() {
        let array: Vec<i32> = arrays[i].clone();
        if array.len() < 6 {
            for x in [1, 3, 5, 7, 9] {
                if array.last().is_none_or(|&last| last <= x) {
                    arrays.push([array.as_slice(), &[x]].concat());
                }
            }
        }
        i += 1;
    }
    arrays
}
