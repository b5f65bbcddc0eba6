use super::wire::{Error, Reader, crc32c};
use super::{Batch, Record, decode, encode, read_varint, write_varint};

#[global_allocator]
static ALLOCATOR: counted::Alloc = counted::Alloc;

const SINGLE: &str = "
    00 00 00 00 00 00 00 00 00 00 00 39 00 00 00 00 02 b2 7e f3 02 00 00 00
    00 00 00 00 00 00 00 00 00 03 e8 00 00 00 00 00 00 03 e8 ff ff ff ff ff
    ff ff ff ff ff ff ff ff ff 00 00 00 01 0e 00 00 00 02 6b 01 00
";
const SEVERAL: &str = "
    00 00 00 00 00 00 00 00 00 00 00 56 00 00 00 00 02 02 95 db 9b 00 00 00
    00 00 46 00 00 01 8b cf e5 68 00 00 00 01 8d cf e5 68 00 00 00 01 00 00
    00 00 00 00 03 00 00 01 02 00 00 00 03 0c 00 00 00 01 00 00 18 00 80 80
    80 80 40 02 00 04 ff 00 00 20 00 09 8c 01 01 01 04 04 c3 a9 01 04 c3 a9
    02 78
";

#[test]
fn varints_use_zigzag_encoding() {
    for (value, bytes) in [
        (0, "00"),
        (-1, "01"),
        (1, "02"),
        (-64, "7f"),
        (63, "7e"),
        (64, "80 01"),
        (8191, "fe 7f"),
        (8192, "80 80 01"),
        (1 << 31, "80 80 80 80 10"),
        (1 << 62, "80 80 80 80 80 80 80 80 80 01"),
        (300, "d8 04"),
        (i64::MAX, "fe ff ff ff ff ff ff ff ff 01"),
        (i64::MIN, "ff ff ff ff ff ff ff ff ff 01"),
    ] {
        let mut out = vec![9];
        write_varint(&mut out, value);
        same(
            &format!("write_varint appends {value} to [9]"),
            &out,
            &hex(&format!("09 {bytes}")),
        );
        out.push(7);
        let mut reader = Reader(&out[1..]);
        same(
            &format!("read_varint on {bytes} 07: (result, unread bytes)"),
            (read_varint(&mut reader), reader.0),
            (Ok(value), &[7]),
        );
    }
    for bytes in [
        "",
        "80",
        "80 80 80 80 80 80 80 80 80 02",
        "ff ff ff ff ff ff ff ff ff 41",
        "80 80 80 80 80 80 80 80 80 80 00",
    ] {
        same(
            &format!("read_varint on [{bytes}]"),
            read_varint(&mut Reader(&hex(bytes))),
            Err(Error::Malformed),
        );
    }
}

#[test]
fn encodes_like_a_real_client() {
    for (batch, bytes) in vectors() {
        encodes(&batch, &bytes);
    }
}

#[test]
fn decodes_the_first_batch_from_a_real_client() {
    for (batch, bytes) in vectors() {
        for copies in [1, 2] {
            same(
                &format!("decode({bytes:02x?} x {copies})"),
                decode(&bytes.repeat(copies)),
                Ok((batch.clone(), bytes.len())),
            );
        }
    }
}

#[test]
fn a_broker_can_set_the_offset_and_epoch_without_a_new_crc() {
    for (mut batch, mut bytes) in vectors() {
        (bytes[3], bytes[15], batch.leader_epoch) = (1, 7, 7);
        for record in &mut batch.records {
            record.offset += 1 << 32;
        }
        encodes(&batch, &bytes);
        same(
            "decode, with base offset 2^32 and leader epoch 7",
            decode(&bytes),
            Ok((batch, bytes.len())),
        );
    }
}

#[test]
fn random_batches_round_trip() {
    seeded::cases(300, |rng| {
        let field = |rng: &mut seeded::Rng| {
            let length = rng.below(2 * rng.size());
            rng.chance(0.7).then(|| rng.bytes(length))
        };
        let mut offset = rng.range(0..1 << 40);
        let records = rng.vec(1 + rng.size() / 30, |rng| {
            offset += rng.range(1..200);
            let headers = rng.below(3);
            Record {
                offset,
                timestamp: rng.range(-1..1 << 50),
                key: field(rng),
                value: field(rng),
                headers: rng.vec(headers, |rng| (rng.word(2), field(rng))),
            }
        });
        let batch = Batch {
            leader_epoch: rng.range(..),
            producer_id: rng.range(..),
            producer_epoch: rng.range(..),
            base_sequence: rng.range(..),
            records,
        };
        let bytes = encode(&batch);
        same(
            "decode(encode(batch))",
            decode(&bytes),
            Ok((batch, bytes.len())),
        );
    });
}

#[test]
fn detects_truncation_and_corruption() {
    let bytes = hex(SEVERAL);
    for at in 0..bytes.len() {
        same(
            &format!("decode the first {at} of {} bytes", bytes.len()),
            decode(&bytes[..at]),
            Err(Error::Incomplete),
        );
        for bit in (0..8).filter(|_| at >= 16) {
            let mut flipped = bytes.clone();
            flipped[at] ^= 1 << bit;
            same(
                &format!("decode with bit {bit} of byte {at} flipped"),
                decode(&flipped),
                Err(if at == 16 {
                    Error::Unsupported
                } else {
                    Error::Checksum
                }),
            );
        }
    }
    for (length, error) in [
        (-1, Error::Malformed),
        (48, Error::Malformed),
        (49, Error::Incomplete),
        (i32::MAX, Error::Incomplete),
    ] {
        let bytes = [&bytes[..8], &length.to_be_bytes()].concat();
        let (result, used) = counted::allocations(|| decode(&bytes));
        same(
            &format!("decode 12 bytes with the length {length}"),
            result,
            Err(error),
        );
        assert!(
            used.bytes < 10_000,
            "the length {length} made decode allocate {} bytes",
            used.bytes
        );
    }
}

/// Builds a batch with base offset 1, base timestamp 1000 and a correct length and CRC.
fn forge(attributes: i16, count: i32, records: &str) -> Vec<u8> {
    let mut bytes = [&hex(SINGLE)[..57], &count.to_be_bytes(), &hex(records)].concat();
    (bytes[7], bytes[11]) = (1, bytes.len() as u8 - 12);
    bytes[21..23].copy_from_slice(&attributes.to_be_bytes());
    let crc = crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    bytes
}

#[test]
fn decode_ignores_the_fields_that_it_does_not_need() {
    let [(batch, original), _] = vectors();
    for (field, at) in [
        ("last offset delta", 23),
        ("last offset delta", 26),
        ("max timestamp", 35),
        ("max timestamp", 42),
        ("record's first byte", 62),
    ] {
        let mut bytes = original.clone();
        bytes[at] ^= 0xff;
        let crc = crc32c(&bytes[21..]);
        bytes[17..21].copy_from_slice(&crc.to_be_bytes());
        same(
            &format!("decode with a different {field} and a correct CRC: {bytes:02x?}"),
            decode(&bytes),
            Ok((batch.clone(), bytes.len())),
        );
    }
}

#[test]
fn nonzero_attributes_are_unsupported() {
    for bit in 0..16 {
        same(
            &format!("a batch with bit {bit} of the attributes set, and a missing record"),
            decode(&forge(1 << bit, 1, "")),
            Err(Error::Unsupported),
        );
    }
}

#[test]
fn rejects_malformed_records_without_large_allocations() {
    for (problem, count, records) in [
        ("a negative record count", -1, ""),
        ("a million missing records", 1_000_000, ""),
        ("leftover bytes in the batch", 1, "0c 00 00 00 01 01 00 00"),
        ("leftover bytes in a record", 1, "0e 00 00 00 01 01 00 00"),
        (
            "a record that overruns its length",
            1,
            "0a 00 00 00 01 01 00",
        ),
        ("a null record", 1, "01"),
        ("an empty record", 1, "00"),
        ("a record length of -2", 1, "03"),
        ("a record that overruns the batch", 1, "0c 00 00 00 01 01"),
        ("a missing second record", 2, "0c 00 00 00 01 01 00"),
        ("a record that isn't counted", 0, "0c 00 00 00 01 01 00"),
        (
            "a record length of 2^32 + 6",
            1,
            "8c 80 80 80 20 00 00 00 01 01 00",
        ),
        (
            "a key length of 2^32",
            1,
            "14 00 00 00 80 80 80 80 20 01 00",
        ),
        (
            "a header count of 2^32",
            1,
            "14 00 00 00 01 01 80 80 80 80 20",
        ),
        ("a value length of -2", 1, "0c 00 00 00 01 03 00"),
        ("a value of a million bytes", 1, "0e 00 00 00 01 80 89 7a"),
        (
            "a header value length of -2",
            1,
            "10 00 00 00 01 01 02 00 03",
        ),
        (
            "a header name of a million bytes",
            1,
            "12 00 00 00 01 01 02 80 89 7a",
        ),
        ("a record of a million bytes", 1, "80 89 7a"),
        ("a key length of -2", 1, "0c 00 00 00 03 01 00"),
        ("a key of a million bytes", 1, "0c 00 00 00 80 89 7a"),
        ("a negative header count", 1, "0c 00 00 00 01 01 01"),
        ("a million missing headers", 1, "10 00 00 00 01 01 80 89 7a"),
        ("a null header name", 1, "10 00 00 00 01 01 02 01 01"),
        (
            "a header name that isn't UTF-8",
            1,
            "12 00 00 00 01 01 02 02 ff 01",
        ),
        (
            "a timestamp overflow",
            1,
            "1e 00 fe ff ff ff ff ff ff ff ff 01 00 01 01 00",
        ),
        (
            "an offset overflow",
            1,
            "1e 00 00 fe ff ff ff ff ff ff ff ff 01 01 01 00",
        ),
    ] {
        let bytes = forge(0, count, records);
        let (result, used) = counted::allocations(|| decode(&bytes));
        let what = format!("{problem} (count {count}, records [{records}])");
        same(&what, result, Err(Error::Malformed));
        same(
            &format!("{what}, followed by another batch"),
            decode(&[bytes, hex(SINGLE)].concat()),
            Err(Error::Malformed),
        );
        assert!(
            used.bytes < 10_000,
            "{what}: decode allocated {} bytes, expected fewer than 10,000",
            used.bytes
        );
    }
}

#[test]
fn a_batch_may_have_no_records() {
    let [(mut batch, _), _] = vectors();
    batch.records.clear();
    same(
        "decode a header with the length 49 and the count 0",
        decode(&forge(0, 0, "")),
        Ok((batch, 61)),
    );
}

#[test]
fn checks_run_in_the_specified_order() {
    let mut bytes = hex(SINGLE);
    bytes[16] = 1;
    same(
        "decode the first 65 of 69 bytes, with the magic 1",
        decode(&bytes[..65]),
        Err(Error::Incomplete),
    );
    bytes[17] ^= 1;
    same(
        "decode with the magic 1 and a wrong CRC",
        decode(&bytes),
        Err(Error::Unsupported),
    );
    bytes[11] = 48;
    same(
        "decode with the length 48, the magic 1 and a wrong CRC",
        decode(&bytes),
        Err(Error::Malformed),
    );
}

#[test]
fn negative_deltas_can_overflow_too() {
    for (field, at, records) in [
        ("timestamp", 27, "0c 00 01 00 01 01 00"),
        ("offset", 0, "0c 00 00 01 01 01 00"),
    ] {
        let mut bytes = forge(0, 1, records);
        bytes[at..at + 8].copy_from_slice(&i64::MIN.to_be_bytes());
        let crc = crc32c(&bytes[21..]);
        bytes[17..21].copy_from_slice(&crc.to_be_bytes());
        same(
            &format!("the base {field} is i64::MIN, and the delta is -1"),
            decode(&bytes),
            Err(Error::Malformed),
        );
    }
}

#[test]
fn large_batches_round_trip() {
    let record = |offset| Record {
        offset,
        ..Record::default()
    };
    for (what, records) in [
        ("300 records", (0..300).map(record).collect()),
        (
            "a value of 70,000 bytes",
            vec![Record {
                value: Some(vec![7; 70_000]),
                ..record(0)
            }],
        ),
        (
            "300 headers",
            vec![Record {
                headers: vec![(String::new(), Some(vec![])); 300],
                ..record(0)
            }],
        ),
    ] {
        let batch = Batch {
            records,
            ..Batch::default()
        };
        let bytes = encode(&batch);
        let got = decode(&bytes).map(|decoded| decoded == (batch, bytes.len()));
        same(
            &format!("with {what}, decode(encode(batch)) returns the batch and its size"),
            got,
            Ok(true),
        );
    }
}

#[test]
fn the_header_summarizes_the_records() {
    seeded::cases(100, |rng| {
        let mut offset = *rng.pick(&[0, 1000, 1 << 40]);
        let (count, epoch) = (rng.range(1..5), *rng.pick(&[-5, 0, 1_700_000_000_000]));
        let records = rng.vec(count, |rng| {
            offset += *rng.pick(&[1, 2, 70_000]);
            Record {
                offset,
                timestamp: epoch + rng.range(0..4),
                ..Record::default()
            }
        });
        let pairs: Vec<_> = records
            .iter()
            .map(|record| (record.offset, record.timestamp))
            .collect();
        let (base_offset, base_timestamp) = pairs[0];
        let max_timestamp = pairs.iter().map(|pair| pair.1).max().unwrap();
        let bytes = encode(&Batch {
            records,
            ..Batch::default()
        });
        for (field, at, size, expected) in [
            ("base offset", 0, 8, base_offset),
            ("last offset delta", 23, 4, offset - base_offset),
            ("base timestamp", 27, 8, base_timestamp),
            ("max timestamp", 35, 8, max_timestamp),
        ] {
            same(
                &format!(
                    "encode records with the (offset, timestamp) pairs {pairs:?}: the bytes of the {field}"
                ),
                bytes.get(at..at + size),
                Some(&expected.to_be_bytes()[8 - size..]),
            );
        }
    });
}

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, got: T, expected: T) {
    assert!(
        got == expected,
        "{what}\nexpected: {expected:?}\n     got: {got:?}"
    );
}

fn hex(text: &str) -> Vec<u8> {
    text.split_whitespace()
        .map(|byte| u8::from_str_radix(byte, 16).unwrap())
        .collect()
}

/// Returns batches with their encodings, which were generated with kafka-python 3.0.
fn vectors() -> [(Batch, Vec<u8>); 2] {
    let single = Batch {
        producer_id: -1,
        producer_epoch: -1,
        base_sequence: -1,
        records: vec![Record {
            timestamp: 1000,
            key: Some(b"k".into()),
            ..Record::default()
        }],
        ..Batch::default()
    };
    let record = |offset, delta: i64| Record {
        offset,
        timestamp: 1_700_000_000_000 + delta,
        ..Record::default()
    };
    let records = vec![
        Record {
            value: Some(vec![]),
            ..record(0, 0)
        },
        Record {
            key: Some(vec![]),
            value: Some(vec![0xff, 0]),
            ..record(1, 1 << 33)
        },
        Record {
            headers: vec![("é".into(), None), ("é".into(), Some(b"x".into()))],
            ..record(70, -5)
        },
    ];
    let several = Batch {
        leader_epoch: 0,
        producer_id: 1 << 40,
        producer_epoch: 3,
        base_sequence: 258,
        records,
    };
    [(single, hex(SINGLE)), (several, hex(SEVERAL))]
}

#[track_caller]
fn encodes(batch: &Batch, expected: &[u8]) {
    let got = encode(batch);
    // The length and the CRC depend on the other bytes, so a difference in them is reported last.
    let mut positions = (21..expected.len().max(got.len())).chain(0..21);
    if let Some(at) = positions.find(|&at| got.get(at) != expected.get(at)) {
        panic!(
            "encode({batch:?}) differs at byte {at}\nexpected: {expected:02x?}\n     got: {got:02x?}"
        );
    }
}
