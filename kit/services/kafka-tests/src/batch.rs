//! The record batch format, version 2.
//!
//! kafka-protocol has it too, but keeps the headers in a map of strings, which can't represent a name
//! that is repeated or isn't UTF-8.

use std::time::UNIX_EPOCH;

use anyhow::{Context, Result, bail};
use bytes::{Buf, BufMut, Bytes};

use crate::record::RawRecord;

const VERSION: u8 = 2;
const NO_COMPRESSION: i16 = 0;
/// The attribute of a batch that ends a transaction.
const CONTROL_BATCH: i16 = 1 << 5;

/// The size of the leader epoch, the version and the checksum.
const BYTES_BEFORE_ATTRIBUTES: usize = 9;
/// The size of the last offset delta, two timestamps, and the producer's ID, epoch and sequence number.
const BYTES_AFTER_ATTRIBUTES: usize = 34;

const NULL_LENGTH: i64 = -1;

pub(crate) fn encode(records: &[RawRecord]) -> Result<Bytes> {
    let timestamp = UNIX_EPOCH.elapsed()?.as_millis() as i64;
    let count = records.len() as i32;

    let mut body = Vec::new();
    body.put_i16(NO_COMPRESSION);
    body.put_i32(count - 1); // The last offset delta
    body.put_i64(timestamp);
    body.put_i64(timestamp);
    body.put_i64(-1); // No producer ID
    body.put_i16(-1); // No producer epoch
    body.put_i32(-1); // No sequence number
    body.put_i32(count);
    for (record, offset_delta) in records.iter().zip(0..) {
        put_bytes(&mut body, Some(&encode_record(record, offset_delta)));
    }

    let mut batch = Vec::new();
    batch.put_i64(0); // The broker assigns the first offset.
    batch.put_i32((BYTES_BEFORE_ATTRIBUTES + body.len()) as i32);
    batch.put_i32(-1); // No leader epoch
    batch.put_u8(VERSION);
    batch.put_u32(crc32c(&body));
    batch.extend(body);
    Ok(batch.into())
}

fn encode_record(record: &RawRecord, offset_delta: i64) -> Vec<u8> {
    let mut bytes = Vec::new();
    bytes.put_u8(0); // No attributes
    put_varint(&mut bytes, 0); // The timestamp delta
    put_varint(&mut bytes, offset_delta);
    put_bytes(&mut bytes, record.key.as_deref());
    put_bytes(&mut bytes, record.value.as_deref());

    put_varint(&mut bytes, record.headers.len() as i64);
    for (name, value) in &record.headers {
        put_bytes(&mut bytes, Some(name));
        put_bytes(&mut bytes, Some(value));
    }
    bytes
}

/// Returns the offsets and the records in uncompressed batches, without the control records.
pub(crate) fn decode(mut batches: &[u8]) -> Result<Vec<(i64, RawRecord)>> {
    let mut records = Vec::new();
    while !batches.is_empty() {
        let first_offset = batches.try_get_i64()?;
        let length = batches.try_get_u32()?;
        let mut batch = take(&mut batches, length as usize)?;

        take(&mut batch, BYTES_BEFORE_ATTRIBUTES)?;
        if batch.try_get_i16()? & CONTROL_BATCH != 0 {
            continue;
        }

        take(&mut batch, BYTES_AFTER_ATTRIBUTES)?;
        for _ in 0..batch.try_get_i32()? {
            let encoded = get_bytes(&mut batch)?.unwrap_or_default();
            let (offset_delta, record) = decode_record(&encoded)?;
            records.push((first_offset + offset_delta, record));
        }
    }
    Ok(records)
}

fn decode_record(mut bytes: &[u8]) -> Result<(i64, RawRecord)> {
    let _attributes = bytes.try_get_u8()?;
    let _timestamp_delta = get_varint(&mut bytes)?;
    let offset_delta = get_varint(&mut bytes)?;

    let mut record = RawRecord {
        key: get_bytes(&mut bytes)?,
        value: get_bytes(&mut bytes)?,
        headers: Vec::new(),
    };
    for _ in 0..get_varint(&mut bytes)? {
        let name = get_bytes(&mut bytes)?.unwrap_or_default();
        let value = get_bytes(&mut bytes)?.unwrap_or_default();
        record.headers.push((name, value));
    }
    Ok((offset_delta, record))
}

fn put_bytes(output: &mut Vec<u8>, bytes: Option<&[u8]>) {
    put_varint(output, bytes.map_or(NULL_LENGTH, |it| it.len() as i64));
    output.put_slice(bytes.unwrap_or_default());
}

fn get_bytes(input: &mut &[u8]) -> Result<Option<Vec<u8>>> {
    match get_varint(input)? {
        NULL_LENGTH => Ok(None),
        length => Ok(Some(take(input, length as usize)?.to_vec())),
    }
}

fn take<'a>(input: &mut &'a [u8], length: usize) -> Result<&'a [u8]> {
    input.split_off(..length).context("a batch is truncated")
}

/// Writes a number in the ZigZag encoding that Protobuf also uses.
fn put_varint(output: &mut Vec<u8>, number: i64) {
    let mut rest = ((number << 1) ^ (number >> 63)) as u64;
    while rest >= 0x80 {
        output.push(rest as u8 | 0x80);
        rest >>= 7;
    }
    output.push(rest as u8);
}

fn get_varint(input: &mut &[u8]) -> Result<i64> {
    let mut zigzag = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let byte = input.try_get_u8()?;
        zigzag |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Ok((zigzag >> 1) as i64 ^ -((zigzag & 1) as i64));
        }
    }
    bail!("a varint is too long")
}

fn crc32c(bytes: &[u8]) -> u32 {
    const POLYNOMIAL: u32 = 0x82f6_3b78;

    let mut crc = u32::MAX;
    for &byte in bytes {
        crc ^= u32::from(byte);
        for _ in 0..u8::BITS {
            crc = (crc >> 1) ^ ((crc & 1) * POLYNOMIAL);
        }
    }
    !crc
}

#[cfg(test)]
mod tests {
    use kafka_protocol::records::RecordBatchDecoder;

    use super::*;
    use crate::Record;

    #[test]
    fn records_form_one_batch_that_tells_null_from_empty() {
        let records = [
            Record::default(),
            Record::new("", ""),
            Record::new("key", [0xff; 300]).with_header("name", "value"),
        ];
        let records = records.map(RawRecord::from);

        let mut bytes = encode(&records).unwrap();

        assert_eq!(decode(&bytes).unwrap(), Vec::from_iter((0..).zip(records)));
        assert_eq!(RecordBatchDecoder::decode_all(&mut bytes).unwrap().len(), 1);
    }

    #[test]
    fn a_header_name_may_be_repeated_or_binary() {
        let record = RawRecord::default()
            .with_header("via", "Oslo")
            .with_header([0xf8], "")
            .with_header("via", "Kiel");

        let bytes = encode(std::slice::from_ref(&record)).unwrap();

        assert_eq!(decode(&bytes).unwrap(), [(0, record)]);
    }
}
