use super::{partition, quicksort};
use counted::{Budget, Probe, allocations, at_most, big_stack, counts, expect, no_panic};
use seeded::Rng;
use std::backtrace::Backtrace;
use std::cell::RefCell;
use std::cmp::Ordering;
use std::rc::Rc;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn partition_separates_distinct_elements() {
    partition_all(|xs, _| (1..xs.len()).all(|i| !xs[..i].contains(&xs[i])));
}

#[test]
fn partition_groups_elements_equal_to_pivot() {
    partition_all(|_, _| true);
}

#[test]
fn partition_compares_each_element_at_most_twice() {
    for (name, input) in patterns() {
        for pivot in [0, 1_000, 1_999] {
            let mut xs = probes(&input);
            let (_, did) = counts(|| at_most(1_000_000, || partition(&mut xs, pivot)));
            let compared = did.comparisons;
            assert!(
                compared <= 4_000,
                "partition of 2000 elements ({name}) made {compared} comparisons; the limit is 4000"
            );
        }
    }
    for input in (1..=4).flat_map(arrays) {
        for pivot in 0..input.len() {
            let mut xs = probes(&input);
            let (_, did) = counts(|| at_most(1_000, || partition(&mut xs, pivot)));
            let (compared, most) = (did.comparisons, 2 * input.len() as u64);
            assert!(
                compared <= most,
                "partition({input:?}, {pivot}) made {compared} comparisons; the limit is {most}"
            );
        }
    }
}

#[test]
fn sorts_every_small_array() {
    for input in (0..=6).flat_map(arrays) {
        let mut xs = probes(&input);
        no_panic!(
            at_most(1_000, || quicksort(&mut xs)),
            "quicksort({input:?})"
        );
        let mut expected = input.clone();
        expected.sort();
        expect!(plain(&xs), expected, "quicksort({input:?})");
    }
}

#[test]
fn random_input_takes_n_log_n_comparisons() {
    sort_pattern("random");
}

#[test]
fn sorted_input_takes_n_log_n_comparisons() {
    sort_pattern("sorted");
    sort_pattern("reversed");
    let mut xs = probes(&Vec::from_iter((0..60).rev()));
    let compared = counts(|| at_most(100_000, || quicksort(&mut xs)))
        .1
        .comparisons;
    assert!(
        compared <= 1_440,
        "60 elements in reverse order took {compared} comparisons; the limit is 1440"
    );
}

#[test]
fn equal_elements_take_n_log_n_comparisons() {
    sort_pattern("all equal");
    sort_pattern("few distinct values");
}

#[test]
fn nothing_is_allocated() {
    let mut xs = probes(&patterns()[2].1);
    let (_, heap) = allocations(|| at_most(4_500_000, || quicksort(&mut xs)));
    expect!(heap.calls, 0, "allocations by quicksort of 2000 elements");
    for mirrored in [false, true] {
        let mut xs = Adversary::elements(300, mirrored);
        let (_, heap) = allocations(|| quicksort(&mut xs));
        expect!(
            heap.calls,
            0,
            "allocations by quicksort when each pivot is bad"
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
            "quicksort calls a standard library sort: implement the algorithm yourself"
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
    quicksort(&mut [3, 1, 2].map(Witness));
}

/// McIlroy's adversary, which assigns values as late as possible. An undecided element compares
/// greater than all decided ones. When two undecided elements are compared, the likely pivot gets
/// the next value, which makes it the smallest remaining element. With `mirrored`, it becomes the
/// greatest.
struct Adversary {
    mirrored: bool,
    budget: Budget,
    values: Vec<Option<usize>>,
    decided: usize,
    likely_pivot: usize,
    /// The lowest stack address at which two elements were compared.
    deepest: usize,
}

impl Adversary {
    fn elements(n: usize, mirrored: bool) -> Vec<Undecided> {
        let most = 2 * (n * n) as u64;
        let adversary = Rc::new(RefCell::new(Adversary {
            mirrored,
            budget: Budget::new(most, "comparisons, which is more than comparing every pair"),
            values: vec![None; n],
            decided: 0,
            likely_pivot: 0,
            deepest: usize::MAX,
        }));
        let element = |id| Undecided {
            id,
            adversary: adversary.clone(),
        };
        (0..n).map(element).collect()
    }

    fn compare(&mut self, a: usize, b: usize) -> Ordering {
        self.budget.spend();
        self.deepest = self.deepest.min(std::ptr::from_ref(&a).addr());
        if self.values[a].is_none() && self.values[b].is_none() {
            let decide = if a == self.likely_pivot { a } else { b };
            self.values[decide] = Some(self.decided);
            self.decided += 1;
        }
        if self.values[a].is_none() {
            self.likely_pivot = a;
        } else if self.values[b].is_none() {
            self.likely_pivot = b;
        }
        let value = |x: usize| self.values[x].unwrap_or(usize::MAX);
        let order = value(a).cmp(&value(b));
        if self.mirrored {
            order.reverse()
        } else {
            order
        }
    }
}

struct Undecided {
    id: usize,
    adversary: Rc<RefCell<Adversary>>,
}

impl std::fmt::Debug for Undecided {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "#{}", self.id)
    }
}

impl PartialEq for Undecided {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Undecided {}

impl PartialOrd for Undecided {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Undecided {
    fn cmp(&self, other: &Self) -> Ordering {
        if self.id == other.id {
            return Ordering::Equal;
        }
        self.adversary.borrow_mut().compare(self.id, other.id)
    }
}

/// Sorts 1,000 adversarial elements and measures the peak stack usage during comparisons. That is
/// about 1 KiB without nested calls, and 32 KiB or more if each bad pivot adds a stack frame.
fn assert_shallow(mirrored: bool, pivot: &str) {
    let bytes = big_stack(|| {
        let mut xs = Adversary::elements(1_000, mirrored);
        let top = std::ptr::from_ref(&xs).addr();
        quicksort(&mut xs);
        assert!(xs.is_sorted(), "1000 elements did not end up sorted");
        top - xs[0].adversary.borrow().deepest
    });
    assert!(
        bytes <= 8 * 1024,
        "with the {pivot} remaining element as every pivot, sorting 1000 elements used {bytes} \
         bytes of stack; the limit is 8192"
    );
}

#[test]
fn stack_stays_small_when_every_pivot_is_the_minimum() {
    assert_shallow(false, "smallest");
}

#[test]
fn stack_stays_small_when_every_pivot_is_the_maximum() {
    assert_shallow(true, "greatest");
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

/// Partitions every array of 1 to 6 elements around every pivot that satisfies `pick`.
fn partition_all(pick: impl Fn(&[usize], usize) -> bool) {
    for input in (1..=6).flat_map(arrays) {
        for pivot in (0..input.len()).filter(|&pivot| pick(&input, pivot)) {
            let mut xs = probes(&input);
            let equal = no_panic!(
                at_most(1_000, || partition(&mut xs, pivot)),
                "partition({input:?}, {pivot})"
            );
            let (xs, value) = (plain(&xs), input[pivot]);
            let done = format!("partition({input:?}, {pivot}) produced {xs:?}");
            let count = |less: &dyn Fn(&usize) -> bool| input.iter().filter(|x| less(x)).count();
            let expected = count(&|x| *x < value)..count(&|x| *x <= value);
            expect!(
                &equal,
                &expected,
                "{done}; the range of the elements equal to {value}"
            );
            let in_order = |(i, x): (usize, &usize)| {
                (i < equal.start) == (*x < value) && (i >= equal.end) == (*x > value)
            };
            assert!(
                xs.iter().enumerate().all(in_order),
                "{done}, which is not partitioned into less than, equal to and greater than {value}"
            );
            let (mut before, mut after) = (input.clone(), xs.clone());
            before.sort();
            after.sort();
            expect!(
                after,
                before,
                "{done}; comparing its elements in sorted order"
            );
        }
    }
}

/// Inputs of 2,000 elements in patterns that are common in real data.
fn patterns() -> [(&'static str, Vec<usize>); 5] {
    let n = 2_000;
    let mut rng = Rng::new(1);
    [
        ("sorted", (0..n).collect()),
        ("reversed", (0..n).rev().collect()),
        ("random", rng.vec(n, |rng| rng.below(n))),
        ("all equal", vec![7; n]),
        ("few distinct values", rng.vec(n, |rng| rng.below(4))),
    ]
}

fn sort_pattern(wanted: &str) {
    let (name, input) = patterns().into_iter().find(|p| p.0 == wanted).unwrap();
    let mut xs = probes(&input);
    let most = 4 * 2_000 * 11;
    let (_, did) = no_panic!(
        counts(|| at_most(4_500_000, || quicksort(&mut xs))),
        "quicksort of 2000 elements (input: {name})"
    );
    assert!(
        plain(&xs).is_sorted(),
        "2000 elements (input: {name}) did not end up sorted"
    );
    let compared = did.comparisons;
    assert!(
        compared <= most,
        "2000 elements (input: {name}) took {compared} comparisons; the limit is {most}"
    );
}
