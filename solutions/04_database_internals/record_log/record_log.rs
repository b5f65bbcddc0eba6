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
    let length = u32::try_from(payload.len()).expect("a payload is smaller than 4 GiB");
    let length = length.to_le_bytes();
    // The checksum covers the length too, so a run of zeros isn't a valid empty record.
    let checksum = crc32(&[&length, payload]).to_le_bytes();
    [&length, &checksum, payload].concat()
}

/// Returns the payload of the record at the start of `bytes`, or `None` if it is incomplete or
/// corrupt.
fn decode(bytes: &[u8]) -> Option<&[u8]> {
    let (length, rest) = bytes.split_first_chunk::<4>()?;
    let (checksum, rest) = rest.split_first_chunk::<4>()?;
    // The length may be garbage, so use `get`, which can't panic.
    let payload = rest.get(..u32::from_le_bytes(*length) as usize)?;

    let is_intact = crc32(&[length, payload]) == u32::from_le_bytes(*checksum);
    is_intact.then_some(payload)
}

impl RecordLog {
    /// Opens or creates the log on this disk, and returns it along with its records.
    pub fn open(disk: &Disk) -> io::Result<(RecordLog, Vec<Vec<u8>>)> {
        let file = if disk.exists(NAME)? {
            disk.open(NAME)?
        } else {
            disk.create(NAME)?
        };
        // Sync even if the file already existed: the `open` that created it may have failed before
        // this point.
        disk.sync_dir()?;

        let bytes = file.read()?;
        let mut records = Vec::new();
        let mut end = 0;
        while let Some(payload) = decode(&bytes[end..]) {
            records.push(payload.to_vec());
            end += HEADER + payload.len();
        }

        // Drop a torn record, or it would hide later appends from the next recovery.
        if end < bytes.len() {
            file.truncate(end as u64)?;
            file.sync()?;
        }

        Ok((RecordLog { file }, records))
    }

    /// Appends a record. The record is durable once this returns `Ok`.
    ///
    /// After an error, reopen the log, because a partial write would hide the records after it.
    pub fn append(&mut self, payload: &[u8]) -> io::Result<()> {
        self.file.append(&encode(payload))?;
        // Until the sync returns, the record may exist only in the page cache.
        self.file.sync()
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
