use crashdisk::{Disk, File};
use std::collections::{BTreeMap, HashSet};
use std::io;

/// An unrealistically small page.
pub type Page = [u8; 16];
/// A page number. Page n is at offset 16 * n in the file `pages`.
pub type PageId = u32;
/// A transaction ID.
pub type TxId = u64;

/// A transactional page store.
pub struct Db {
    log: File,
    /// Whether the log has unsynced records.
    log_is_ahead: bool,
    pages: File,
    /// The cached pages. The versions on disk may be stale.
    cache: BTreeMap<PageId, Page>,
    /// The before images of each running transaction, in write order.
    running: BTreeMap<TxId, Vec<(PageId, Page)>>,
    next: TxId,
}

impl Db {
    /// Given: opens or creates the database on this disk, and runs recovery.
    pub fn open(disk: &Disk) -> io::Result<Self> {
        let file = |name| {
            if disk.exists(name)? {
                disk.open(name)
            } else {
                disk.create(name)
            }
        };
        let (log, pages) = (file("log")?, file("pages")?);
        disk.sync_dir()?;
        let mut db = Db {
            log,
            log_is_ahead: false,
            pages,
            cache: BTreeMap::new(),
            running: BTreeMap::new(),
            next: 1,
        };
        db.recover()?;
        Ok(db)
    }

    /// Given: starts a transaction.
    pub fn begin(&mut self) -> TxId {
        let tx = self.next;
        self.next += 1;
        self.running.insert(tx, Vec::new());
        tx
    }

    /// Given: returns a page's contents, which are initially zeros. Uncommitted writes are visible.
    pub fn read(&mut self, page: PageId) -> io::Result<Page> {
        if let Some(bytes) = self.cache.get(&page) {
            return Ok(*bytes);
        }
        let mut bytes = Page::default();
        let at = u64::from(page) * bytes.len() as u64;
        if at < self.pages.len()? {
            // A torn page at the end of the file may be too short. Recovery rewrites it in full.
            let len = bytes.len().min((self.pages.len()? - at) as usize);
            bytes[..len].copy_from_slice(&self.pages.read_at(at, len)?);
        }
        self.cache.insert(page, bytes);
        Ok(bytes)
    }

    /// Given: appends a record to the log. The record isn't durable until the log is synced.
    fn append(&mut self, record: &Record) -> io::Result<()> {
        self.log.append(&record.encode())?;
        self.log_is_ahead = true;
        Ok(())
    }

    /// Given: makes all log records durable.
    fn sync_log(&mut self) -> io::Result<()> {
        self.log.sync()?;
        self.log_is_ahead = false;
        Ok(())
    }

    /// Overwrites a page in a running transaction.
    pub fn write(&mut self, tx: TxId, page: PageId, after: Page) -> io::Result<()> {
        // Log the change before making it, so that a failed append leaves the page as it was.
        let before = self.read(page)?;
        self.append(&Record::Write {
            tx,
            page,
            before,
            after,
        })?;
        self.cache.insert(page, after);
        self.running.entry(tx).or_default().push((page, before));
        Ok(())
    }

    /// Commits a transaction. Once this returns `Ok`, the transaction is durable.
    pub fn commit(&mut self, tx: TxId) -> io::Result<()> {
        self.append(&Record::Commit { tx })?;
        // The commit point. The pages can wait (no-force), because recovery can redo the writes.
        self.sync_log()?;
        self.running.remove(&tx);
        Ok(())
    }

    /// Aborts a transaction and rolls back its writes.
    pub fn abort(&mut self, tx: TxId) -> io::Result<()> {
        // Restore the before images newest first, so that each page ends up with its oldest one.
        // Nothing is logged, because recovery undoes every transaction without a commit record.
        let overwritten = self.running.remove(&tx).unwrap_or_default();
        self.cache.extend(overwritten.into_iter().rev());
        Ok(())
    }

    /// Writes a page to disk, no matter which transaction modified it.
    pub fn flush_page(&mut self, page: PageId) -> io::Result<()> {
        // The WAL rule. The page may have uncommitted changes (steal), and recovery can only undo
        // them if their before images are durable.
        if self.log_is_ahead {
            self.sync_log()?;
        }
        let bytes = self.read(page)?;
        self.write_page(page, bytes)
    }

    /// Given: writes a page at its offset in the file, without syncing it.
    fn write_page(&self, page: PageId, bytes: Page) -> io::Result<()> {
        let at = u64::from(page) * bytes.len() as u64;
        self.pages.write_at(at, &bytes)
    }

    /// Restores the pages to the state produced by the committed transactions. Nothing is cached
    /// yet.
    fn recover(&mut self) -> io::Result<()> {
        // After a failed commit, the log may contain records that a crash could still lose.
        self.sync_log()?;

        // Analysis: read up to the first torn or corrupt record, and find the commits.
        let bytes = self.log.read()?;
        let mut records = Vec::new();
        let mut end = 0;
        while let Some((record, len)) = Record::decode(&bytes[end..]) {
            records.push(record);
            end += len;
        }
        let commits = records.iter().filter_map(|record| match record {
            Record::Commit { tx } => Some(*tx),
            Record::Write { .. } => None,
        });
        let committed: HashSet<TxId> = commits.collect();

        // Undo the uncommitted writes, newest first.
        for record in records.iter().rev() {
            if let Record::Write {
                tx, page, before, ..
            } = record
                && !committed.contains(tx)
            {
                self.cache.insert(*page, *before);
            }
        }

        // Redo the committed writes, oldest first. This comes after the undo, because a committed
        // transaction may have written a page after an aborted one did.
        for record in &records {
            if let Record::Write {
                tx, page, after, ..
            } = record
                && committed.contains(tx)
            {
                self.cache.insert(*page, *after);
            }
        }

        // Both passes write whole images, so it is safe to repeat them after a crash here.
        for (page, bytes) in &self.cache {
            self.write_page(*page, *bytes)?;
        }
        self.pages.sync()?;
        // Only now is it safe to discard the log, including any torn record at its end.
        self.log.truncate(0)?;
        self.log.sync()
    }
}

/// Given: a log record.
#[derive(Clone, Debug, PartialEq)]
enum Record {
    /// A transaction wrote a page.
    Write {
        tx: TxId,
        page: PageId,
        before: Page,
        after: Page,
    },
    /// A transaction has committed.
    Commit { tx: TxId },
}

impl Record {
    /// Given: serializes the record as a checksum, a length and then its fields.
    fn encode(&self) -> Vec<u8> {
        let body = match self {
            Record::Write {
                tx,
                page,
                before,
                after,
            } => [&tx.to_le_bytes()[..], &page.to_le_bytes(), before, after].concat(),
            Record::Commit { tx } => tx.to_le_bytes().to_vec(),
        };
        let length = (body.len() as u32).to_le_bytes();
        [&crc32(&[&length, &body]).to_le_bytes(), &length[..], &body].concat()
    }

    /// Given: returns the record at the start of `bytes` and its length, if the record is complete
    /// and its checksum matches.
    fn decode(bytes: &[u8]) -> Option<(Record, usize)> {
        let (checksum, rest) = bytes.split_first_chunk::<4>()?;
        let (length, rest) = rest.split_first_chunk::<4>()?;
        let body = rest.get(..u32::from_le_bytes(*length) as usize)?;
        if crc32(&[length, body]) != u32::from_le_bytes(*checksum) {
            return None;
        }
        let (tx, rest) = body.split_first_chunk::<8>()?;
        let tx = TxId::from_le_bytes(*tx);
        let record = match rest.split_first_chunk::<4>() {
            None => Record::Commit { tx },
            Some((page, images)) => {
                let (before, after) = images.split_first_chunk::<16>()?;
                Record::Write {
                    tx,
                    page: PageId::from_le_bytes(*page),
                    before: *before,
                    after: after.try_into().ok()?,
                }
            }
        };
        Some((record, 8 + body.len()))
    }
}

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
