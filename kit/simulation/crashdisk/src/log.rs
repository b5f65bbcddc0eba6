//! The log of disk operations, with I/O counts and formatting for failure messages.

use std::fmt;
use std::sync::Arc;

/// An operation, as listed by [`Disk::operations`](crate::Disk::operations).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// A file was created.
    Create(Arc<str>),
    /// A read of `len` bytes at offset `at`.
    Read {
        /// The file name.
        file: Arc<str>,
        /// The offset of the first byte.
        at: u64,
        /// The number of bytes.
        len: u64,
    },
    /// A write of `len` bytes at offset `at`, by `write_at` or `append`.
    Write {
        /// The file name.
        file: Arc<str>,
        /// The offset of the first byte.
        at: u64,
        /// The number of bytes.
        len: u64,
    },
    /// A file was truncated.
    Truncate {
        /// The file name.
        file: Arc<str>,
        /// The new length.
        len: u64,
    },
    /// A file's contents were synced.
    Sync(Arc<str>),
    /// The directory was synced.
    SyncDir,
    /// A file was renamed.
    Rename(Arc<str>, Arc<str>),
    /// A file was removed.
    Remove(Arc<str>),
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Create(file) => write!(f, "create({file})"),
            Op::Read { file, at, len } => write!(f, "read({file}, {len} bytes at {at})"),
            Op::Write { file, at, len } => write!(f, "write({file}, {len} bytes at {at})"),
            Op::Truncate { file, len } => write!(f, "truncate({file}, to {len} bytes)"),
            Op::Sync(file) => write!(f, "sync({file})"),
            Op::SyncDir => write!(f, "sync_dir()"),
            Op::Rename(from, to) => write!(f, "rename({from}, {to})"),
            Op::Remove(file) => write!(f, "remove({file})"),
        }
    }
}

/// I/O counts for a disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of reads.
    pub reads: u64,
    /// The number of writes.
    pub writes: u64,
    /// The number of file syncs.
    pub syncs: u64,
    /// The number of directory syncs.
    pub dir_syncs: u64,
    /// Bytes read.
    pub bytes_read: u64,
    /// Bytes written.
    pub bytes_written: u64,
}

impl Counts {
    pub(crate) fn add(&mut self, op: &Op) {
        match op {
            Op::Read { len, .. } => {
                self.reads += 1;
                self.bytes_read += len;
            }
            Op::Write { len, .. } => {
                self.writes += 1;
                self.bytes_written += len;
            }
            Op::Sync(_) => self.syncs += 1,
            Op::SyncDir => self.dir_syncs += 1,
            _ => {}
        }
    }

    pub(crate) fn since(&self, before: &Counts) -> Counts {
        Counts {
            reads: self.reads - before.reads,
            writes: self.writes - before.writes,
            syncs: self.syncs - before.syncs,
            dir_syncs: self.dir_syncs - before.dir_syncs,
            bytes_read: self.bytes_read - before.bytes_read,
            bytes_written: self.bytes_written - before.bytes_written,
        }
    }
}

/// A log entry: an operation or a note from the test.
#[derive(Clone)]
pub(crate) enum Entry {
    Note(Arc<str>),
    Op(Op),
    Refused(Op),
}

/// The number of history lines shown. Earlier lines are only counted.
const LINES: usize = 12;
/// The number of operations shown per line.
const IN_LINE: usize = 8;

/// Formats a log with one line per note, listing the operations that followed it. Successful reads
/// are omitted.
pub(crate) fn story(log: &[Entry]) -> String {
    let mut lines: Vec<(String, Vec<String>)> = Vec::new();
    for entry in log {
        let mut tell = |op| match lines.last_mut() {
            Some((_, ops)) => ops.push(op),
            None => lines.push((String::new(), vec![op])),
        };
        match entry {
            Entry::Op(Op::Read { .. }) => {}
            Entry::Note(note) => lines.push((note.to_string(), Vec::new())),
            Entry::Op(op) => tell(op.to_string()),
            Entry::Refused(op) => tell(format!("{op} failed")),
        }
    }
    let told = lines.len().saturating_sub(LINES);
    let mut text = match told {
        0 => String::new(),
        n => format!("\n  ... {n} earlier lines ..."),
    };
    for (note, ops) in &lines[told..] {
        let first = ops.len().saturating_sub(IN_LINE);
        let mut ops = ops[first..].to_vec();
        if first > 0 {
            ops.insert(0, format!("... {first} more"));
        }
        let colon = if note.is_empty() || ops.is_empty() {
            ""
        } else {
            ": "
        };
        text += &format!("\n  {note}{colon}{}", ops.join(", "));
    }
    text
}
