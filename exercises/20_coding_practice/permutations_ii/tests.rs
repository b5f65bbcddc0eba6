use super::permutations;
use counted::Counted;
use counted::at_most;
use counted::problem::{expect, large, same_items};
use seeded::cases;
use std::collections::BTreeSet;

/// Inserts each item at every position of every shorter permutation.
fn brute_force(items: &[u8]) -> Vec<Vec<u8>> {
    let mut all = BTreeSet::from([vec![]]);
    for &item in items {
        all = all
            .iter()
            .flat_map(|p: &Vec<u8>| {
                (0..=p.len()).map(move |i| [&p[..i], &[item], &p[i..]].concat())
            })
            .collect();
    }
    Vec::from_iter(all)
}

fn check(items: &[u8]) {
    expect(
        format_args!("permutations({items:?})"),
        brute_force(items),
        || sorted(permutations(items)),
    );
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("permutations([8, 3, 8])"),
        vec![vec![3, 8, 8], vec![8, 3, 8], vec![8, 8, 3]],
        || sorted(permutations(&[8, 3, 8])),
    );
}

#[test]
fn handles_zero_and_one_item() {
    check(&[]);
    check(&[4]);
}

#[test]
fn permutes_distinct_items() {
    check(&[1, 2, 3]);
    check(&[6, 2]);
}

#[test]
fn equal_items_have_one_permutation() {
    check(&[5, 5, 5]);
}

#[test]
fn handles_separated_duplicates() {
    check(&[8, 3, 8]);
    check(&[2, 1, 2, 1]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(60, |rng| {
        check(&rng.vec(rng.size() / 14, |rng| rng.range(1..=3)))
    });
}

#[test]
fn does_not_generate_duplicates() {
    large("14 items, 12 of which are equal", || {
        let mut items = [5; 14];
        (items[3], items[9]) = (9, 1);
        let got = at_most(100 * 14 * 182, || permutations(&items.map(Counted::new)));
        let got: Vec<Vec<u8>> = got
            .iter()
            .map(|p| p.iter().map(|x| *x.inner()).collect())
            .collect();
        same_items(&sorted(got), &brute_force(&items));
    });
}

fn sorted(mut all: Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    all.sort();
    all
}
