//! The disk API, both for the code under test and for tests.

use crate::log::{Counts, Entry, Op, story};
use crate::state::{Id, State};
use crate::survive::{Survival, survivors};
use std::fmt;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A disk with a single flat directory. Clones refer to the same disk.
#[derive(Clone, Default)]
pub struct Disk(Arc<Mutex<State>>);

/// An open file. Clones refer to the same file, and it remains readable after it is unlinked.
#[derive(Clone)]
pub struct File {
    disk: Disk,
    id: Id,
}

/// Operations for the code under test.
impl Disk {
    /// Creates an empty disk.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates an empty file. Fails if the file already exists.
    pub fn create(&self, name: &str) -> io::Result<File> {
        let id = self.state().create(name)?;
        Ok(self.file(id))
    }

    /// Opens a file. Fails with [`NotFound`](io::ErrorKind::NotFound) if it does not exist.
    pub fn open(&self, name: &str) -> io::Result<File> {
        let id = self.state().id(name)?;
        Ok(self.file(id))
    }

    /// Returns whether the file exists.
    pub fn exists(&self, name: &str) -> io::Result<bool> {
        let mut state = self.state();
        state.powered()?;
        Ok(state.names.contains_key(name))
    }

    /// Returns the names of all files, sorted.
    pub fn list(&self) -> io::Result<Vec<String>> {
        let mut state = self.state();
        state.powered()?;
        Ok(state.names.keys().map(|name| name.to_string()).collect())
    }

    /// Renames a file, replacing any existing file named `to`.
    pub fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        self.state().rename(from, to)
    }

    /// Removes a file. Fails with [`NotFound`](io::ErrorKind::NotFound) if it does not exist.
    pub fn remove(&self, name: &str) -> io::Result<()> {
        self.state().remove(name)
    }

    /// Makes all earlier `create`, `rename` and `remove` calls durable, like `fsync` on a
    /// directory.
    pub fn sync_dir(&self) -> io::Result<()> {
        self.state().sync_dir()
    }
}

/// Operations for tests. They are not counted, and they work after a power failure.
impl Disk {
    /// Schedules a power failure during the `step`th change from now, where 1 is the next one.
    /// Every operation except opening, listing and reading counts as a change.
    pub fn fail_at(&self, step: u64) {
        let mut state = self.state();
        state.fail_at = Some(state.steps + step);
    }

    /// Cuts the power now, after the last operation.
    pub fn fail(&self) {
        self.state().off = true;
    }

    /// Injects an I/O error into the `step`th read or change from now, where 1 is the next one.
    /// That operation has no effect. The power stays on, and later operations succeed. Replaces any
    /// error scheduled earlier.
    pub fn refuse_at(&self, step: u64) {
        let mut state = self.state();
        state.refuse_at = Some(state.asked + step);
    }

    /// Returns whether the error scheduled by [`refuse_at`](Disk::refuse_at) has occurred.
    pub fn has_refused(&self) -> bool {
        let state = self.state();
        state.refuse_at.is_some_and(|step| step <= state.asked)
    }

    /// Returns whether the power has failed.
    pub fn has_failed(&self) -> bool {
        self.state().off
    }

    /// Returns the disk as it would be found after a crash. The original is unchanged.
    pub fn after_crash(&self, survival: Survival) -> Disk {
        Disk::of(survivors(&self.state(), survival))
    }

    /// Returns an independent disk with the same files, all of them durable.
    pub fn copy(&self) -> Disk {
        let copy = self.after_crash(Survival::Everything);
        copy.state().history.clear();
        copy
    }

    /// Returns the number of unsynced changes, which may or may not survive a crash.
    pub fn unsynced(&self) -> usize {
        let state = self.state();
        let bytes = state.files.values().map(|file| file.changes.len());
        state.name_changes.len() + bytes.sum::<usize>()
    }

    /// Returns the number of changes so far. Each one is a possible crash point.
    pub fn steps(&self) -> u64 {
        self.state().steps
    }

    /// Returns the I/O counts so far.
    pub fn counts(&self) -> Counts {
        self.state().counts
    }

    /// Runs `f` and returns its result and the I/O it performed on this disk.
    pub fn measure<R>(&self, f: impl FnOnce() -> R) -> (R, Counts) {
        let before = self.counts();
        let result = f();
        (result, self.counts().since(&before))
    }

    /// Returns all operations so far, in order.
    pub fn operations(&self) -> Vec<Op> {
        let state = self.state();
        let ops = state.log.iter().filter_map(|entry| match entry {
            Entry::Op(op) => Some(op.clone()),
            Entry::Note(_) | Entry::Refused(_) => None,
        });
        ops.collect()
    }

    /// Returns a file's current contents, or `None` if it does not exist.
    pub fn peek(&self, name: &str) -> Option<Vec<u8>> {
        let state = self.state();
        let id = state.names.get(name)?;
        Some(state.content(*id).now.clone())
    }

    /// Returns the total size of all files in bytes.
    pub fn size(&self) -> u64 {
        let state = self.state();
        let sizes = state.names.values().map(|id| state.content(*id).now.len());
        sizes.sum::<usize>() as u64
    }

    /// Records what the test does next. [`story`](Disk::story) shows the note before the operations
    /// that follow it.
    pub fn note(&self, what: impl fmt::Display) {
        let note = what.to_string().into();
        self.state().tell(Entry::Note(note));
    }

    /// Returns the disk's history for a failure message: notes, changes, crashes and what survived
    /// each crash.
    pub fn story(&self) -> String {
        let state = self.state();
        let chapters = state.history.iter().map(|chapter| chapter.to_string());
        let mut text = chapters.collect::<String>() + &story(&state.log);
        if state.off {
            text += "\n  power failed";
        }
        if state.off && state.fail_at == Some(state.steps) {
            text += &format!(" during the last operation above (change {})", state.steps);
        }
        text
    }

    pub(crate) fn of(state: State) -> Disk {
        Disk(Arc::new(Mutex::new(state)))
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn file(&self, id: Id) -> File {
        let disk = self.clone();
        File { disk, id }
    }
}

impl fmt::Debug for Disk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = self.state();
        let files = state.names.iter();
        let sizes = files.map(|(name, id)| (name, state.content(*id).now.len()));
        f.debug_map().entries(sizes).finish()
    }
}

impl File {
    /// Appends bytes and returns the offset at which they start.
    pub fn append(&self, bytes: &[u8]) -> io::Result<u64> {
        self.disk.state().write(self.id, None, bytes)
    }

    /// Writes bytes at an offset, extending the file if necessary. Any gap is filled with zeros.
    pub fn write_at(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        self.disk.state().write(self.id, Some(at), bytes)?;
        Ok(())
    }

    /// Reads `len` bytes at an offset. Fails with [`UnexpectedEof`](io::ErrorKind::UnexpectedEof)
    /// if the file is too short.
    pub fn read_at(&self, at: u64, len: usize) -> io::Result<Vec<u8>> {
        self.disk.state().read(self.id, at, Some(len))
    }

    /// Reads the whole file in one operation.
    pub fn read(&self) -> io::Result<Vec<u8>> {
        self.disk.state().read(self.id, 0, None)
    }

    /// Returns the file's length in bytes.
    pub fn len(&self) -> io::Result<u64> {
        let mut state = self.disk.state();
        state.powered()?;
        Ok(state.content(self.id).now.len() as u64)
    }

    /// Returns whether the file is empty.
    pub fn is_empty(&self) -> io::Result<bool> {
        Ok(self.len()? == 0)
    }

    /// Truncates the file to `len` bytes, which must not exceed its current length.
    pub fn truncate(&self, len: u64) -> io::Result<()> {
        self.disk.state().truncate(self.id, len)
    }

    /// Makes the contents and length durable, like `fsync`. A new file's name also needs
    /// [`sync_dir`](Disk::sync_dir).
    pub fn sync(&self) -> io::Result<()> {
        self.disk.state().sync(self.id)
    }

    /// Returns the file's most recent name.
    pub fn name(&self) -> String {
        self.disk.state().content(self.id).name.to_string()
    }
}

impl fmt::Debug for File {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "File({})", self.name())
    }
}
