pub mod format;

use crashdisk::{Disk, File};
use format::{Index, Record, index_name, log_name, parse_log_name};
use std::{io, ops::Range};

struct Segment {
    base: u64,
    file: File,
    index: Index,
}

impl Segment {
    fn create(disk: &Disk, base: u64) -> io::Result<Self> {
        let file = disk.create(&log_name(base))?;
        // A crash could otherwise lose the file, along with the records that were flushed to it.
        disk.sync_dir()?;
        Ok(Self {
            base,
            file,
            index: Index::default(),
        })
    }

    fn open_sealed(disk: &Disk, base: u64) -> io::Result<Self> {
        let Some(index) = Index::load(disk, base)? else {
            return Self::recover(disk, base);
        };
        let file = disk.open(&log_name(base))?;
        Ok(Self { base, file, index })
    }

    /// Rebuilds a segment's index from its records, and removes a torn record at the end.
    fn recover(disk: &Disk, base: u64) -> io::Result<Self> {
        let file = disk.open(&log_name(base))?;
        let bytes = file.read()?;
        let mut index = Index::default();
        while let Some((record, size)) = Record::decode(&bytes[index.bytes as usize..]) {
            index.add(&record, size);
        }

        // Cut off the invalid bytes, or the next scan would miss the records appended after them.
        if index.bytes < bytes.len() as u64 {
            file.truncate(index.bytes)?;
        }
        Ok(Self { base, file, index })
    }
}

pub struct Log {
    disk: Disk,
    segment_bytes: u64,
    /// Oldest first.
    sealed: Vec<Segment>,
    active: Segment,
}

impl Log {
    pub fn open(disk: &Disk, segment_bytes: u64) -> io::Result<Self> {
        // `list` sorts the names, and their zero padding makes that the order of the offsets.
        let mut bases: Vec<u64> = disk
            .list()?
            .iter()
            .filter_map(|name| parse_log_name(name))
            .collect();

        let active = match bases.pop() {
            // The active segment's index file may be stale, so always scan that segment.
            Some(base) => Segment::recover(disk, base)?,
            None => Segment::create(disk, 0)?,
        };
        // The previous process may have stopped before it synced the directory.
        disk.sync_dir()?;

        let sealed = bases
            .into_iter()
            .map(|base| Segment::open_sealed(disk, base))
            .collect::<io::Result<_>>()?;
        Ok(Self {
            disk: disk.clone(),
            segment_bytes,
            sealed,
            active,
        })
    }

    /// From the log start offset to the offset that the next record will get.
    pub fn offsets(&self) -> Range<u64> {
        let oldest = self.sealed.first().unwrap_or(&self.active);
        oldest.base..self.active.base + self.active.index.records
    }

    /// Returns the record's offset.
    pub fn append(&mut self, timestamp: u64, value: &[u8]) -> io::Result<u64> {
        let record = Record {
            offset: self.offsets().end,
            timestamp,
            value: value.to_vec(),
        };
        let bytes = record.encode();

        let used = self.active.index.bytes;
        if used > 0 && used + bytes.len() as u64 > self.segment_bytes {
            // Sync the old segment before the new one exists, or a crash could leave a gap between
            // them.
            self.flush()?;
            self.active.index.save(&self.disk, self.active.base)?;
            let next = Segment::create(&self.disk, record.offset)?;
            self.sealed.push(std::mem::replace(&mut self.active, next));
        }

        self.active.file.append(&bytes)?;
        self.active.index.add(&record, bytes.len());
        Ok(record.offset)
    }

    pub fn flush(&mut self) -> io::Result<()> {
        self.active.file.sync()
    }

    pub fn read(&self, offset: u64) -> io::Result<Option<Record>> {
        if !self.offsets().contains(&offset) {
            return Ok(None);
        }

        let segment = if offset >= self.active.base {
            &self.active
        } else {
            // The record is in the last segment that starts at or before its offset.
            let is_not_later = |segment: &Segment| segment.base <= offset;
            &self.sealed[self.sealed.partition_point(is_not_later) - 1]
        };

        // The index is sparse, so it only narrows the search to a short range, which we scan.
        let range = segment.index.locate(offset);
        let bytes = segment
            .file
            .read_at(range.start, (range.end - range.start) as usize)?;
        let mut rest = &bytes[..];
        while let Some((record, size)) = Record::decode(rest) {
            if record.offset == offset {
                return Ok(Some(record));
            }
            rest = &rest[size..];
        }
        Err(io::Error::new(
            io::ErrorKind::InvalidData,
            format!("offset {offset} is missing from its segment"),
        ))
    }

    pub fn retain(&mut self, cutoff: u64, keep_bytes: u64) -> io::Result<()> {
        let mut newer_bytes: u64 = self
            .sealed
            .iter()
            .chain([&self.active])
            .map(|segment| segment.index.bytes)
            .sum();

        while let Some(oldest) = self.sealed.first() {
            newer_bytes -= oldest.index.bytes;
            // Stop at a segment that is recent enough and that the log needs in order to reach
            // `keep_bytes`. The log can therefore stay above that size.
            if oldest.index.max_timestamp >= cutoff && newer_bytes < keep_bytes {
                break;
            }

            if self.disk.exists(&index_name(oldest.base))? {
                self.disk.remove(&index_name(oldest.base))?;
            }
            self.disk.remove(&log_name(oldest.base))?;
            // Without this sync, a crash could keep this segment and lose the next one.
            self.disk.sync_dir()?;
            self.sealed.remove(0);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
