use super::ProbeMap;
use counted::{Counted, Probe, at_most, counts, expect};
use seeded::cases;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hasher};

/// SipHash with fixed keys, so hashes are the same in every run.
type Sip = BuildHasherDefault<DefaultHasher>;

/// The identity hash: each key is its own hash.
type Itself = BuildHasherDefault<ItselfHasher>;

/// The same hash for every key. In a table of 8, 16, 32, .. slots, it maps to the second-to-last
/// slot.
type AllEqual = BuildHasherDefault<AllEqualHasher>;

type Map<S> = ProbeMap<Probe<u32>, u32, S>;

#[test]
fn an_inserted_key_is_found() {
    let map = new::<Itself>();
    assert!(map.is_empty(), "is_empty of a new map");
    expect!(get(&map, 3), None, "get(3) of an empty map");
    assert_holds::<Itself>("each key is its own hash", &[3, 6, 1], &[2, 4, 7]);
}

#[test]
fn handles_keys_with_the_same_home_slot() {
    assert_holds::<Itself>("each key is its own hash", &[3, 11, 4], &[19, 5, 2, 12]);
}

#[test]
fn collision_probes_the_next_slot() {
    let mut map = new::<Itself>();
    (0..110).for_each(|key| expect!(insert(&mut map, key), None, "inserting the new key {key}"));
    let capacity = map.capacity() as u32;
    // Keys 0 to 99 fill their home slots. Ten more keys with home slot 0 then fill slots 100 to
    // 109.
    let mut map = new::<Itself>();
    let keys = || (0..100).chain((1..=10).map(|n| n * capacity));
    keys().for_each(|key| expect!(insert(&mut map, key), None, "inserting the new key {key}"));
    let search = || {
        keys().for_each(|key| expect!(get(&map, key), Some(key * 10), "get({key}) among 110 keys"))
    };
    let (reads, least) = (counts(search).1.reads, 100 + (101..=110).sum::<u64>());
    assert!(
        reads >= least,
        "{capacity} slots, with 100 keys in slots 0 to 99 and ten more with home slot 0, which \
         should be in slots 100 to 109. Looking them all up read {reads} slots, but linear \
         probing needs at least {least}. Does your probe advance exactly one slot at a time?"
    );
}

#[test]
fn handles_keys_with_the_same_hash() {
    assert_holds::<AllEqual>("all hashes equal", &[1, 2], &[3]);
}

#[test]
fn probing_wraps_around_after_last_slot() {
    assert_holds::<Itself>("each key is its own hash", &[7, 15, 23, 0], &[31, 1, 8]);
}

#[test]
fn insert_returns_previous_value() {
    let mut map = new::<Itself>();
    for key in [3, 11] {
        at_most(1_000, || map.insert(Probe::new(key), 1));
        expect!(
            at_most(1_000, || map.insert(Probe::new(key), 2)),
            Some(1),
            "the second insert({key}, ..)"
        );
        expect!(
            get(&map, key),
            Some(2),
            "get({key}) after inserting it with the values 1 and 2"
        );
    }
    assert!(!map.is_empty(), "is_empty after two inserts");
    expect!(map.len(), 2, "len after inserting 3 and 11 twice each");
}

#[test]
fn growth_keeps_all_entries() {
    let keys: Vec<u32> = (0..40).map(|i| i * 5 % 64).collect();
    let absent = [64, 65, 1_000];
    assert_holds::<Itself>("each key is its own hash", &keys, &absent);
    assert_holds::<Sip>("SipHash", &keys, &absent);
    assert_holds::<AllEqual>("all hashes equal", &keys, &absent);
    let mut map = new::<AllEqual>();
    at_most(5_000_000, || {
        (0..400).for_each(|key| _ = map.insert(Probe::new(key), key))
    });
    for key in 0..400 {
        expect!(
            get(&map, key),
            Some(key),
            "get({key}) among 400 keys, all hashes equal"
        );
    }
}

#[test]
fn lookup_of_missing_key_terminates() {
    let mut map = new::<Itself>();
    for key in 0..40 {
        insert(&mut map, key);
        assert!(
            map.len() < map.capacity(),
            "after inserting 0 to {key} no slot is empty"
        );
        for missing in 1_000..1_064 {
            expect!(
                get(&map, missing),
                None,
                "get({missing}) after inserting 0 to {key}"
            );
        }
    }
}

#[test]
fn misses_probe_few_slots_at_any_length() {
    let mut map = new::<Sip>();
    for key in 0..1_600 {
        insert(&mut map, key);
        if key % 50 == 0 || key % 64 == 63 {
            let misses = 100;
            let missing = (1_000_000..).take(misses);
            let search = || {
                missing.for_each(|key| expect!(get(&map, key), None, "get({key}), a missing key"))
            };
            let reads = counts(search).1.reads;
            assert!(
                reads <= 16 * misses as u64,
                "{misses} lookups of missing keys among {} entries read {reads} slots in a \
                 table of {}; the limit is {}",
                map.len(),
                map.capacity(),
                16 * misses
            );
        }
    }
}

#[test]
fn capacity_is_proportional_to_length() {
    let mut map = new::<Sip>();
    for key in 0..1_600 {
        insert(&mut map, key);
        let (capacity, most) = (map.capacity(), 6 * map.len() + 16);
        assert!(
            capacity <= most,
            "{} entries in {capacity} slots; the limit is {most} slots",
            map.len()
        );
    }
    let mut map = new::<AllEqual>();
    for key in [0; 100].into_iter().chain(0..100) {
        insert(&mut map, key);
        let (len, capacity) = (map.len(), map.capacity());
        assert!(
            capacity <= 6 * len + 16,
            "inserted key 0 repeatedly, then other keys with the same hash: {len} entries in \
             {capacity} slots; the limit is {} slots",
            6 * len + 16
        );
    }
}

#[test]
fn growth_is_geometric() {
    let mut map = new::<Sip>();
    let (mut moves, mut reads) = (0, 0);
    for n in 1..=20_000 {
        let did = counts(|| insert(&mut map, n)).1;
        moves += did.moves;
        reads += did.reads;
        assert!(
            reads <= 300 * u64::from(n),
            "{n} inserts read {reads} slots; probe sequences must stay short as the table grows"
        );
        let most = 6 * u64::from(n);
        assert!(
            moves <= most,
            "{n} inserts put {moves} entries into slots; the limit is {most}"
        );
    }
}

#[test]
fn no_other_key_is_hashed() {
    let mut map = new::<Sip>();
    for key in (0..200).chain(0..200) {
        let hashes = counts(|| get(&map, key + 200)).1.hashes;
        assert!(hashes <= 2, "get of a missing key hashed {hashes} keys");
        let hashes = counts(|| insert(&mut map, key)).1.hashes;
        assert!(
            hashes <= 2,
            "insert({key}, ..) hashed {hashes} keys, len {}",
            map.len()
        );
        let hashes = counts(|| get(&map, key)).1.hashes;
        assert!(
            hashes <= 2,
            "get({key}) hashed {hashes} keys, len {}",
            map.len()
        );
    }
}

#[test]
fn each_value_is_dropped_exactly_once() {
    let did = counts(|| {
        let mut map = ProbeMap::with_hasher(Sip::default());
        for key in (0..50_u32).chain(0..20) {
            drop(at_most(10_000, || map.insert(key, Counted::new(key))));
        }
    })
    .1;
    expect!((did.created, did.drops), (70, 70), "values (made, dropped)");
}

fn compare_with_the_model<S: BuildHasher + Default>(hash: &str) {
    cases(50, |rng| {
        let (mut map, mut model) = (new::<S>(), BTreeMap::new());
        for step in 0..rng.size() as u32 {
            let key = rng.range(0..80);
            let expected = model.insert(key, step);
            expect!(
                at_most(200_000, || map.insert(Probe::new(key), step)),
                expected,
                "insert({key}, {step}) with {model:?}, {hash}"
            );
            expect!(map.len(), model.len(), "len with {model:?}, {hash}");
            let key = rng.range(0..100);
            let expected = model.get(&key).copied();
            expect!(
                get(&map, key),
                expected,
                "get({key}) with {model:?}, {hash}"
            );
        }
    });
}

#[test]
fn behaves_like_a_map_under_random_operations() {
    compare_with_the_model::<Itself>("each key is its own hash");
    compare_with_the_model::<Sip>("SipHash");
    compare_with_the_model::<AllEqual>("all hashes equal");
}

#[derive(Default)]
struct ItselfHasher(u64);

impl Hasher for ItselfHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes
            .iter()
            .rev()
            .for_each(|&byte| self.0 = self.0 << 8 | u64::from(byte));
    }
}

#[derive(Default)]
struct AllEqualHasher;

impl Hasher for AllEqualHasher {
    fn finish(&self) -> u64 {
        u64::MAX - 1
    }

    fn write(&mut self, _: &[u8]) {}
}

fn new<S: BuildHasher + Default>() -> Map<S> {
    ProbeMap::with_hasher(S::default())
}

/// Inserts `key` with the value `key * 10`, stopping the probe if it loops forever.
fn insert<S: BuildHasher>(map: &mut Map<S>, key: u32) -> Option<u32> {
    at_most(200_000, || map.insert(Probe::new(key), key * 10))
}

fn get<S: BuildHasher>(map: &Map<S>, key: u32) -> Option<u32> {
    at_most(200_000, || map.get(&Probe::new(key)).copied())
}

/// Inserts the keys one at a time. After each insert, checks that all inserted keys are present and
/// that the keys in `absent` are not.
fn assert_holds<S: BuildHasher + Default>(hash: &str, keys: &[u32], absent: &[u32]) {
    let mut map = new::<S>();
    for (i, &key) in keys.iter().enumerate() {
        let inserted = &keys[..=i];
        expect!(
            insert(&mut map, key),
            None,
            "the result of the last insert in {inserted:?}, {hash}"
        );
        expect!(map.len(), i + 1, "len after inserting {inserted:?}, {hash}");
        for &key in inserted {
            expect!(
                get(&map, key),
                Some(key * 10),
                "get({key}) after inserting {inserted:?}, {hash}"
            );
        }
        for &key in absent {
            expect!(
                get(&map, key),
                None,
                "get({key}) after inserting {inserted:?}, {hash}"
            );
        }
    }
}
