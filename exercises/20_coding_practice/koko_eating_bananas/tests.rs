use super::min_speed;
use counted::problem::{equal, large};
use seeded::cases;

const TRILLION: u64 = 1_000_000_000_000;

fn check(piles: &[u64], hours: u64, expected: Option<u64>) {
    let piles = piles.to_vec();
    large(&format!("min_speed({piles:?}, {hours})"), move || {
        equal(min_speed(&piles, hours), expected)
    });
}

#[test]
fn rounds_each_pile_up() {
    check(&[10, 4, 7], 6, Some(4));
    check(&[7], 2, Some(4));
}

#[test]
fn one_hour_per_pile_needs_the_largest_size() {
    check(&[1, 30, 2], 3, Some(30));
}

#[test]
fn too_few_hours_returns_none() {
    check(&[10, 4, 7], 2, None);
    check(&[1], 0, None);
}

#[test]
fn empty_piles_take_no_time() {
    check(&[], 0, Some(1));
    check(&[0, 0], 0, Some(1));
    check(&[0, 6, 0], 1, Some(6));
}

#[test]
fn random_inputs_match_brute_force() {
    cases(150, |rng| {
        let (len, hours) = (rng.below(6), rng.range(0..25));
        let piles: Vec<u64> = rng.vec(len, |rng| rng.range(0..20));
        check(
            &piles,
            hours,
            (1..20)
                .find(|&speed| piles.iter().map(|pile| pile.div_ceil(speed)).sum::<u64>() <= hours),
        );
    });
}

#[test]
fn handles_large_values() {
    check(&[TRILLION], 1, Some(TRILLION));
    check(&[TRILLION], 2, Some(TRILLION / 2));
    check(&[TRILLION; 2], TRILLION, Some(2));
}

#[test]
fn handles_very_uneven_piles() {
    check(&[1, TRILLION, 1], 4, Some(TRILLION / 2));
    check(&[TRILLION - 1, 1], 3, Some(TRILLION / 2));
}

#[test]
fn handles_many_large_piles() {
    large("10,000 piles of 10^12 bananas in 30,000 hours", || {
        equal(
            min_speed(&vec![TRILLION; 10_000], 30_000),
            Some(333_333_333_334),
        )
    });
}
