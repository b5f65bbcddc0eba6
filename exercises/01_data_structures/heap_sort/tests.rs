use super::{heap_sort, make_heap, sift_down};
use counted::{Probe, allocations, at_most, counts, expect, no_panic};
use seeded::Rng;
use std::backtrace::Backtrace;
use std::cmp::Ordering;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn sift_down_does_not_move_a_leaf() {
    sift_arrays_of(0, |_| true);
    sift_arrays_of(1, |_| true);
}

#[test]
fn sift_down_swaps_root_with_larger_left_child() {
    sift_arrays_of(2, |_| true);
    sift_arrays_of(3, |xs| xs[1] > xs[2]);
}

#[test]
fn sift_down_swaps_root_with_larger_right_child() {
    sift_arrays_of(3, |xs| xs[1] <= xs[2]);
}

#[test]
fn sift_down_continues_until_heap_property_holds() {
    for len in 4..=6 {
        sift_arrays_of(len, |_| true);
    }
    let mut xs = [3, 9, 8, 1, 5];
    sift_down(&mut xs, 0);
    expect!(xs, [9, 5, 8, 1, 3], "sift_down([3, 9, 8, 1, 5], 0)");
    let mut xs: Vec<usize> = (1..1 << 18).rev().collect();
    xs[0] = 0;
    sift_down(&mut xs, 0);
    expect!(
        xs.iter().position(|&x| x == 0),
        Some(131_071),
        "index of the 0 after sift_down([0, 262142, 262141, .., 1], 0)"
    );
}

/// A key and its index in the input. Only keys are compared.
#[derive(Clone, Copy, Debug)]
struct Placed(Probe<usize>, usize);

impl Ord for Placed {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.cmp(&other.0)
    }
}

impl PartialOrd for Placed {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Placed {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Placed {}

#[test]
fn sift_down_does_not_move_element_not_less_than_its_children() {
    for input in (0..=6).flat_map(arrays) {
        if flaw(&input, 0).is_some() {
            continue;
        }
        let placed = input
            .iter()
            .enumerate()
            .map(|(i, &key)| Placed(Probe::new(key), i));
        let mut xs: Vec<Placed> = placed.collect();
        no_panic!(
            at_most(1_000, || sift_down(&mut xs, 0)),
            "sift_down({input:?}, 0)"
        );
        let places: Vec<usize> = xs.iter().map(|x| x.1).collect();
        assert!(
            places.is_sorted(),
            "sift_down({input:?}, 0) should move nothing because the input is already a heap, \
             but the elements from indexes {places:?} are now at 0, 1, 2, .."
        );
    }
}

#[test]
fn sift_down_can_start_at_any_index() {
    for input in arrays(6) {
        let mut xs = probes(&input);
        no_panic!(
            at_most(1_000, || sift_down(&mut xs, 2)),
            "sift_down({input:?}, 2)"
        );
        let (xs, done) = (plain(&xs), format!("sift_down({input:?}, 2)"));
        assert_same_elements(&xs, &input, &done);
        assert_heap(&xs, 2, &done);
        let others = [0, 1, 3, 4];
        expect!(
            others.map(|i| xs[i]),
            others.map(|i| input[i]),
            "{done}: the elements at indexes 0, 1, 3 and 4 are outside the subtree at index 2 and must not move"
        );
    }
    // The element at `root` either stays or moves down one level, where its children are equal to
    // it.
    for root in 0..31 {
        for sinks in [false, true] {
            let (mut input, child) = (vec![1; 31], 2 * root + 1);
            let mut expected: Vec<usize> = (0..31).collect();
            let mut most = if child < 31 { 2 } else { 0 };
            if sinks && child < 31 {
                input[child] = 2;
                expected.swap(root, child);
                most += if child < 15 { 2 } else { 0 };
            }
            let mut xs: Vec<_> = (0..31).map(|i| Placed(Probe::new(input[i]), i)).collect();
            let (_, did) = counts(|| at_most(1_000, || sift_down(&mut xs, root)));
            let (compared, done) = (did.comparisons, format!("sift_down({input:?}, {root})"));
            let places: Vec<usize> = xs.iter().map(|x| x.1).collect();
            expect!(
                places,
                expected,
                "{done}: the original index of each element"
            );
            assert!(
                compared <= most,
                "{done} made {compared} comparisons; the limit is {most}"
            );
        }
    }
}

#[test]
fn make_heap_works_when_every_parent_has_two_children() {
    for len in [0, 1, 3, 5] {
        make_heaps_of(len);
    }
}

#[test]
fn make_heap_works_when_last_parent_has_one_child() {
    for len in [2, 4, 6] {
        make_heaps_of(len);
    }
}

#[test]
fn make_heap_is_linear() {
    for (name, input) in patterns() {
        let mut xs = probes(&input);
        let (_, did) = counts(|| at_most(1_000_000, || make_heap(&mut xs)));
        let (compared, most) = (did.comparisons, 2 * input.len() as u64);
        assert!(
            compared <= most,
            "make_heap of 2000 elements (input: {name}) made {compared} comparisons; the limit \
             is {most}"
        );
        expect!(
            flaw(&plain(&xs), 0),
            None,
            "make_heap of 2000 elements (input: {name}): index of an element that is less than its child"
        );
    }
    for len in 0..=32 {
        let mut xs = probes(&Vec::from_iter(0..len));
        let (_, did) = counts(|| at_most(10_000, || make_heap(&mut xs)));
        let (compared, most) = (did.comparisons, 2 * len as u64);
        assert!(
            compared <= most,
            "make_heap of {len} sorted elements made {compared} comparisons; the limit is {most}"
        );
    }
}

#[test]
fn sorts_every_small_array() {
    for input in (0..=6).flat_map(arrays) {
        let mut xs = probes(&input);
        no_panic!(
            at_most(1_000, || heap_sort(&mut xs)),
            "heap_sort({input:?})"
        );
        let mut expected = input.clone();
        expected.sort();
        expect!(plain(&xs), expected, "heap_sort({input:?})");
    }
}

#[test]
fn no_input_needs_more_than_n_log_n_comparisons() {
    for (name, input) in patterns() {
        let mut xs = probes(&input);
        let (_, did) = counts(|| at_most(3_000_000, || heap_sort(&mut xs)));
        assert!(
            plain(&xs).is_sorted(),
            "2000 elements (input: {name}) did not end up sorted"
        );
        let (compared, most) = (did.comparisons, 2 * 2_000 * 11);
        assert!(
            compared <= most,
            "2000 elements (input: {name}) took {compared} comparisons; the limit is {most}"
        );
    }
    for len in 1..=63_usize {
        let mut xs = probes(&Vec::from_iter((0..len).rev()));
        let (_, did) = counts(|| at_most(100_000, || heap_sort(&mut xs)));
        let (compared, most) = (did.comparisons, 2 * len as u64 * u64::from(len.ilog2() + 1));
        assert!(
            compared <= most,
            "{len} elements in reverse order took {compared} comparisons; the limit is {most}"
        );
    }
}

/// An element that detects when a standard library sort compares it.
#[derive(Debug, PartialEq, Eq)]
struct Witness(u32);

impl Ord for Witness {
    fn cmp(&self, other: &Self) -> Ordering {
        let calls = Backtrace::force_capture().to_string();
        assert!(
            !calls.contains("::slice::sort::"),
            "heap_sort calls a standard library sort: implement the algorithm yourself"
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
    heap_sort(&mut [3, 1, 2].map(Witness));
}

#[test]
fn nothing_is_allocated() {
    let mut xs = probes(&patterns()[3].1);
    let (_, heap) = allocations(|| at_most(3_000_000, || heap_sort(&mut xs)));
    expect!(heap.calls, 0, "allocations by heap_sort of 2000 elements");
}

fn probes(xs: &[usize]) -> Vec<Probe<usize>> {
    xs.iter().copied().map(Probe::new).collect()
}

fn plain(xs: &[Probe<usize>]) -> Vec<usize> {
    xs.iter().map(|x| *x.inner()).collect()
}

/// Every array of exactly `len` elements from 0, 1, 2, 3.
fn arrays(len: u32) -> impl Iterator<Item = Vec<usize>> {
    let digit = move |n: usize, i: u32| n >> (2 * (len - 1 - i)) & 3;
    (0..1 << (2 * len)).map(move |n| (0..len).map(|i| digit(n, i)).collect())
}

/// Finds an element at or below `root` that is less than one of its children.
fn flaw(xs: &[usize], root: usize) -> Option<usize> {
    let children = || (2 * root + 1..2 * root + 3).filter(|&child| child < xs.len());
    if children().any(|child| xs[root] < xs[child]) {
        return Some(root);
    }
    children().find_map(|child| flaw(xs, child))
}

#[track_caller]
fn assert_heap(xs: &[usize], root: usize, done: &str) {
    if let Some(i) = flaw(xs, root) {
        let value = xs[i];
        panic!(
            "{done} produced {xs:?}: the value {value} at index {i} is less than one of its children"
        );
    }
}

#[track_caller]
fn assert_same_elements(xs: &[usize], input: &[usize], done: &str) {
    let (mut xs_sorted, mut expected) = (xs.to_vec(), input.to_vec());
    xs_sorted.sort();
    expected.sort();
    expect!(
        xs_sorted,
        expected,
        "{done} produced {xs:?}; comparing its elements in sorted order"
    );
}

/// Runs `sift_down` on each array of `len` elements that is a heap below index 0 and satisfies
/// `pick`.
fn sift_arrays_of(len: u32, pick: impl Fn(&[usize]) -> bool) {
    for input in arrays(len) {
        if flaw(&input, 1).is_some() || flaw(&input, 2).is_some() || !pick(&input) {
            continue;
        }
        let mut xs = probes(&input);
        let (_, did) = no_panic!(
            counts(|| at_most(1_000, || sift_down(&mut xs, 0))),
            "sift_down({input:?}, 0)"
        );
        let (xs, done) = (plain(&xs), format!("sift_down({input:?}, 0)"));
        assert_same_elements(&xs, &input, &done);
        assert_heap(&xs, 0, &done);
        let (compared, most) = (did.comparisons, 2 * u64::from(len.max(1).ilog2()));
        assert!(
            compared <= most,
            "{done} made {compared} comparisons; the limit is {most}"
        );
    }
}

/// Runs `make_heap` on every array of `len` elements.
fn make_heaps_of(len: u32) {
    for input in arrays(len) {
        let mut xs = probes(&input);
        no_panic!(
            at_most(1_000, || make_heap(&mut xs)),
            "make_heap({input:?})"
        );
        let (xs, done) = (plain(&xs), format!("make_heap({input:?})"));
        assert_same_elements(&xs, &input, &done);
        assert_heap(&xs, 0, &done);
    }
}

/// Inputs of 2,000 elements that are typical best and worst cases for sorting.
fn patterns() -> [(&'static str, Vec<usize>); 5] {
    let n = 2_000;
    let mut rng = Rng::new(1);
    [
        ("sorted", (0..n).collect()),
        ("reversed", (0..n).rev().collect()),
        ("all equal", vec![7; n]),
        ("random", rng.vec(n, |rng| rng.below(n))),
        ("few distinct values", rng.vec(n, |rng| rng.below(4))),
    ]
}
