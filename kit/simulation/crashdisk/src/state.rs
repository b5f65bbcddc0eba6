//! The state of a disk: what programs see, and what is durable.

use crate::log::{Counts, Entry, Op};
use crate::survive::Chapter;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::Arc;

/// Identifies a file independently of its name, like an inode number.
pub(crate) type Id = u64;
pub(crate) type Names = BTreeMap<Arc<str>, Id>;

/// An operation limit that is higher than any test needs. Reaching this limit indicates an infinite
/// loop.
const LIMIT: u64 = 5_000_000;
/// The number of errors that code may ignore after a crash before it is stopped.
const PATIENCE: u64 = 10_000;

#[derive(Clone, Default)]
pub(crate) struct State {
    pub files: BTreeMap<Id, Content>,
    /// The directory as programs see it, its durable version, and the unsynced changes.
    pub names: Names,
    pub safe_names: Names,
    pub name_changes: Vec<NameChange>,
    pub steps: u64,
    pub fail_at: Option<u64>,
    /// The number of reads and changes attempted so far, and the number of the one that is set to
    /// fail.
    pub asked: u64,
    pub refuse_at: Option<u64>,
    pub off: bool,
    pub counts: Counts,
    pub log: Arc<Vec<Entry>>,
    /// This disk's previous crashes.
    pub history: Vec<Arc<Chapter>>,
    next: Id,
    calls: u64,
    refused: u64,
}

/// A file's contents as programs see them, the durable version, and the unsynced changes.
#[derive(Clone)]
pub(crate) struct Content {
    pub name: Arc<str>,
    pub now: Vec<u8>,
    pub safe: Vec<u8>,
    pub changes: Vec<Change>,
}

#[derive(Clone)]
pub(crate) enum Change {
    Overwrite { at: usize, bytes: Vec<u8> },
    Append(Vec<u8>),
    Cut(usize),
}

#[derive(Clone)]
pub(crate) enum NameChange {
    Create(Arc<str>, Id),
    Rename(Arc<str>, Arc<str>, Id),
    Remove(Arc<str>),
}

impl Change {
    /// Applies the change, or only the first `part` bytes of a write. Bytes past the end of the
    /// file are dropped.
    pub fn apply(&self, bytes: &mut Vec<u8>, part: usize) {
        match self {
            Change::Overwrite { at, bytes: new } => {
                let room = bytes.len().saturating_sub(*at);
                let part = part.min(new.len()).min(room);
                if part > 0 {
                    bytes[*at..*at + part].copy_from_slice(&new[..part]);
                }
            }
            Change::Append(new) => bytes.extend(&new[..part.min(new.len())]),
            Change::Cut(len) => bytes.truncate(*len),
        }
    }
}

impl NameChange {
    pub fn apply(&self, names: &mut Names) {
        match self {
            NameChange::Create(name, id) => _ = names.insert(name.clone(), *id),
            NameChange::Rename(from, to, id) => {
                names.remove(from);
                names.insert(to.clone(), *id);
            }
            NameChange::Remove(name) => _ = names.remove(name),
        }
    }

    /// Returns the names that the change affects.
    pub fn touches(&self) -> Vec<&Arc<str>> {
        match self {
            NameChange::Create(name, _) | NameChange::Remove(name) => vec![name],
            NameChange::Rename(from, to, _) => vec![from, to],
        }
    }

    pub fn op(&self) -> Op {
        match self {
            NameChange::Create(name, _) => Op::Create(name.clone()),
            NameChange::Rename(from, to, _) => Op::Rename(from.clone(), to.clone()),
            NameChange::Remove(name) => Op::Remove(name.clone()),
        }
    }
}

impl Content {
    pub fn new(name: Arc<str>, bytes: Vec<u8>) -> Self {
        Self {
            name,
            now: bytes.clone(),
            safe: bytes,
            changes: Vec::new(),
        }
    }

    fn change(&mut self, change: Change) {
        change.apply(&mut self.now, usize::MAX);
        self.changes.push(change);
    }

    fn write(&mut self, at: usize, bytes: &[u8]) {
        let inside = self.now.len().saturating_sub(at).min(bytes.len());
        if inside > 0 {
            let bytes = bytes[..inside].to_vec();
            self.change(Change::Overwrite { at, bytes });
        }
        if inside < bytes.len() {
            // The gap between the old end and the new bytes is zero-filled as part of the same
            // append.
            let mut tail = vec![0; at.saturating_sub(self.now.len())];
            tail.extend(&bytes[inside..]);
            self.change(Change::Append(tail));
        }
    }
}

impl State {
    /// Creates a state in which everything is durable.
    pub fn safe(files: BTreeMap<Id, Content>, names: Names) -> Self {
        State {
            next: files.keys().max().map_or(0, |last| last + 1),
            files,
            safe_names: names.clone(),
            names,
            ..State::default()
        }
    }

    pub fn id(&mut self, name: &str) -> io::Result<Id> {
        self.powered()?;
        let missing = || io::Error::new(ErrorKind::NotFound, format!("file {name} does not exist"));
        self.names.get(name).copied().ok_or_else(missing)
    }

    /// Returns an error if the power is off. Panics if the caller keeps ignoring that error or
    /// loops forever.
    pub fn powered(&mut self) -> io::Result<()> {
        self.calls += 1;
        self.refused += u64::from(self.off);
        if !std::thread::panicking() {
            assert!(
                self.refused < PATIENCE,
                "{PATIENCE} disk operations were attempted after the power failed: I/O errors \
                 must be propagated"
            );
            assert!(
                self.calls < LIMIT,
                "stopped after {LIMIT} disk operations. Is there an infinite loop?"
            );
        }
        if self.off {
            Err(io::Error::other("the power is off"))
        } else {
            Ok(())
        }
    }

    pub fn tell(&mut self, entry: Entry) {
        Arc::make_mut(&mut self.log).push(entry);
    }

    fn record(&mut self, op: Op) {
        self.counts.add(&op);
        self.tell(Entry::Op(op));
    }

    /// Returns an error if one is scheduled for this operation. Later operations are unaffected.
    fn granted(&mut self, op: &Op) -> io::Result<()> {
        self.asked += 1;
        if self.refuse_at != Some(self.asked) {
            return Ok(());
        }
        self.tell(Entry::Refused(op.clone()));
        Err(io::Error::other(format!("injected I/O error in {op}")))
    }

    /// Performs a change unless the power is off. If the power fails during this step, the change
    /// may or may not survive, but a sync never takes effect.
    fn step(&mut self, op: Op, apply: impl FnOnce(&mut State)) -> io::Result<()> {
        self.powered()?;
        self.granted(&op)?;
        self.steps += 1;
        self.off = self.fail_at == Some(self.steps);
        let is_sync = matches!(op, Op::Sync(_) | Op::SyncDir);
        self.record(op);
        if !(self.off && is_sync) {
            apply(self);
        }
        if self.off {
            Err(io::Error::other("the power failed"))
        } else {
            Ok(())
        }
    }

    pub fn create(&mut self, name: &str) -> io::Result<Id> {
        self.powered()?;
        if self.names.contains_key(name) {
            let text = format!("file {name} already exists");
            return Err(io::Error::new(ErrorKind::AlreadyExists, text));
        }
        let (name, id): (Arc<str>, Id) = (name.into(), self.next);
        self.next += 1;
        let content = Content::new(name.clone(), Vec::new());
        self.step(Op::Create(name.clone()), |state| {
            state.files.insert(id, content);
            state.rename_by(NameChange::Create(name, id));
        })?;
        Ok(id)
    }

    pub fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        let id = self.id(from)?;
        let (from, to): (Arc<str>, Arc<str>) = (from.into(), to.into());
        self.step(Op::Rename(from.clone(), to.clone()), |state| {
            state
                .files
                .entry(id)
                .and_modify(|file| file.name = to.clone());
            state.rename_by(NameChange::Rename(from, to, id));
        })
    }

    pub fn remove(&mut self, name: &str) -> io::Result<()> {
        self.id(name)?;
        let name: Arc<str> = name.into();
        self.step(Op::Remove(name.clone()), |state| {
            state.rename_by(NameChange::Remove(name));
        })
    }

    fn rename_by(&mut self, change: NameChange) {
        change.apply(&mut self.names);
        self.name_changes.push(change);
    }

    pub fn sync_dir(&mut self) -> io::Result<()> {
        self.step(Op::SyncDir, |state| {
            state.safe_names = state.names.clone();
            state.name_changes.clear();
        })
    }

    /// Returns the contents of an open file, which remain available after it is unlinked.
    pub fn content(&self, id: Id) -> &Content {
        &self.files[&id]
    }

    fn content_mut(&mut self, id: Id) -> &mut Content {
        self.files.get_mut(&id).expect("files are never dropped")
    }

    pub fn read(&mut self, id: Id, at: u64, len: Option<usize>) -> io::Result<Vec<u8>> {
        self.powered()?;
        let file = self.content(id);
        let (name, start) = (file.name.clone(), offset(at)?);
        let len = len.unwrap_or(file.now.len().saturating_sub(start));
        let part = start
            .checked_add(len)
            .and_then(|end| file.now.get(start..end));
        let Some(bytes) = part.map(<[u8]>::to_vec) else {
            let text = format!(
                "{name} is {} bytes long: reading {len} bytes at offset {at} goes past the end",
                file.now.len()
            );
            return Err(io::Error::new(ErrorKind::UnexpectedEof, text));
        };
        let len = len as u64;
        let op = Op::Read {
            file: name,
            at,
            len,
        };
        self.granted(&op)?;
        self.record(op);
        Ok(bytes)
    }

    pub fn write(&mut self, id: Id, at: Option<u64>, bytes: &[u8]) -> io::Result<u64> {
        let file = self.content(id);
        let at = at.unwrap_or(file.now.len() as u64);
        let start = offset(at)?;
        let (file, len) = (file.name.clone(), bytes.len() as u64);
        self.step(Op::Write { file, at, len }, |state| {
            state.content_mut(id).write(start, bytes);
        })?;
        Ok(at)
    }

    pub fn truncate(&mut self, id: Id, len: u64) -> io::Result<()> {
        self.powered()?;
        let file = self.content(id);
        let (name, now) = (file.name.clone(), file.now.len());
        if len > now as u64 {
            let text = format!("{name} is {now} bytes long, and truncate cannot extend it");
            return Err(io::Error::new(ErrorKind::InvalidInput, text));
        }
        self.step(Op::Truncate { file: name, len }, |state| {
            if (len as usize) < now {
                state.content_mut(id).change(Change::Cut(len as usize));
            }
        })
    }

    pub fn sync(&mut self, id: Id) -> io::Result<()> {
        let name = self.content(id).name.clone();
        self.step(Op::Sync(name), |state| {
            let file = state.content_mut(id);
            file.safe = file.now.clone();
            file.changes.clear();
        })
    }
}

/// Files are limited to 1 GiB. A larger offset was almost certainly read from corrupt data.
fn offset(at: u64) -> io::Result<usize> {
    if at > 1 << 30 {
        let text = format!("offset {at} exceeds the maximum file size");
        return Err(io::Error::new(ErrorKind::InvalidInput, text));
    }
    Ok(at as usize)
}
