use super::subsets;
use counted::Counted;
use counted::at_most;
use counted::problem::{expect, large, same_items};
use seeded::cases;
use std::collections::BTreeSet;

fn check(items: &[u8]) {
    let mut expected = BTreeSet::new();
    for mask in 0..1 << items.len() {
        let mut subset: Vec<u8> = (0..items.len())
            .filter(|i| mask >> i & 1 == 1)
            .map(|i| items[i])
            .collect();
        subset.sort();
        expected.insert(subset);
    }
    expect(
        format_args!("subsets({items:?})"),
        Vec::from_iter(expected),
        || sorted(subsets(items)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("subsets([7, 4, 7])"),
        vec![
            vec![],
            vec![4],
            vec![4, 7],
            vec![4, 7, 7],
            vec![7],
            vec![7, 7],
        ],
        || sorted(subsets(&[7, 4, 7])),
    );
}

#[test]
fn includes_the_empty_subset() {
    check(&[]);
    check(&[5]);
}

#[test]
fn lists_subsets_of_distinct_items() {
    check(&[1, 2, 3]);
}

#[test]
fn keeps_repeated_values_within_a_subset() {
    check(&[2, 2]);
    check(&[2, 2, 2]);
}

#[test]
fn handles_unsorted_input() {
    check(&[9, 3]);
    check(&[7, 4, 7]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(60, |rng| {
        check(&rng.vec(rng.size() / 10, |rng| rng.range(1..=3)))
    });
}

#[test]
fn lists_all_subsets_of_16_items() {
    large("16 distinct powers of two", || {
        let items: Vec<usize> = (0..16).map(|i| 1 << i).collect();
        let mut sums: Vec<usize> = subsets(&items).iter().map(|s| s.iter().sum()).collect();
        sums.sort();
        same_items(&sums, &Vec::from_iter(0..1 << 16));
    });
}

#[test]
fn does_not_generate_duplicates() {
    large("20 and then 1,000 equal items", || {
        for n in [20, 1_000] {
            let items = vec![Counted::new(7); n];
            let got = at_most(40 * (n + n * (n + 1) / 2) as u64, || subsets(&items));
            let mut lengths: Vec<usize> = got.iter().map(Vec::len).collect();
            lengths.sort();
            same_items(&lengths, &Vec::from_iter(0..=n));
        }
    });
}

fn sorted(mut all: Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    for subset in &mut all {
        subset.sort();
    }
    all.sort();
    all
}
