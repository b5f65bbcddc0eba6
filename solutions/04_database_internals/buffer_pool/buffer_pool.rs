use std::collections::HashMap;

/// An unrealistically small page.
pub type Page = [u8; 8];
/// The ID of a page on disk.
pub type PageId = u64;
/// The index of a frame, which holds one page in memory.
pub type FrameId = usize;
/// A log sequence number. Later records have higher LSNs.
pub type Lsn = u64;

/// The storage that holds the pages.
pub trait Pages {
    /// Reads a page.
    fn read(&mut self, id: PageId) -> Page;
    /// Overwrites a page.
    fn write(&mut self, id: PageId, page: &Page);
}

/// The write-ahead log.
pub trait Log {
    /// Returns the LSN of the last durable record.
    fn flushed(&self) -> Lsn;
    /// Makes all records up to and including this LSN durable.
    fn flush(&mut self, up_to: Lsn);
}

/// Why a page cannot be pinned.
#[derive(Debug, PartialEq, Eq)]
pub enum PoolError {
    /// Every frame holds a pinned page.
    NoFreeFrame,
}

/// An in-memory cache of pages.
pub struct BufferPool<P, L> {
    pages: P,
    log: L,
    /// The frames that have been used so far.
    frames: Vec<Frame>,
    /// The maximum number of frames.
    capacity: usize,
    /// The page table: maps each page in memory to its frame.
    table: HashMap<PageId, FrameId>,
    clock: Clock,
}

struct Frame {
    id: PageId,
    page: Page,
    /// The pin count.
    pins: usize,
    /// The highest LSN of any change that isn't on disk yet, or `None` if the page is clean.
    dirty: Option<Lsn>,
}

impl<P: Pages, L: Log> BufferPool<P, L> {
    /// Creates a pool of empty frames.
    pub fn new(frames: usize, pages: P, log: L) -> Self {
        BufferPool {
            pages,
            log,
            frames: Vec::new(),
            capacity: frames,
            table: HashMap::new(),
            clock: Clock::new(frames),
        }
    }

    /// Loads a page into memory and keeps it there until it's unpinned.
    pub fn pin(&mut self, id: PageId) -> Result<FrameId, PoolError> {
        let frame = match self.table.get(&id) {
            Some(frame) => *frame,
            None => self.load_page(id)?,
        };

        // Count the pins, because several callers can hold the same page.
        self.frames[frame].pins += 1;
        self.clock.touch(frame);
        Ok(frame)
    }

    /// Reads a page into a free frame, evicting another page if necessary.
    fn load_page(&mut self, id: PageId) -> Result<FrameId, PoolError> {
        let frame = if self.frames.len() < self.capacity {
            self.frames.len()
        } else {
            let victim = self.clock.victim(|frame| self.frames[frame].pins > 0);
            let victim = victim.ok_or(PoolError::NoFreeFrame)?;

            // The victim's changes exist only in this frame, so save them before it is reused.
            self.write_back(victim);
            self.table.remove(&self.frames[victim].id);
            victim
        };

        let loaded = Frame {
            id,
            page: self.pages.read(id),
            pins: 0,
            dirty: None,
        };
        match self.frames.get_mut(frame) {
            Some(evicted) => *evicted = loaded,
            None => self.frames.push(loaded),
        }

        self.table.insert(id, frame);
        Ok(frame)
    }

    /// Releases a page. `dirtied_at` is the LSN of the caller's change, if it made one.
    pub fn unpin(&mut self, frame: FrameId, dirtied_at: Option<Lsn>) {
        let frame = &mut self.frames[frame];
        frame.pins -= 1;

        // Callers can unpin in any order, so keep the highest LSN. `None` is less than any `Some`,
        // so a reader never makes a dirty page clean.
        frame.dirty = frame.dirty.max(dirtied_at);
    }

    /// Writes a frame's page to disk if it's dirty.
    fn write_back(&mut self, frame: FrameId) {
        let frame = &mut self.frames[frame];
        if let Some(lsn) = frame.dirty.take() {
            // This is the WAL rule. If the page reached the disk first, a crash could leave a
            // change there with no log record to undo it.
            if self.log.flushed() < lsn {
                self.log.flush(lsn);
            }
            self.pages.write(frame.id, &frame.page);
        }
    }

    /// Writes every dirty page that isn't pinned.
    pub fn flush_all(&mut self) {
        for frame in 0..self.frames.len() {
            // A pinned page may be in the middle of a change.
            if self.frames[frame].pins == 0 {
                self.write_back(frame);
            }
        }
    }

    /// Given: returns the page in a pinned frame for reading.
    pub fn page(&self, frame: FrameId) -> &Page {
        &self.frames[frame].page
    }

    /// Given: returns the page in a pinned frame for writing.
    pub fn page_mut(&mut self, frame: FrameId) -> &mut Page {
        &mut self.frames[frame].page
    }
}

/// Given: chooses frames to evict with the second-chance algorithm, as in the previous exercise.
struct Clock {
    marks: Vec<bool>,
    hand: usize,
}

impl Clock {
    fn new(frames: usize) -> Self {
        Clock {
            marks: vec![false; frames],
            hand: 0,
        }
    }

    /// Records an access to a frame.
    fn touch(&mut self, frame: FrameId) {
        self.marks[frame] = true;
    }

    /// Returns the frame whose page should be evicted, or `None` if all frames are pinned.
    fn victim(&mut self, pinned: impl Fn(FrameId) -> bool) -> Option<FrameId> {
        for _ in 0..2 * self.marks.len() {
            let frame = self.hand;
            self.hand = (frame + 1) % self.marks.len();
            if !pinned(frame) && !std::mem::take(&mut self.marks[frame]) {
                return Some(frame);
            }
        }
        None
    }
}

#[cfg(test)]
mod tests;
