use super::{Bloom, positions};
use counted::{expect, no_panic};

#[test]
fn a_new_filter_contains_nothing() {
    check(10, &[], &[0, 14, 27, 99]);
}

#[test]
fn an_inserted_key_is_found() {
    check(10, &[14, 27], &[14, 27]);
}

#[test]
fn one_set_bit_is_not_enough() {
    check(10, &[14], &[50, 24]);
}

#[test]
fn a_bit_that_is_set_twice_stays_set() {
    check(10, &[14, 31], &[14, 31]);
    check(10, &[14, 14], &[14]);
    check(10, &[7], &[7]);
}

#[test]
fn bits_of_other_keys_cause_a_false_positive() {
    check(10, &[14, 27, 31], &[41]);
}

#[test]
fn the_last_bit_works_in_filters_of_every_size() {
    for bits in 1..=1000 {
        let last = bits as u64 - 1;
        check(bits, &[last], &[last, 0, last / 2]);
    }
    check(
        100_003,
        &[70_000, u64::MAX],
        &[70_000, 7, 65_543, 4464, u64::MAX],
    );
    check(100_003, &[7, 23], &[65_543, 7]);
}

#[test]
fn random_filters_match_their_expected_bits() {
    seeded::cases(20, |rng| {
        let bits = 1 + rng.below(1000);
        let count = 1 + rng.below(bits.min(200));
        let keys = rng.vec(count + 2000, |rng| rng.next_u64() >> rng.below(60));
        check(bits, &keys[..count], &keys);
    });
}

#[track_caller]
fn check(bits: usize, inserted: &[u64], asked: &[u64]) {
    let mut filter = Bloom::new(bits);
    let mut set = vec![false; bits];
    for &key in inserted {
        no_panic!(filter.insert(key), "insert({key}) with {bits} bits");
        for at in positions(key, bits) {
            set[at] = true;
        }
    }
    let keys = if inserted.len() <= 5 {
        format!("the keys {inserted:?}")
    } else {
        format!("{} keys", inserted.len())
    };
    let state = |at: usize| if set[at] { "1" } else { "0" };
    for &key in asked {
        let [a, b] = positions(key, bits);
        let expected = set[a] && set[b];
        expect!(
            filter.may_contain(key),
            expected,
            "may_contain({key}) with {bits} bits and {keys} (bit {a} should be {}, and bit {b} should be {})",
            state(a),
            state(b)
        );
    }
}
