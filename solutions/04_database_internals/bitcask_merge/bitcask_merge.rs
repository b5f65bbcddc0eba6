use crashdisk::{Disk, File};
use std::collections::{BTreeMap, HashMap};
use std::io;
use std::ops::Range;

/// A key-value store that keeps values in on-disk logs and their locations in memory.
pub struct Bitcask {
    disk: Disk,
    /// The segments, from oldest to newest.
    segments: Vec<Segment>,
    index: HashMap<Vec<u8>, Place>,
    /// The number of the next segment.
    next: u64,
}

/// A log file. Its age is determined by its position in `segments`, not by its number.
struct Segment {
    number: u64,
    file: File,
}

/// Keys and the locations of their values.
type Places = Vec<(Vec<u8>, Place)>;

/// The location of a value.
struct Place {
    /// The number of its segment.
    segment: u64,
    /// The offset of the value's first byte.
    at: u64,
    len: usize,
}

impl Bitcask {
    /// Collects the live records in these segments. Returns the contents of a new segment with the
    /// given number, and the locations of the values in it.
    fn alive(&self, range: Range<usize>, number: u64) -> io::Result<(Vec<u8>, Places)> {
        let mut bytes = Vec::new();
        let mut places = Vec::new();
        let mut tombstones = BTreeMap::new();
        for source in &self.segments[range.clone()] {
            let old = source.file.read()?;
            let mut end = 0;
            while let Some(record) = decode(&old[end..]) {
                let start = end;
                end += record.len;
                let Some(value) = record.value else {
                    tombstones.insert(record.key.to_vec(), old[start..end].to_vec());
                    continue;
                };

                // A record is live only if the index points to it. The segment alone isn't enough,
                // because it may hold several values for one key.
                let old_at = (end - value.len()) as u64;
                let place = self.index.get(record.key);
                if place.is_some_and(|place| (place.segment, place.at) == (source.number, old_at)) {
                    bytes.extend(&old[start..end]);
                    let at = (bytes.len() - value.len()) as u64;
                    let len = value.len();
                    let segment = number;
                    places.push((record.key.to_vec(), Place { segment, at, len }));
                }
            }
        }

        // An older segment may still hold a deleted key. Without the tombstone, `open` would bring
        // that value back. If the key has been written again, drop its tombstone, which could
        // otherwise end up after the new value and delete it.
        if range.start > 0 {
            tombstones.retain(|key, _| !self.index.contains_key(key));
            bytes.extend(tombstones.into_values().flatten());
        }
        Ok((bytes, places))
    }

    /// Merges these segments into one. The newest one must not be among them.
    pub fn merge(&mut self, range: Range<usize>) -> io::Result<()> {
        assert!(range.start < range.end && range.end < self.segments.len());
        let number = self.next;
        let (bytes, places) = self.alive(range.clone(), number)?;

        // The new segment and its directory entry must be durable before `SEGMENTS` refers to it.
        // After a crash before that, `open` removes the file.
        let file = self.create()?;
        file.append(&bytes)?;
        file.sync()?;
        self.disk.sync_dir()?;

        // The merged segment takes the old ones' position, so that newer segments still override
        // it. Update the index before the next call that can fail, so that `get` keeps working
        // after an error.
        let merged = Segment { number, file };
        let old: Vec<Segment> = self.segments.splice(range, [merged]).collect();
        self.index.extend(places);

        // The commit point. Until it succeeds, a restart still needs the old segments.
        self.publish()?;

        for segment in old {
            self.disk.remove(&segment_name(segment.number))?;
        }
        Ok(())
    }

    /// Given: creates the file for segment number `next`. Does not sync the directory.
    fn create(&mut self) -> io::Result<File> {
        let file = self.disk.create(&segment_name(self.next))?;
        self.next += 1;
        Ok(file)
    }

    /// Given: durably records `segments` as the list of segments that `open` reads.
    fn publish(&self) -> io::Result<()> {
        let numbers = self.segments.iter().map(|segment| segment.number);
        let bytes: Vec<u8> = numbers.flat_map(u64::to_le_bytes).collect();
        if self.disk.exists("SEGMENTS.new")? {
            self.disk.remove("SEGMENTS.new")?;
        }
        let file = self.disk.create("SEGMENTS.new")?;
        file.append(&bytes)?;
        file.sync()?;
        self.disk.rename("SEGMENTS.new", "SEGMENTS")?;
        self.disk.sync_dir()
    }

    /// Given: opens the store on this disk. An empty disk produces an empty store.
    pub fn open(disk: &Disk) -> io::Result<Self> {
        let mut store = Bitcask {
            disk: disk.clone(),
            segments: Vec::new(),
            index: HashMap::new(),
            next: 1,
        };
        if disk.exists("SEGMENTS")? {
            let bytes = disk.open("SEGMENTS")?.read()?;
            for number in bytes.as_chunks::<8>().0 {
                let number = u64::from_le_bytes(*number);
                store.load(number, disk.open(&segment_name(number))?)?;
            }
        }
        let known = store.segments.iter().map(|s| segment_name(s.number));
        let known: Vec<String> = known.collect();
        for name in disk.list()? {
            if name != "SEGMENTS" && !known.contains(&name) {
                disk.remove(&name)?;
            }
        }
        Ok(store)
    }

    /// Given: loads a segment and adds it after the segments already loaded.
    fn load(&mut self, number: u64, file: File) -> io::Result<()> {
        let bytes = file.read()?;
        let mut end = 0;
        while let Some(record) = decode(&bytes[end..]) {
            end += record.len;
            match record.value {
                Some(value) => {
                    let place = Place {
                        segment: number,
                        at: (end - value.len()) as u64,
                        len: value.len(),
                    };
                    self.index.insert(record.key.to_vec(), place);
                }
                None => _ = self.index.remove(record.key),
            }
        }
        if end < bytes.len() {
            file.truncate(end as u64)?;
            file.sync()?;
        }
        self.next = self.next.max(number + 1);
        self.segments.push(Segment { number, file });
        Ok(())
    }

    /// Given: returns the value for `key`.
    pub fn get(&self, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        let Some(place) = self.index.get(key) else {
            return Ok(None);
        };
        let mut segments = self.segments.iter();
        let segment = segments.find(|segment| segment.number == place.segment);
        let segment = segment.ok_or_else(|| {
            let key = String::from_utf8_lossy(key);
            let number = place.segment;
            io::Error::other(format!(
                "the index maps {key} to segment {number}, which no longer exists"
            ))
        })?;
        segment.file.read_at(place.at, place.len).map(Some)
    }

    /// Given: sets the value for `key`.
    pub fn put(&mut self, key: &[u8], value: &[u8]) -> io::Result<()> {
        let (segment, end) = self.append(&encode(key, Some(value)))?;
        let (at, len) = (end - value.len() as u64, value.len());
        self.index.insert(key.to_vec(), Place { segment, at, len });
        Ok(())
    }

    /// Given: removes a key and returns whether it existed.
    pub fn delete(&mut self, key: &[u8]) -> io::Result<bool> {
        if !self.index.contains_key(key) {
            return Ok(false);
        }
        self.append(&encode(key, None))?;
        self.index.remove(key);
        Ok(true)
    }

    /// Given: appends a record to the newest segment. Returns the segment's number and the record's
    /// end offset.
    fn append(&mut self, record: &[u8]) -> io::Result<(u64, u64)> {
        if self.segments.is_empty() {
            self.roll()?;
        }
        let newest = &self.segments[self.segments.len() - 1];
        let at = newest.file.append(record)?;
        newest.file.sync()?;
        Ok((newest.number, at + record.len() as u64))
    }

    /// Given: starts a new segment for subsequent records. The tests decide when to call this.
    pub fn roll(&mut self) -> io::Result<()> {
        let number = self.next;
        let file = self.create()?;
        self.disk.sync_dir()?;
        self.segments.push(Segment { number, file });
        self.publish()
    }
}

/// Given: returns the file name for a segment number.
fn segment_name(number: u64) -> String {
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
    let bytes_of_value = value.unwrap_or_default();
    let right = crc32(&[key_len, value_len, key, bytes_of_value]);
    (right == u32::from_le_bytes(*checksum)).then_some(Record {
        key,
        value,
        len: HEADER + key.len() + bytes_of_value.len(),
    })
}

/// Given: the sentinel value length that marks a tombstone.
const TOMBSTONE: u32 = u32::MAX;

/// Given: computes the CRC-32 (as used by zlib, Ethernet and PNG) of the concatenated parts.
fn crc32(parts: &[&[u8]]) -> u32 {
    let step = |crc: u32, byte: &u8| (crc >> 8) ^ CRC[usize::from(crc as u8 ^ byte)];
    !parts.iter().copied().flatten().fold(!0, step)
}

const CRC: [u32; 256] = crc_table();

const fn crc_table() -> [u32; 256] {
    let mut table = [0; 256];
    let mut i = 0;
    while i < 256 {
        let mut crc = i as u32;
        let mut bit = 0;
        while bit < 8 {
            crc = (crc >> 1) ^ (0xedb8_8320 * (crc & 1));
            bit += 1;
        }
        table[i] = crc;
        i += 1;
    }
    table
}

#[cfg(test)]
mod tests;
