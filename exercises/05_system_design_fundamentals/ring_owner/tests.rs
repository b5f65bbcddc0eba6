use super::owner;
use counted::{Probe, at_most, counts, expect};

const RING: [(u32, char); 3] = [(20, 'A'), (50, 'B'), (80, 'C')];

#[track_caller]
fn check(places: &[(u32, char)], hash: u32, expected: Option<char>) {
    let counting: Vec<_> = places
        .iter()
        .map(|&(place, name)| (Probe::new(place), name))
        .collect();
    expect!(
        at_most(1_000, || owner(&counting, Probe::new(hash))),
        expected,
        "owner({places:?}, {hash})"
    );
}

#[test]
fn key_belongs_to_the_next_node() {
    for (hashes, name) in [(0..20, 'A'), (21..50, 'B'), (51..80, 'C')] {
        for hash in hashes {
            check(&RING, hash, Some(name));
        }
    }
}

#[test]
fn key_exactly_at_a_node_position_belongs_to_that_node() {
    for (place, name) in RING {
        check(&RING, place, Some(name));
    }
}

#[test]
fn wraps_around_after_the_last_node() {
    for hash in 81..100 {
        for len in [3, 2, 1] {
            check(&RING[..len], hash, Some('A'));
        }
    }
}

#[test]
fn an_empty_ring_has_no_owner() {
    check(&[], 7, None);
}

#[test]
fn random_rings_match_a_linear_scan() {
    seeded::cases(300, |rng| {
        let mut places = rng.vec(1 + rng.size() / 10, |rng| {
            (rng.range(0..100), char::from(rng.range(b'A'..=b'Z')))
        });
        places.sort();
        places.dedup_by_key(|place| place.0);
        for hash in 0..100 {
            let next = places
                .iter()
                .min_by_key(|place| (place.0 + 100 - hash) % 100);
            check(&places, hash, next.map(|place| place.1));
        }
    });
}

#[test]
fn a_large_ring_needs_few_comparisons() {
    let name = |i: u32| char::from(b'A' + (i % 4_096 % 26) as u8);
    let places: Vec<_> = (0..4_096).map(|i| (Probe::new(i * 2), name(i))).collect();
    for hash in [0, 1, 2_001, 4_096, 6_001, 8_190, 8_191] {
        let (got, did) = counts(|| at_most(100_000, || owner(&places, Probe::new(hash))));
        let expected = Some(name(hash.div_ceil(2)));
        expect!(got, expected, "positions 0, 2, 4 .. 8190, hash {hash}");
        assert!(
            did.comparisons <= 30,
            "4096 positions, hash {hash}: expected at most 30 comparisons, got {}",
            did.comparisons
        );
    }
}
