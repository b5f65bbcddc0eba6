use super::{merge, merge_sort};
use counted::{Probe, at_most, counts, expect, no_panic};
use seeded::Rng;
use std::backtrace::Backtrace;
use std::cmp::Ordering;
use std::fmt;

#[test]
fn merge_with_empty_side_returns_other_side() {
    expect!(merge(&[] as &[i32], &[]), [], "merge([], [])");
    expect!(merge(&[1, 2, 3], &[]), [1, 2, 3], "merge([1, 2, 3], [])");
    expect!(merge(&[], &[1, 2, 3]), [1, 2, 3], "merge([], [1, 2, 3])");
}

#[test]
fn merge_returns_all_elements_in_order() {
    each_sorted_pair(|left, right| {
        let merged = no_panic!(
            at_most(1_000, || merge(&left, &right)),
            "merge({left:?}, {right:?})"
        );
        let mut expected = [keys(&left), keys(&right)].concat();
        expected.sort();
        expect!(
            keys(&merged),
            expected,
            "keys of merge({left:?}, {right:?})"
        );
    });
}

#[test]
fn merge_takes_equal_elements_from_the_left_first() {
    each_sorted_pair(|left, right| {
        let merged = no_panic!(
            at_most(1_000, || merge(&left, &right)),
            "merge({left:?}, {right:?})"
        );
        let mut expected = [left.clone(), right.clone()].concat();
        expected.sort_by_key(|x| *x.key.inner());
        let expected = format!("{expected:?}");
        expect!(
            format!("{merged:?}"),
            expected,
            "merge({left:?}, {right:?}), shown as key.index"
        );
    });
}

#[test]
fn merge_makes_one_comparison_per_output_element() {
    each_sorted_pair(|left, right| {
        let compared = counts(|| at_most(1_000, || merge(&left, &right)))
            .1
            .comparisons;
        let most = match (left.len(), right.len()) {
            (0, _) | (_, 0) => 0,
            (l, r) => l + r - 1,
        };
        assert!(
            compared <= most as u64,
            "merge({left:?}, {right:?}) made {compared} comparisons; the limit is {most}"
        );
    });
}

fn assert_sorts(keys_in: &[u8]) {
    let mut expected = keys_in.to_vec();
    expected.sort();
    expect!(
        keys(&sort(tag(keys_in, 0))),
        expected,
        "merge_sort of {keys_in:?}"
    );
}

#[test]
fn arrays_of_one_two_and_four_elements_are_sorted() {
    for len in [0, 1, 2, 4] {
        arrays(len).for_each(|keys_in| assert_sorts(&keys_in));
    }
}

#[test]
fn arrays_of_any_length_are_sorted() {
    for len in [3, 5, 6, 7] {
        arrays(len).for_each(|keys_in| assert_sorts(&keys_in));
    }
}

#[test]
fn equal_elements_keep_their_order() {
    for keys_in in (0..=7).flat_map(arrays) {
        let xs = tag(&keys_in, 0);
        let sorted = sort(xs.clone());
        for pair in sorted.windows(2) {
            let [a, b] = [pair[0], pair[1]];
            assert!(
                a.key.inner() != b.key.inner() || a.place < b.place,
                "merge_sort of {xs:?} (key.index) produced {sorted:?}: {a:?} and {b:?} were swapped"
            );
        }
    }
    for len in [40, 300, 1_100] {
        let mut keys_in = Rng::new(2).vec(len, |rng| rng.below(4) as u8);
        for name in ["random", "descending"] {
            let sorted = sort(tag(&keys_in, 0));
            for pair in sorted.windows(2) {
                let [a, b] = [pair[0], pair[1]];
                assert!(
                    (a.key.inner(), a.place) < (b.key.inner(), b.place),
                    "merge_sort of {len} {name} keys put {a:?} before {b:?} (key.index)"
                );
            }
            keys_in.sort();
            keys_in.reverse();
        }
    }
}

#[test]
fn no_input_needs_more_than_n_log_n_comparisons() {
    let n = 2_000;
    let mut rng = Rng::new(1);
    let inputs: [(&str, Vec<usize>); 6] = [
        ("sorted", (0..n).collect()),
        ("reversed", (0..n).rev().collect()),
        ("all equal", vec![7; n]),
        ("random", rng.vec(n, |rng| rng.below(n))),
        ("few distinct values", rng.vec(n, |rng| rng.below(4))),
        ("sawtooth", (0..n).map(|i| i % 45).collect()),
    ];
    for (name, input) in inputs {
        let mut expected = input.clone();
        expected.sort();
        let mut xs: Vec<_> = input.into_iter().map(Probe::new).collect();
        let sort = || at_most(10_000_000, || merge_sort(&mut xs));
        let (compared, most) = (counts(sort).1.comparisons, n as u64 * 11);
        assert!(
            xs.iter().map(Probe::inner).eq(&expected),
            "{n} elements (input: {name}) did not end up sorted"
        );
        assert!(
            compared <= most,
            "{n} elements (input: {name}) took {compared} comparisons; the limit is n * \
             ceil(log2 n) = {most}"
        );
    }
    let falling = (7..=64).map(|n| (0..n).rev().collect());
    for input in (0..=6).flat_map(arrays).chain(falling) {
        let compared = counts(|| sort(tag(&input, 0))).1.comparisons;
        let most = input.len() as u64 * u64::from(input.len().next_power_of_two().ilog2());
        assert!(
            compared <= most,
            "merge_sort of {input:?} took {compared} comparisons; the limit is {most}"
        );
    }
}

/// An element that detects when a standard library sort compares it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Witness(u32);

impl Ord for Witness {
    fn cmp(&self, other: &Self) -> Ordering {
        let calls = Backtrace::force_capture().to_string();
        assert!(
            !calls.contains("::slice::sort::"),
            "merge_sort calls a standard library sort: implement the algorithm yourself"
        );
        self.0.cmp(&other.0)
    }
}

impl PartialOrd for Witness {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[test]
fn does_not_call_standard_library_sort() {
    merge_sort(&mut [3, 1, 2].map(Witness));
}

/// An element ordered by key only. Its original index distinguishes it from equal elements.
#[derive(Clone, Copy)]
struct Tagged {
    key: Probe<u8>,
    place: usize,
}

impl PartialEq for Tagged {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Eq for Tagged {}

impl PartialOrd for Tagged {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Tagged {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key.cmp(&other.key)
    }
}

/// Formats key 4 at index 2 as `4.2`.
impl fmt::Debug for Tagged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}.{}", self.key, self.place)
    }
}

/// Tags keys with consecutive indexes, starting at `first`.
fn tag(keys: &[u8], first: usize) -> Vec<Tagged> {
    let place = |(i, &key)| Tagged {
        key: Probe::new(key),
        place: first + i,
    };
    keys.iter().enumerate().map(place).collect()
}

fn keys(xs: &[Tagged]) -> Vec<u8> {
    xs.iter().map(|x| *x.key.inner()).collect()
}

/// Every array of exactly `len` keys from 0, 1, 2.
fn arrays(len: u32) -> impl Iterator<Item = Vec<u8>> {
    let digit = move |n: u32, i: u32| (n / 3_u32.pow(len - 1 - i) % 3) as u8;
    (0..3_u32.pow(len)).map(move |n| (0..len).map(|i| digit(n, i)).collect())
}

/// Calls `check` with every pair of sorted arrays of up to 4 keys from 0, 1, 2.
fn each_sorted_pair(check: impl Fn(Vec<Tagged>, Vec<Tagged>)) {
    let sorted: Vec<Vec<u8>> = (0..=4)
        .flat_map(arrays)
        .filter(|xs| xs.is_sorted())
        .collect();
    for left in &sorted {
        for right in &sorted {
            check(tag(left, 0), tag(right, left.len()));
        }
    }
}

fn sort(mut xs: Vec<Tagged>) -> Vec<Tagged> {
    at_most(1_000_000, || merge_sort(&mut xs));
    xs
}
