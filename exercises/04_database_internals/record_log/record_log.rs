//! # Crash-safe append-only log with checksums
//!
//! Almost every database appends a change to a log before acknowledging it, and reads the log back
//! at startup. After a crash, the last record may be complete, missing, truncated, or partly
//! written and followed by zeros. Recovery has to work out where the log really ends.
//!
//! Implement `encode`, `decode` and `RecordLog`, which stores records in a file on a disk that can
//! lose any data that wasn't synced. A record has this format:
//!
//! ```text
//! payload length (u32) | CRC-32 (u32) | payload        integers are little-endian
//! ```
//!
//! 1. The checksum covers the four length bytes and the payload. As a result, a run of zeros is not
//!    a valid record, but a record with an empty payload is.
//! 2. `append` returns `Ok` only once the record is durable, meaning that it will survive a crash.
//!    It costs one sync.
//! 3. `open` returns all records in order, creating the file if it doesn't exist. The log ends at
//!    the first record that is incomplete or has a bad checksum, and nothing after that point is
//!    returned. `open` never panics, whatever the file contains.
//! 4. A record appended after `open` is found by the next `open`, no matter what an earlier crash
//!    left at the end of the file.
//! 5. The power may fail at any operation that modifies the disk, including during `open`.
//!    Propagate every I/O error. If `open` fails, the caller may retry on the same disk.
//!
//! Example: `append(b"hi")` writes `02 00 00 00 | fb 38 40 65 | 68 69`. If only the first nine
//! bytes survive a crash, the next `open` returns no records, and the next record starts at byte 0.
//!
//! The disk is a `crashdisk::Disk`, which has a single directory of files. All methods take
//! `&self`:
//!
//! ```text
//! Disk    exists(name) -> io::Result<bool>       open(name), create(name) -> io::Result<File>
//!         sync_dir() -> io::Result<()>           makes the directory entries durable
//! File    read() -> io::Result<Vec<u8>>          append(&[u8]) -> io::Result<u64>, the start offset
//!         truncate(len: u64), sync() -> io::Result<()>
//! ```
//!
//! How it's tested: the tests check examples of each rule and flip every bit of a log, one at a
//! time. They run six appends with a power failure at every disk modification, trying several
//! outcomes for each, and crash again during the following `open`. They also make each disk
//! operation fail once and then call `open` again. The disk counts syncs and bytes.

use crashdisk::{Disk, File};
use std::io;

/// The file that holds the records.
pub const NAME: &str = "log";

/// A log of records, open for appending.
pub struct RecordLog {
    file: File,
}

/// Encodes a record in its on-disk format.
fn encode(payload: &[u8]) -> Vec<u8> {
    todo!("step 1: write the length, the checksum of the length and payload, and the payload")
}

/// Returns the payload of the record at the start of `bytes`, or `None` if it is incomplete or
/// corrupt.
fn decode(bytes: &[u8]) -> Option<&[u8]> {
    todo!(
        "step 2: never trust the length; `split_first_chunk::<4>` and `get(..length)` return an Option"
    )
}

impl RecordLog {
    /// Opens or creates the log on this disk, and returns it along with its records.
    pub fn open(disk: &Disk) -> io::Result<(RecordLog, Vec<Vec<u8>>)> {
        todo!(
            "step 3: open or create the file, read the valid records, and deal with whatever \
             follows them"
        )
    }

    /// Appends a record. The record is durable once this returns `Ok`.
    pub fn append(&mut self, payload: &[u8]) -> io::Result<()> {
        todo!("step 4: write the whole record in one append, then make it durable")
    }
}

/// Given: the size of the header that precedes the payload.
pub const HEADER: usize = 8;

/// Given: computes the CRC-32 (as used by zlib, Ethernet and PNG) of the concatenated parts.
pub fn crc32(parts: &[&[u8]]) -> u32 {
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
