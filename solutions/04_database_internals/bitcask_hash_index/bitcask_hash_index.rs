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

        // An earlier run may have created a segment and then failed to sync the directory.
        disk.sync_dir()?;

        // `list` returns the names in sorted order, which is from the oldest segment to the newest.
        for name in disk.list()? {
            store.load(disk.open(&name)?)?;
        }
        Ok(store)
    }

    /// Loads a segment from disk and adds it after the segments already loaded.
    fn load(&mut self, file: File) -> io::Result<()> {
        let bytes = file.read()?;
        let segment = self.segments.len();

        // Replay the records in order, so that the last one for each key wins.
        let mut end = 0;
        while let Some(record) = decode(&bytes[end..]) {
            end += record.len;
            match record.value {
                Some(value) => {
                    let len = value.len();
                    let offset = (end - len) as u64;
                    let location = Location {
                        segment,
                        offset,
                        len,
                    };
                    self.index.insert(record.key.to_vec(), location);
                }
                None => {
                    self.index.remove(record.key);
                }
            }
        }

        // Drop a torn record, or it would hide later writes from the next recovery.
        if end < bytes.len() {
            file.truncate(end as u64)?;
            file.sync()?;
        }

        self.segments.push(file);
        Ok(())
    }

    /// Returns the value for `key`.
    pub fn get(&self, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        let Some(location) = self.index.get(key) else {
            return Ok(None);
        };
        let value = self.segments[location.segment].read_at(location.offset, location.len)?;
        Ok(Some(value))
    }

    /// Returns the segment to write to, and starts a new one if the newest is full.
    fn active_segment(&mut self) -> io::Result<&File> {
        let has_room = match self.segments.last() {
            Some(file) => file.len()? < SEGMENT,
            None => false,
        };

        if !has_room {
            let name = segment_name(self.segments.len() + 1);
            let file = open_or_create(&self.disk, &name)?;
            // Syncing a file doesn't make its name durable. Without this, a crash could lose the
            // whole segment.
            self.disk.sync_dir()?;
            self.segments.push(file);
        }
        Ok(&self.segments[self.segments.len() - 1])
    }

    /// Durably appends a record to the newest segment or a new one, and returns the record's end
    /// offset.
    fn append(&mut self, record: &[u8]) -> io::Result<u64> {
        let newest = self.active_segment()?;
        let offset = newest.append(record)?;
        newest.sync()?;
        Ok(offset + record.len() as u64)
    }

    /// Sets the value for `key`.
    pub fn put(&mut self, key: &[u8], value: &[u8]) -> io::Result<()> {
        // Write the log first. If that fails, the index still points to the old value.
        let end = self.append(&encode(key, Some(value)))?;

        let location = Location {
            segment: self.segments.len() - 1,
            offset: end - value.len() as u64,
            len: value.len(),
        };
        self.index.insert(key.to_vec(), location);
        Ok(())
    }

    /// Removes a key and returns whether it existed.
    pub fn delete(&mut self, key: &[u8]) -> io::Result<bool> {
        if !self.index.contains_key(key) {
            return Ok(false);
        }

        // Without a tombstone, the next `open` would bring the old value back.
        self.append(&encode(key, None))?;
        self.index.remove(key);
        Ok(true)
    }
}

/// The new segment already exists, and is empty, if an earlier directory sync failed.
fn open_or_create(disk: &Disk, name: &str) -> io::Result<File> {
    if disk.exists(name)? {
        disk.open(name)
    } else {
        disk.create(name)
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
