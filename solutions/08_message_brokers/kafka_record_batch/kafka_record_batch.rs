pub mod wire;

use wire::{Error, Reader, crc32c};

/// The version of the format.
const MAGIC: u8 = 2;
const HEADER_LEN: usize = 61;
/// The size of the base offset and the length field, which the length doesn't count.
const PREFIX_LEN: usize = 12;
/// The CRC covers the bytes from here on. It leaves out the base offset and the leader epoch, so a
/// broker can assign them without recomputing it.
const BODY_START: usize = 21;
/// The length field of a batch without records.
const MIN_LENGTH: i32 = (HEADER_LEN - PREFIX_LEN) as i32;
const NO_ATTRIBUTES: i16 = 0;
const NULL_LENGTH: i64 = -1;
/// Set in every byte of a varint but the last.
const CONTINUATION_BIT: u8 = 0x80;
const DATA_BITS_PER_BYTE: usize = 7;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Record {
    pub offset: i64,
    pub timestamp: i64,
    pub key: Option<Vec<u8>>,
    pub value: Option<Vec<u8>>,
    pub headers: Vec<(String, Option<Vec<u8>>)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Batch {
    pub leader_epoch: i32,
    pub producer_id: i64,
    pub producer_epoch: i16,
    pub base_sequence: i32,
    pub records: Vec<Record>,
}

pub fn write_varint(out: &mut Vec<u8>, value: i64) {
    // Zigzag encoding moves the sign to the lowest bit, so small negative numbers stay short.
    let mut bits = ((value << 1) ^ (value >> (i64::BITS - 1))) as u64;

    while bits >= u64::from(CONTINUATION_BIT) {
        out.push(bits as u8 | CONTINUATION_BIT);
        bits >>= DATA_BITS_PER_BYTE;
    }
    out.push(bits as u8);
}

pub fn read_varint(reader: &mut Reader) -> Result<i64, Error> {
    let mut bits = 0;
    for shift in (0..u64::BITS).step_by(DATA_BITS_PER_BYTE) {
        let byte = reader.u8()?;
        // The tenth byte has room for only one more bit.
        if shift == u64::BITS - 1 && byte > 1 {
            return Err(Error::Malformed);
        }

        bits |= u64::from(byte & !CONTINUATION_BIT) << shift;
        if byte & CONTINUATION_BIT == 0 {
            // Undo the zigzag encoding.
            return Ok((bits >> 1) as i64 ^ -((bits & 1) as i64));
        }
    }
    Err(Error::Malformed)
}

pub fn encode(batch: &Batch) -> Vec<u8> {
    let records = &batch.records;
    let first = &records[0];
    let last = &records[records.len() - 1];
    let last_offset_delta = (last.offset - first.offset) as i32;
    let timestamps = records.iter().map(|record| record.timestamp);
    let max_timestamp = timestamps.fold(first.timestamp, i64::max);

    // Build the body first, because the length and the CRC depend on it.
    let mut body = NO_ATTRIBUTES.to_be_bytes().to_vec();
    body.extend(last_offset_delta.to_be_bytes());
    body.extend(first.timestamp.to_be_bytes());
    body.extend(max_timestamp.to_be_bytes());
    body.extend(batch.producer_id.to_be_bytes());
    body.extend(batch.producer_epoch.to_be_bytes());
    body.extend(batch.base_sequence.to_be_bytes());
    body.extend((records.len() as i32).to_be_bytes());
    for record in records {
        write_record(&mut body, record, first);
    }

    let length = (BODY_START - PREFIX_LEN + body.len()) as i32;
    let mut out = first.offset.to_be_bytes().to_vec();
    out.extend(length.to_be_bytes());
    out.extend(batch.leader_epoch.to_be_bytes());
    out.push(MAGIC);
    out.extend(crc32c(&body).to_be_bytes());
    out.extend(body);
    out
}

/// Decodes the first batch in `bytes`, and returns it with its size.
pub fn decode(bytes: &[u8]) -> Result<(Batch, usize), Error> {
    if bytes.len() < PREFIX_LEN {
        return Err(Error::Incomplete);
    }
    let mut input = Reader(bytes);
    let base_offset = input.i64()?;
    let length = input.i32()?;
    if length < MIN_LENGTH {
        return Err(Error::Malformed);
    }
    let mut body = Reader(input.take(length as usize).map_err(|_| Error::Incomplete)?);

    // Check the magic before the CRC, because other versions keep their checksum elsewhere.
    let leader_epoch = body.i32()?;
    if body.u8()? != MAGIC {
        return Err(Error::Unsupported);
    }
    let stored_crc = body.u32()?;
    if stored_crc != crc32c(body.0) {
        return Err(Error::Checksum);
    }
    if body.i16()? != NO_ATTRIBUTES {
        return Err(Error::Unsupported);
    }

    let _last_offset_delta = body.i32()?;
    let base_timestamp = body.i64()?;
    let _max_timestamp = body.i64()?;
    let producer_id = body.i64()?;
    let producer_epoch = body.i16()?;
    let base_sequence = body.i32()?;
    let count = to_usize(body.i32()?.into())?;

    // The count is untrusted, so reserving memory for it would let a tiny batch claim gigabytes.
    let mut records = Vec::new();
    for _ in 0..count {
        records.push(read_record(&mut body, base_offset, base_timestamp)?);
    }
    body.finish()?;

    let batch = Batch {
        leader_epoch,
        producer_id,
        producer_epoch,
        base_sequence,
        records,
    };
    Ok((batch, PREFIX_LEN + length as usize))
}

fn write_record(out: &mut Vec<u8>, record: &Record, first: &Record) {
    // A record starts with an attributes byte, which is unused.
    let mut bytes = vec![0];
    // Deltas from the first record are small, so their varints are short.
    write_varint(&mut bytes, record.timestamp - first.timestamp);
    write_varint(&mut bytes, record.offset - first.offset);
    write_field(&mut bytes, record.key.as_deref());
    write_field(&mut bytes, record.value.as_deref());

    write_varint(&mut bytes, record.headers.len() as i64);
    for (name, value) in &record.headers {
        write_field(&mut bytes, Some(name.as_bytes()));
        write_field(&mut bytes, value.as_deref());
    }

    write_field(out, Some(&bytes));
}

fn write_field(out: &mut Vec<u8>, field: Option<&[u8]>) {
    write_varint(out, field.map_or(NULL_LENGTH, |bytes| bytes.len() as i64));
    out.extend(field.unwrap_or_default());
}

/// Converts a length or a count, and rejects a negative one.
fn to_usize(value: i64) -> Result<usize, Error> {
    value.try_into().map_err(|_| Error::Malformed)
}

fn read_field(reader: &mut Reader) -> Result<Option<Vec<u8>>, Error> {
    match read_varint(reader)? {
        NULL_LENGTH => Ok(None),
        length => Ok(Some(reader.take(to_usize(length)?)?.to_vec())),
    }
}

/// Reads a delta and adds it to `base`.
fn read_relative(reader: &mut Reader, base: i64) -> Result<i64, Error> {
    let delta = read_varint(reader)?;
    base.checked_add(delta).ok_or(Error::Malformed)
}

fn read_record(body: &mut Reader, base_offset: i64, base_timestamp: i64) -> Result<Record, Error> {
    let bytes = read_field(body)?.ok_or(Error::Malformed)?;
    let mut reader = Reader(&bytes);

    let _attributes = reader.u8()?;
    let timestamp = read_relative(&mut reader, base_timestamp)?;
    let offset = read_relative(&mut reader, base_offset)?;
    let key = read_field(&mut reader)?;
    let value = read_field(&mut reader)?;

    let header_count = to_usize(read_varint(&mut reader)?)?;
    let mut headers = Vec::new();
    for _ in 0..header_count {
        let name = read_field(&mut reader)?.ok_or(Error::Malformed)?;
        let name = String::from_utf8(name).map_err(|_| Error::Malformed)?;
        headers.push((name, read_field(&mut reader)?));
    }
    reader.finish()?;

    Ok(Record {
        offset,
        timestamp,
        key,
        value,
        headers,
    })
}

#[cfg(test)]
mod tests;
