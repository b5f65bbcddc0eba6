use super::max_xor;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::{Rng, cases};

fn check(ids: &[u64]) {
    let expected = (0..ids.len())
        .flat_map(|i| (0..i).map(move |j| ids[i] ^ ids[j]))
        .max();
    expect(format_args!("max_xor({ids:?})"), expected, || max_xor(ids));
}

#[test]
fn needs_two_ids() {
    check(&[]);
    check(&[7]);
}

#[test]
fn equal_ids_give_zero() {
    check(&[7, 7]);
    check(&[0, 0]);
}

#[test]
fn best_pair_may_exclude_the_extremes() {
    check(&[12, 9, 2, 6]);
}

#[test]
fn high_bits_outweigh_low_bits() {
    check(&[0, 3, 5]);
    check(&[0, 1, 8]);
}

#[test]
fn uses_all_64_bits() {
    check(&[0, u64::MAX]);
    check(&[1 << 63, 1 << 32, 5]);
}

#[test]
fn random_small_ids_match_all_pairs() {
    cases(200, |rng| {
        check(&rng.vec(rng.size() / 10, |rng| rng.range(0..32)))
    });
}

#[test]
fn random_large_ids_match_all_pairs() {
    cases(100, |rng| {
        check(&rng.vec(rng.size() / 10, |rng| rng.next_u64()))
    });
}

#[test]
fn does_not_try_all_pairs() {
    grows(LINEAR, 256, 25_000, "IDs", |trial| {
        // Every ID has an even number of ones, so the XOR of two IDs can't have 21.
        let mut ids: Vec<u64> = Rng::new(trial.seed).vec(trial.size, |rng| {
            let high = rng.range(0..1_u64 << 20);
            2 * high + u64::from(high.count_ones() % 2)
        });
        ids[trial.size * 4 / 5] = ids[trial.size / 2] ^ 0x1f_fffe;

        let input = "IDs below 2^21, no two of which differ in every bit";
        equal(trial.time(input, || max_xor(&ids)), Some(0x1f_fffe));
    });
}
