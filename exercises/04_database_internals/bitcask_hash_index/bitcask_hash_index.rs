//! # Bitcask: a key-value store with a hash index
//!
//! Bitcask, a storage engine used by Riak, serves each `get` with one disk read and each `put` with
//! one append. The idea is old and simple: values stay in log files, and an in-memory hash map
//! records where each one is. A crash loses the map, but the logs contain everything needed to
//! rebuild it.
//!
//! Implement `Bitcask`. It stores records in log files called segments, named `segment-000001` and
//! so on, and writes only to the newest one. `encode` and `decode` are provided. Every record has a
//! checksum. A record with no value is a tombstone, which marks its key as deleted.
//!
//! 1. `get` returns the most recently written value, or `None`. It makes one disk read, of only the
//!    value or its record. For a missing key, it doesn't read the disk at all.
//! 2. `put` and `delete` return `Ok` only once the change is durable, at a cost of one append and
//!    one sync. `delete` returns whether the key existed, and writes nothing if it didn't.
//! 3. `open` recovers every acknowledged change, including deletions. An empty value is a valid
//!    value.
//! 4. The newest segment accepts records until its size is `SEGMENT` bytes or more. The next record
//!    then goes into a new segment.
//! 5. A crash leaves at most one unacknowledged record, which is recovered either completely or not
//!    at all. Anything written after the crash is found by every later `open`.
//! 6. The power may fail at any operation that modifies the disk, including during `open`.
//!    Propagate all errors. After a failed `put` or `delete`, `get` returns the same results as
//!    before.
//!
//! Example: `put("a", "1")`, `put("a", "2")` and `delete("b")` leave two records in the log. The
//! index maps `a` to the value in the second record, at byte 27 of `segment-000001`.
//!
//! Disk API: the disk is a `crashdisk::Disk`, which has a single directory of files. All methods
//! take `&self`.
//!
//! ```text
//! Disk    exists(name) -> io::Result<bool>    create(name), open(name) -> io::Result<File>
//!         list() -> io::Result<Vec<String>>   the file names, sorted
//!         sync_dir() -> io::Result<()>        makes the directory entries durable
//! File    len() -> io::Result<u64>            append(&[u8]) -> io::Result<u64>, the start offset
//!         read() -> io::Result<Vec<u8>>       read_at(offset: u64, length: usize), same return type
//!         truncate(len: u64), sync() -> io::Result<()>
//! ```
//!
//! How it's tested: the tests check examples of each rule and compare 200 random sequences of
//! operations and restarts with a `HashMap`. They run a 60-operation workload with a power failure
//! at every disk modification, trying several outcomes for each, and crash again during the
//! following `open`. They also make each disk operation fail once. The disk counts reads, writes
//! and syncs. The private function stubs are only suggestions.

use crashdisk::{Disk, File};
use std::collections::HashMap;
use std::io;

/// A segment that has reached this size accepts no more records.
pub const SEGMENT: u64 = 256;

/// A key-value store that keeps values in on-disk logs and their locations in memory.
pub struct Bitcask {
    disk: Disk,
    /// The segments, from oldest to newest.
    segments: Vec<File>,
    index: HashMap<Vec<u8>, Location>,
}

/// The location of a value.
struct Location {
    /// An index into `segments`.
    segment: usize,
    /// The offset of the value's first byte.
    offset: u64,
    len: usize,
}

impl Bitcask {
    /// Opens the store on this disk. An empty disk produces an empty store.
    pub fn open(disk: &Disk) -> io::Result<Self> {
        let mut store = Bitcask {
            disk: disk.clone(),
            segments: Vec::new(),
            index: HashMap::new(),
        };
        // Sorting the names also sorts the segments by number.
        for name in disk.list()? {
            store.load(disk.open(&name)?)?;
        }
        Ok(store)
    }

    /// Loads a segment from disk and adds it after the segments already loaded.
    fn load(&mut self, file: File) -> io::Result<()> {
        todo!("step 1: apply each record to the index, and deal with any bytes after the last one")
    }

    /// Returns the value for `key`.
    pub fn get(&self, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        todo!("step 2: look up the key's location, then read the value")
    }

    /// Durably appends a record to the newest segment or a new one, and returns the record's end
    /// offset.
    fn append(&mut self, record: &[u8]) -> io::Result<u64> {
        todo!(
            "step 3: create a new segment if there is none with room, then append. What needs \
             to be synced?"
        )
    }

    /// Sets the value for `key`.
    pub fn put(&mut self, key: &[u8], value: &[u8]) -> io::Result<()> {
        todo!("step 4: write to the log first, then update the index")
    }

    /// Removes a key and returns whether it existed.
    pub fn delete(&mut self, key: &[u8]) -> io::Result<bool> {
        todo!("step 5: write a tombstone to the log first, then update the index")
    }
}

/// Given: returns the file name for a segment number. Numbering starts at 1.
fn segment_name(number: usize) -> String {
    format!("segment-{number:06}")
}

/// Given: the size of the header that precedes the key (checksum, key length and value length).
pub const HEADER: usize = 12;

/// Given: a decoded record.
struct Record<'a> {
    key: &'a [u8],
    /// `None` in a tombstone.
    value: Option<&'a [u8]>,
    /// The total length of the record. The value is at the end.
    len: usize,
}

/// Given: encodes a record in its on-disk format. A tombstone has no value.
fn encode(key: &[u8], value: Option<&[u8]>) -> Vec<u8> {
    let key_len = (key.len() as u32).to_le_bytes();
    let value_len = value.map_or(TOMBSTONE, |value| value.len() as u32);
    let value_len = value_len.to_le_bytes();
    let value = value.unwrap_or_default();
    let checksum = crc32(&[&key_len, &value_len, key, value]).to_le_bytes();
    [&checksum, &key_len, &value_len, key, value].concat()
}

/// Given: decodes the record at the start of `bytes`, if it is complete and its checksum matches.
fn decode(bytes: &[u8]) -> Option<Record<'_>> {
    let (checksum, rest) = bytes.split_first_chunk::<4>()?;
    let (key_len, rest) = rest.split_first_chunk::<4>()?;
    let (value_len, rest) = rest.split_first_chunk::<4>()?;
    let (key, rest) = rest.split_at_checked(u32::from_le_bytes(*key_len) as usize)?;
    let value = match u32::from_le_bytes(*value_len) {
        TOMBSTONE => None,
        len => Some(rest.get(..len as usize)?),
    };
    let value_bytes = value.unwrap_or_default();
    let computed = crc32(&[key_len, value_len, key, value_bytes]);
    (computed == u32::from_le_bytes(*checksum)).then_some(Record {
        key,
        value,
        len: HEADER + key.len() + value_bytes.len(),
    })
}

/// Given: the sentinel value length that marks a tombstone.
const TOMBSTONE: u32 = u32::MAX;

/// Given: computes the CRC-32 (as used by zlib, Ethernet and PNG) of the concatenated parts.
fn crc32(parts: &[&[u8]]) -> u32 {
    let step = |crc: u32, byte: &u8| (crc >> 8) ^ CRC_TABLE[usize::from(crc as u8 ^ byte)];
    !parts.iter().copied().flatten().fold(!0, step)
}

/// The CRC-32 polynomial, with its bits reversed.
const CRC_POLYNOMIAL: u32 = 0xedb8_8320;
const CRC_TABLE: [u32; 256] = crc_table();

const fn crc_table() -> [u32; 256] {
    let mut table = [0; 256];
    let mut i = 0;
    while i < 256 {
        let mut crc = i as u32;
        let mut bit = 0;
        while bit < 8 {
            crc = (crc >> 1) ^ (CRC_POLYNOMIAL * (crc & 1));
            bit += 1;
        }
        table[i] = crc;
        i += 1;
    }
    table
}

#[cfg(test)]
mod tests;
