use crashdisk::{Disk, File};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Range;

/// A commit timestamp, which is a position in the commit order. 0 precedes all commits.
pub type CommitTs = u64;

/// Something that the transaction read has been written since it began.
#[derive(Debug, PartialEq, Eq)]
pub struct Conflict;

/// A key-value store with serializable transactions.
pub struct Engine {
    log: File,
    /// The versions of each key, oldest first. `None` is a deletion.
    versions: BTreeMap<String, Vec<(CommitTs, Option<String>)>>,
    /// The timestamp of the latest commit.
    last: CommitTs,
}

/// A running transaction. Dropping it aborts it.
pub struct Tx {
    snapshot: CommitTs,
    /// The read set: the keys it read from the store, and the ranges it scanned.
    reads: BTreeSet<String>,
    scans: Vec<Range<String>>,
    writes: Writes,
}

/// Keys and their new values. `None` is a deletion.
type Writes = BTreeMap<String, Option<String>>;

impl Tx {
    /// Given: sets the value for `key`.
    pub fn put(&mut self, key: &str, value: &str) {
        self.writes.insert(key.into(), Some(value.into()));
    }

    /// Given: deletes a key, whether or not it exists.
    pub fn delete(&mut self, key: &str) {
        self.writes.insert(key.into(), None);
    }
}

impl Engine {
    /// Opens the engine on this disk. An empty disk gives an empty store.
    pub fn open(disk: &Disk) -> io::Result<Self> {
        let log = if disk.exists("log")? {
            disk.open("log")?
        } else {
            disk.create("log")?
        };
        // Syncing a new file doesn't make its directory entry durable, so a crash could still lose
        // the whole log.
        disk.sync_dir()?;
        let mut engine = Engine {
            log,
            versions: BTreeMap::new(),
            last: 0,
        };
        engine.replay()?;
        Ok(engine)
    }

    /// Replays the log.
    fn replay(&mut self) -> io::Result<()> {
        let bytes = self.log.read()?;
        let mut valid_len = 0;
        while let Some((commits, len)) = decode(&bytes[valid_len..]) {
            commits.into_iter().for_each(|commit| self.apply(commit));
            valid_len += len;
        }

        // Cut off a torn record. Otherwise, the next replay would stop there and miss later
        // commits.
        if valid_len < bytes.len() {
            self.log.truncate(valid_len as u64)?;
            self.log.sync()?;
        }
        Ok(())
    }

    /// Makes a commit visible to transactions that begin from now on.
    fn apply(&mut self, commit: Commit) {
        for (key, value) in commit.writes {
            let versions = self.versions.entry(key).or_default();
            versions.push((commit.ts, value));
        }
        self.last = commit.ts;
    }

    /// Given: starts a transaction.
    pub fn begin(&self) -> Tx {
        Tx {
            snapshot: self.last,
            reads: BTreeSet::new(),
            scans: Vec::new(),
            writes: Writes::new(),
        }
    }

    /// Returns the value of a key.
    pub fn get(&self, tx: &mut Tx, key: &str) -> Option<String> {
        if let Some(own) = tx.writes.get(key) {
            return own.clone();
        }

        // Record the read even if the key doesn't exist, because a concurrent insert is a conflict.
        tx.reads.insert(key.into());
        self.at_snapshot(tx, self.versions.get(key)?)
    }

    /// Returns the value that a transaction sees among these versions.
    fn at_snapshot(&self, tx: &Tx, versions: &[(CommitTs, Option<String>)]) -> Option<String> {
        let mut newest_first = versions.iter().rev();
        let (_, value) = newest_first.find(|(ts, _)| *ts <= tx.snapshot)?;
        value.clone()
    }

    /// Returns the keys in a range and their values, in sorted order.
    pub fn scan(&self, tx: &mut Tx, range: Range<&str>) -> Vec<(String, String)> {
        let range = range.start.to_string()..range.end.to_string();
        let versions = self.versions.range(range.clone());
        let mut found: Writes = versions
            .map(|(key, versions)| (key.clone(), self.at_snapshot(tx, versions)))
            .collect();

        // The transaction's own writes override the snapshot.
        let own_writes = tx.writes.range(range.clone());
        found.extend(own_writes.map(|(key, value)| (key.clone(), value.clone())));

        // Record the range, not the keys found, so that an insert into it (a phantom) is a
        // conflict.
        tx.scans.push(range);

        // Leave out the deleted keys.
        found
            .into_iter()
            .filter_map(|(key, value)| Some((key, value?)))
            .collect()
    }

    /// Validates and commits the transactions in order. When this returns, the commits are durable.
    /// After a disk error, the engine must be reopened.
    pub fn commit_batch(&mut self, batch: Vec<Tx>) -> io::Result<Vec<Result<CommitTs, Conflict>>> {
        let mut commits: Vec<Commit> = Vec::new();
        let mut written_in_batch = BTreeSet::new();
        let mut results = Vec::new();

        for tx in batch {
            if tx.writes.is_empty() {
                // A read-only transaction is serialized at its snapshot, so it can't conflict.
                results.push(Ok(tx.snapshot));
            } else if self.conflicts(&tx, &written_in_batch) {
                results.push(Err(Conflict));
            } else {
                let ts = self.last + 1 + commits.len() as CommitTs;
                written_in_batch.extend(tx.writes.keys().cloned());
                commits.push(Commit {
                    ts,
                    writes: tx.writes,
                });
                results.push(Ok(ts));
            }
        }

        // Group commit: the batch shares one sync. It is also one record, so a crash can't keep
        // part of a transaction.
        if !commits.is_empty() {
            self.log.append(&encode(&commits))?;
            self.log.sync()?;
        }

        // The commits become visible only once they are durable.
        commits.into_iter().for_each(|commit| self.apply(commit));
        Ok(results)
    }

    /// Returns whether anything that a transaction read has since been written, by an earlier
    /// commit or within its own batch.
    fn conflicts(&self, tx: &Tx, written_in_batch: &BTreeSet<String>) -> bool {
        let changed_since_snapshot = |versions: &Vec<(CommitTs, Option<String>)>| {
            versions.last().is_some_and(|(ts, _)| *ts > tx.snapshot)
        };

        let key_changed = |key: &String| {
            written_in_batch.contains(key)
                || self.versions.get(key).is_some_and(changed_since_snapshot)
        };
        let range_changed = |range: &Range<String>| {
            let mut stored = self.versions.range(range.clone());
            written_in_batch.range(range.clone()).next().is_some()
                || stored.any(|(_, versions)| changed_since_snapshot(versions))
        };

        tx.reads.iter().any(key_changed) || tx.scans.iter().any(range_changed)
    }
}

/// Given: a committed transaction, as stored in the log.
#[derive(Debug, PartialEq)]
struct Commit {
    ts: CommitTs,
    writes: Writes,
}

/// Given: encodes these commits as a single record: a checksum, a length and then the commits.
fn encode(commits: &[Commit]) -> Vec<u8> {
    fn text(body: &mut Vec<u8>, text: &str) {
        body.extend((text.len() as u32).to_le_bytes());
        body.extend(text.as_bytes());
    }
    let mut body = Vec::new();
    for Commit { ts, writes } in commits {
        body.extend(ts.to_le_bytes());
        body.extend((writes.len() as u32).to_le_bytes());
        for (key, value) in writes {
            text(&mut body, key);
            body.push(value.is_some().into());
            text(&mut body, value.as_deref().unwrap_or_default());
        }
    }
    let length = (body.len() as u32).to_le_bytes();
    [&crc32(&[&length, &body]).to_le_bytes(), &length[..], &body].concat()
}

/// Given: returns the commits in the record at the start of `bytes`, and the record's length.
/// Returns `None` if the record is incomplete or its checksum doesn't match.
fn decode(bytes: &[u8]) -> Option<(Vec<Commit>, usize)> {
    fn number<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
        let (number, rest) = bytes.split_first_chunk()?;
        *bytes = rest;
        Some(*number)
    }
    fn text(bytes: &mut &[u8]) -> Option<String> {
        let len = u32::from_le_bytes(number(bytes)?) as usize;
        let (text, rest) = bytes.split_at_checked(len)?;
        *bytes = rest;
        String::from_utf8(text.to_vec()).ok()
    }
    let mut rest = bytes;
    let checksum = u32::from_le_bytes(number(&mut rest)?);
    let length = number(&mut rest)?;
    let mut body = rest.get(..u32::from_le_bytes(length) as usize)?;
    let len = 8 + body.len();
    if crc32(&[&length, body]) != checksum {
        return None;
    }
    let mut commits = Vec::new();
    while !body.is_empty() {
        let ts = CommitTs::from_le_bytes(number(&mut body)?);
        let mut writes = Writes::new();
        for _ in 0..u32::from_le_bytes(number(&mut body)?) {
            let key = text(&mut body)?;
            let [is_value] = number(&mut body)?;
            let value = text(&mut body)?;
            writes.insert(key, (is_value == 1).then_some(value));
        }
        commits.push(Commit { ts, writes });
    }
    Some((commits, len))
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
