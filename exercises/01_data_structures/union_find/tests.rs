use super::{DisjointSet, LinkUp, first_connected};
use counted::{at_most, counts, ends, expect, fail_over_limit, lines_with};
use seeded::Rng;

/// Returns the smallest member of each element's set according to `find`, or `None` if `find`
/// returns an invalid element.
fn groups(sets: &mut DisjointSet, n: usize) -> Vec<Option<usize>> {
    let found: Vec<usize> = (0..n).map(|x| sets.find(x)).collect();
    found
        .iter()
        .map(|root| {
            found
                .iter()
                .position(|other| other == root)
                .filter(|_| *root < n)
        })
        .collect()
}

#[test]
fn each_element_starts_in_its_own_set() {
    ends(|doing| {
        doing.note(|| "4 new elements".into());
        let mut sets = DisjointSet::new(4);
        let expected: Vec<_> = (0..4).map(Some).collect();
        expect!(
            groups(&mut sets, 4),
            expected,
            "the smallest member of each set, for 4 new elements"
        );
        expect!(sets.sets(), 4, "the number of sets, for 4 new elements");
        expect!(sets.size_of(2), 1, "size_of(2), for 4 new elements");
    });
}

#[test]
fn union_merges_two_sets() {
    ends(|doing| {
        doing.note(|| "union(0, 1) of 3 elements".into());
        let mut sets = DisjointSet::new(3);
        assert!(
            sets.union(0, 1),
            "union(0, 1) of 3 elements should return true, because they were in different sets"
        );
        expect!(
            groups(&mut sets, 3),
            [Some(0), Some(0), Some(2)],
            "union(0, 1) of 3 elements\nthe smallest member of each element's set"
        );
        expect!(
            sets.sets(),
            2,
            "union(0, 1) of 3 elements: the number of sets"
        );
    });
}

#[test]
fn union_merges_entire_sets() {
    ends(|doing| {
        doing.note(|| "union(0, 1), union(2, 3), union(1, 3) of 5 elements".into());
        let mut sets = DisjointSet::new(5);
        for (a, b) in [(0, 1), (2, 3), (1, 3)] {
            assert!(
                sets.union(a, b),
                "union({a}, {b}) should return true, because they were in different sets"
            );
        }
        let expected = [Some(0), Some(0), Some(0), Some(0), Some(4)];
        expect!(
            groups(&mut sets, 5),
            expected,
            "union(0, 1), union(2, 3), union(1, 3) of 5 elements\nthe smallest member of each element's set"
        );
        let sizes: Vec<usize> = (0..5).map(|x| sets.size_of(x)).collect();
        expect!(
            sizes,
            [4, 4, 4, 4, 1],
            "size_of(0), .., size_of(4) after union(0, 1), union(2, 3), union(1, 3)"
        );
    });
    ends(|doing| {
        let what = "32,768 elements, merged pairwise into one set";
        doing.note(|| what.into());
        let mut sets = DisjointSet::new(N);
        for (a, b) in equal_trees(|_| 0) {
            sets.union(a, b);
        }
        for x in [0, N - 1, N / 3] {
            expect!(sets.size_of(x), N, "{what}: size_of({x})");
        }
    });
}

#[test]
fn a_union_within_a_set_changes_nothing() {
    ends(|doing| {
        doing.note(|| "union(0, 1), union(1, 2), union(0, 2), union(3, 3) of 4 elements".into());
        let mut sets = DisjointSet::new(4);
        sets.union(0, 1);
        sets.union(1, 2);
        for (a, b) in [(0, 2), (2, 0), (1, 1), (3, 3)] {
            assert!(
                !sets.union(a, b),
                "union(0, 1), union(1, 2), union({a}, {b}): the last call should return false, \
                 because they were already in the same set"
            );
        }
        let what = "4 elements\nunion(0, 1)\nunion(1, 2)\nfour unions within a set";
        expect!(sets.sets(), 2, "{what}\nthe number of sets");
        expect!(sets.size_of(0), 3, "{what}\nsize_of(0)");
        expect!(sets.size_of(3), 1, "{what}\nsize_of(3)");
    });
}

#[test]
fn random_unions_match_the_model() {
    ends(|doing| {
        seeded::cases(300, |rng| {
            let n = 1 + rng.size() / 4;
            let mut sets = DisjointSet::new(n);
            let mut labels: Vec<usize> = (0..n).collect();
            let mut done = Vec::new();
            for _ in 0..rng.size() / 2 {
                let (a, b) = (rng.below(n), rng.below(n));
                done.push((a, b));
                doing.note(|| {
                    format!(
                        "{n} elements, {} unions, ending with union({a}, {b})",
                        done.len()
                    )
                });
                let what = format_args!(
                    "{n} elements\n{}",
                    lines_with(&done, |(a, b)| format!("union({a}, {b})"))
                );
                let two = labels[a] != labels[b];
                expect!(sets.union(a, b), two, "{what}");
                let (kept, gone) = (labels[a].min(labels[b]), labels[a].max(labels[b]));
                labels
                    .iter_mut()
                    .filter(|label| **label == gone)
                    .for_each(|label| *label = kept);
                let expected: Vec<_> = labels.iter().copied().map(Some).collect();
                expect!(
                    groups(&mut sets, n),
                    expected,
                    "{what}\nthe smallest member of each element's set"
                );
                let x = rng.below(n);
                let size = labels.iter().filter(|label| **label == labels[x]).count();
                expect!(sets.size_of(x), size, "{what}\nsize_of({x})");
                let count = (0..n).filter(|&x| labels[x] == x).count();
                expect!(sets.sets(), count, "{what}\nthe number of sets");
            }
        });
    });
}

fn link_up(at: u64, a: usize, b: usize) -> LinkUp {
    LinkUp { at, a, b }
}

#[test]
fn first_connected_returns_time_of_the_last_needed_link() {
    ends(|doing| {
        doing.note(|| "first_connected".into());
        let log = [
            link_up(3, 0, 1),
            link_up(5, 2, 1),
            link_up(6, 0, 2),
            link_up(8, 3, 0),
            link_up(9, 1, 3),
        ];
        expect!(
            first_connected(4, &log),
            Some(8),
            "first_connected of 4 machines in {log:?}"
        );
        expect!(
            first_connected(3, &log[..3]),
            Some(5),
            "first_connected of 3 machines in {:?}",
            &log[..3]
        );
        expect!(
            first_connected(5, &log),
            None,
            "first_connected of 5 machines in {log:?}"
        );
    });
}

#[test]
fn the_log_may_be_in_any_order() {
    ends(|doing| {
        doing.note(|| "first_connected".into());
        let log = [
            link_up(9, 0, 1),
            link_up(2, 1, 2),
            link_up(4, 0, 2),
            link_up(4, 2, 1),
        ];
        expect!(
            first_connected(3, &log),
            Some(4),
            "first_connected of 3 machines in {log:?}"
        );
    });
    ends(|doing| {
        const END: u64 = 1_700_000_000_000;
        for (n, links, expected) in [
            (2, [(9, 0, 1), (2, 0, 1), (5, 1, 0)], Some(2)),
            (4, [(4, 0, 1), (4, 2, 3), (4, 1, 2)], Some(4)),
            (4, [(1, 0, 1), (2, 2, 3), (3, 1, 2)], Some(3)),
            (4, [(1, 0, 1), (2, 2, 3), (3, 1, 0)], None),
            (2, [(7, 0, 0), (8, 1, 1), (9, 0, 0)], None),
            (3, [(1, 2, 2), (2, 0, 1), (3, 1, 2)], Some(3)),
            (3, [(0, 0, 1), (0, 0, 2), (3, 1, 2)], Some(0)),
            (
                3,
                [(END, 0, 1), (END - 1, 0, 2), (END - 2, 1, 2)],
                Some(END - 1),
            ),
        ] {
            let log = links.map(|(at, a, b)| link_up(at, a, b));
            let what = format!("first_connected of {n} machines in {log:?}");
            doing.note(|| what.clone());
            expect!(first_connected(n, &log), expected, "{what}");
        }
    });
}

const N: usize = 1 << 15;

#[derive(Clone, Copy)]
enum Call {
    Union(usize, usize),
    Find(usize),
}

/// Counts the parent accesses made by about 100,000 calls.
fn count_looks(name: &str, calls: impl IntoIterator<Item = Call>) {
    const LIMIT: u64 = 10;
    let calls: Vec<Call> = calls.into_iter().collect();
    let budget = calls.len() as u64 * LIMIT;
    let what = format!("{} calls with {N} elements, {name}", calls.len());
    let mut sets = DisjointSet::new(N);
    let mut looks = 0;
    for some in calls.chunks(64) {
        let work = || {
            for &call in some {
                match call {
                    Call::Union(a, b) => _ = sets.union(a, b),
                    Call::Find(x) => _ = sets.find(x),
                }
            }
        };
        looks += counts(|| at_most(10_000_000, work)).1.reads;
        if looks > budget {
            fail_over_limit(format_args!(
                "{what}: exceeded the limit of {budget} parent accesses ({LIMIT} per call)"
            ));
        }
    }
    assert!(
        looks >= calls.len() as u64,
        "{what}: only {looks} parent accesses were counted; `parent` should be a `CountedVec`"
    );
}

/// Returns the unions followed by `find` calls on random elements.
fn then_find(rng: &mut Rng, unions: Vec<(usize, usize)>) -> Vec<Call> {
    let finds = rng.vec(100_000 - unions.len(), |rng| Call::Find(rng.below(N)));
    unions
        .into_iter()
        .map(|(a, b)| Call::Union(a, b))
        .chain(finds)
        .collect()
}

/// Repeatedly merges trees of equal size, using one element from each.
fn equal_trees(mut element: impl FnMut(usize) -> usize) -> Vec<(usize, usize)> {
    let mut unions = Vec::new();
    for half in (0..N.ilog2()).map(|bits| 1 << bits) {
        for start in (0..N).step_by(2 * half) {
            unions.push((start + element(half), start + half + element(half)));
        }
    }
    unions
}

#[test]
fn a_chain_of_unions_does_not_make_a_chain_of_parents() {
    let mut rng = Rng::new(1);
    let calls = then_find(&mut rng, (1..N).map(|i| (i - 1, i)).collect());
    count_looks(
        "union of each element with the next, then random finds",
        calls,
    );
    let calls = then_find(&mut rng, (1..N).map(|i| (i, i - 1)).collect());
    count_looks(
        "union of each element with the previous one, then random finds",
        calls,
    );
}

#[test]
fn find_compresses_the_path() {
    let mut rng = Rng::new(2);
    let calls = then_find(&mut rng, equal_trees(|half| half - 1));
    count_looks(
        "unions of equal-sized sets by their last elements, then random finds",
        calls,
    );
    let unions = equal_trees(|half| rng.below(half));
    let calls = then_find(&mut rng, unions);
    count_looks(
        "unions of equal-sized sets by random elements, then random finds",
        calls,
    );
}

/// Merges equal-sized sets by their first elements, then repeats the same call many times.
fn then_again(name: &str, call: Call) {
    let unions = equal_trees(|_| 0).into_iter();
    let unions = unions.map(|(a, b)| Call::Union(a, b));
    let calls = unions.chain(std::iter::repeat(call)).take(100_000);
    let name = format!(
        "unions of equal-sized sets by their first elements, then repeated calls to {name}"
    );
    count_looks(&name, calls);
}

#[test]
fn repeated_find_uses_the_compressed_path() {
    // When two equal-sized trees merge, either root may become the parent, so either end may be the
    // deepest element.
    then_again("find(0)", Call::Find(0));
    then_again("find(n - 1)", Call::Find(N - 1));
}

#[test]
fn repeated_union_uses_the_compressed_path() {
    then_again("union(0, n - 1)", Call::Union(0, N - 1));
}

#[test]
fn repeated_union_with_swapped_arguments_uses_the_compressed_path() {
    then_again("union(n - 1, 0)", Call::Union(N - 1, 0));
}

#[test]
fn a_single_element_does_not_become_the_root_of_a_large_set() {
    let mut rng = Rng::new(3);
    let mut grow = |union: fn(usize) -> Call| {
        let step = |i| {
            [
                union(i),
                Call::Find(rng.below(i + 1)),
                Call::Find(rng.below(i + 1)),
            ]
        };
        (1..N).flat_map(step).collect::<Vec<Call>>()
    };
    count_looks(
        "union(0, i), each followed by two finds, for i = 1, 2, ..",
        grow(|i| Call::Union(0, i)),
    );
    count_looks(
        "union(i, 0), each followed by two finds, for i = 1, 2, ..",
        grow(|i| Call::Union(i, 0)),
    );
}
