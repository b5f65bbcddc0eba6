use super::has_nearby_duplicate;
use counted::{Probe, at_most, counts, expect, no_panic};

#[track_caller]
fn check(xs: &[u8], k: usize) {
    let mut pairs = (0..xs.len()).flat_map(|j| (0..j).map(move |i| (i, j)));
    let pair = pairs.find(|&(i, j)| xs[i] == xs[j] && j - i <= k);
    expect!(
        has_nearby_duplicate(xs, k),
        pair.is_some(),
        "has_nearby_duplicate({xs:?}, {k}): the indexes of a nearby pair are {pair:?}"
    );
}

#[test]
fn finds_nearby_pair() {
    expect!(
        has_nearby_duplicate(&[7, 4, 9, 7], 3),
        true,
        "has_nearby_duplicate([7, 4, 9, 7], 3)"
    );
    check(&[1, 1], 1);
    check(&[1, 2, 1, 3], 2);
    check(&[5, 6, 7, 6], 5);
    check(&[1, 2, 2, 3], 1);
}

#[test]
fn returns_false_without_nearby_pair() {
    check(&[], 3);
    check(&[1], 3);
    check(&[1, 2, 3], 2);
    check(&[1, 2, 3, 4, 5, 6, 1], 2);
}

#[test]
fn exactly_k_apart_is_near_enough() {
    check(&[7, 4, 9, 7], 3);
    check(&[7, 4, 9, 7], 2);
    check(&[7, 4, 9, 7], 4);
    check(&[1, 2, 1], 1);
}

#[test]
fn element_is_not_its_own_duplicate() {
    check(&[1], 0);
    check(&[1, 1], 0);
    check(&[1, 2], 0);
}

#[test]
fn nearby_pair_may_be_the_last_one() {
    check(&[1, 2, 3, 1, 1], 1);
    check(&[1, 0, 2, 1, 3, 1], 2);
}

#[test]
fn k_may_be_larger_than_the_slice() {
    check(&[1, 2, 3, 1], 100);
    check(&[1, 2, 3, 1], 100_000);
    check(&[1, 2, 3], 100_000);
    check(&[1, 2, 2], 100_000);
    check(&[1, 2, 3, 1], 1 << 16);
}

#[test]
fn random_slices_match_brute_force() {
    seeded::cases(3_000, |rng| {
        let len = rng.below(11);
        let letters = *rng.pick(&[4, 8, 20]);
        let xs = rng.vec(len, |rng| rng.range(0..letters));
        let k = rng.below(len + 2);
        check(&xs, if rng.chance(0.1) { 100_000 - k } else { k });
    });
}

#[test]
fn the_work_does_not_grow_with_k() {
    let xs: Vec<Probe<u32>> = (0..10_000).map(Probe::new).collect();
    for k in [1, 30, 5_000, 10_000] {
        let (answer, did) = no_panic!(
            counts(|| at_most(1_000_000, || has_nearby_duplicate(&xs, k))),
            "10,000 distinct elements, k = {k}"
        );
        assert!(
            !answer,
            "10,000 different items, k = {k}: there is no duplicate"
        );
        let steps = did.comparisons + did.hashes;
        assert!(
            steps <= 160_000,
            "10,000 distinct elements, k = {k}: {} comparisons and {} hashes, but the combined \
             limit is 160,000",
            did.comparisons,
            did.hashes
        );
    }
}

#[test]
fn pair_may_be_far_apart() {
    let xs: Vec<Probe<u32>> = (0..66_000).chain([1]).map(Probe::new).collect();
    for (k, expected) in [(65_998, false), (65_999, true)] {
        expect!(
            at_most(16 * 66_001, || has_nearby_duplicate(&xs, k)),
            expected,
            "0 to 65,999, then 1 again, k = {k}"
        );
    }
    let xs: Vec<u32> = (0..66_000).chain([65_999]).collect();
    assert!(
        has_nearby_duplicate(&xs, 1),
        "0 to 65,999, then 65,999 again, k = 1: expected true, got false"
    );
}

/// A number whose hash collides with that of every other number.
#[derive(Debug, PartialEq, Eq)]
struct Clash(u8);

impl std::hash::Hash for Clash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_u8(0);
    }
}

#[test]
fn handles_hash_collisions() {
    for (xs, expected) in [([1, 2, 3], false), ([1, 2, 1], true)] {
        expect!(
            has_nearby_duplicate(&xs.map(Clash), 2),
            expected,
            "{xs:?}, k = 2, where all hashes are equal"
        );
    }
}
