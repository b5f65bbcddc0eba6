use super::{murmur2, partition};
use counted::expect;

/// The algorithm from the problem statement, in plain arithmetic.
fn reference(key: &[u8]) -> u32 {
    let times = |x: u64| x * 0x5bd1_e995 % (1 << 32);
    let (mut h, mut k) = (0x9747_b28c ^ key.len() as u64, 0);
    for (i, &byte) in key.iter().enumerate() {
        k += u64::from(byte) << (i % 4 * 8);
        if i % 4 == 3 {
            h = times(h) ^ times(times(k) ^ (times(k) >> 24));
            k = 0;
        } else if i + 1 == key.len() {
            h = times(h ^ k);
        }
    }
    h = times(h ^ (h >> 13));
    (h ^ (h >> 15)) as u32
}

#[test]
fn hashes_match_kafka() {
    for (key, hash) in [
        ("21", -973932308),
        ("abc", 479470107),
        ("foobar", -790332482),
        ("a-little-bit-long-string", -985981536),
        ("a-little-bit-longer-string", -1486304829),
    ] {
        expect!(murmur2(key.as_bytes()), hash, "murmur2 of {key:?}");
    }
}

#[test]
fn clears_the_sign_bit() {
    expect!(
        partition(Some(b"21"), 10, 3),
        0,
        "the key \"21\", 10 partitions"
    );
}

#[test]
fn an_empty_key_is_hashed() {
    expect!(
        partition(Some(b""), 10, 3),
        1,
        "an empty key, 10 partitions"
    );
}

#[test]
fn keyless_record_goes_to_the_sticky_partition() {
    for sticky in [0, 1, 7, 69_999] {
        expect!(
            partition(None, 70_000, sticky),
            sticky,
            "no key, sticky {sticky}"
        );
    }
    expect!(
        partition(None, u32::MAX, u32::MAX - 1),
        u32::MAX - 1,
        "no key, largest possible sticky partition"
    );
}

#[test]
fn any_bytes_can_be_a_key() {
    let mut rng = seeded::Rng::new(1);
    for len in (0..1000).map(|i| i / 25).chain([300, 70_001]) {
        let key = rng.bytes(len);
        let hash = reference(&key);
        let what = format!("{len} bytes starting with {:?}", &key[..len.min(8)]);
        expect!(murmur2(&key), hash as i32, "murmur2 of {what}");
        for n in (1..=12).chain([70_000, 1 << 31, u32::MAX]) {
            expect!(
                partition(Some(&key), n, 0),
                hash % (1 << 31) % n,
                "{what}, {n} partitions"
            );
        }
    }
    for key in [
        &b"\0"[..],
        b"\0\0\0\0",
        b"abcd\0\0",
        b" ",
        b" A\n",
        b"null",
        &[255; 7],
    ] {
        expect!(murmur2(key), reference(key) as i32, "murmur2 of {key:?}");
        expect!(
            partition(Some(key), 1000, 3),
            reference(key) % (1 << 31) % 1000,
            "{key:?}, 1000 partitions"
        );
    }
}
