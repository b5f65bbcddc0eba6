use super::{get, put};
use counted::{expect, no_panic};

fn vectors() -> Vec<(u64, Vec<u8>)> {
    let mut all = vec![
        (1, vec![1]),
        (0, vec![0]),
        (150, vec![0x96, 1]),
        (300, vec![0xac, 2]),
    ];
    let mut rng = seeded::Rng::new(1);
    for bit in 0..64 {
        for n in [
            1 << bit,
            u64::MAX >> (63 - bit),
            1 << bit | rng.next_u64() >> (63 - bit),
        ] {
            let byte = |i| (n / 128u64.pow(i) % 128) as u8 + if i < bit / 7 { 128 } else { 0 };
            all.push((n, (0..=bit / 7).map(byte).collect()));
        }
    }
    all
}

fn reads(bytes: &[u8], expected: Option<(u64, usize)>) {
    expect!(
        get(bytes),
        expected,
        "get({bytes:02x?}), with the bytes in hexadecimal\nthe value and the number of bytes read"
    );
}

#[test]
fn put_appends_the_shortest_form() {
    for before in [vec![], vec![0x05, 0xee]] {
        for (n, bytes) in vectors() {
            let (mut got, expected) = (before.clone(), [before.clone(), bytes].concat());
            no_panic!(put(&mut got, n), "put({before:02x?}, {n})");
            assert!(
                got == expected,
                "put({before:02x?}, {n}): expected {expected:02x?}, got {got:02x?}"
            );
        }
    }
}

#[test]
fn get_reads_one_number() {
    for (n, bytes) in vectors() {
        for rest in [&[][..], &[1], &[0xff; 12]] {
            reads(&[&bytes, rest].concat(), Some((n, bytes.len())));
        }
    }
}

#[test]
fn accepts_overlong_encodings() {
    for n in 1..10 {
        reads(&[vec![0x80; n], vec![0]].concat(), Some((0, n + 1)));
    }
}

#[test]
fn rejects_truncated_varint() {
    for (_, bytes) in vectors() {
        for len in 0..bytes.len() {
            reads(&bytes[..len], None);
        }
    }
}

#[test]
fn rejects_more_than_64_bits_or_ten_bytes() {
    for tenth in 2..=255 {
        reads(&[vec![0x80; 9], vec![tenth, 0]].concat(), None);
    }
}
