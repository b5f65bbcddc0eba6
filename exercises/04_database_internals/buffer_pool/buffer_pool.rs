//! # Buffer pool: pinning, dirty pages and the WAL rule
//!
//! A database works on pages in memory, in a fixed number of frames. The buffer pool loads a page
//! on request and keeps it in memory while it's pinned. When the frame is needed for another page,
//! the pool writes the old page back if it's dirty (modified). The pool also enforces the
//! write-ahead logging (WAL) rule: a page must never reach the disk before its log records do.
//!
//! Implement `BufferPool`. The `Clock` from the previous exercise is provided and chooses which
//! page to evict.
//!
//! 1. `pin` loads a page into a frame, unless it's already in one, and returns the frame. A page is
//!    never in two frames. Start with the frames that have never been used, lowest index first.
//!    After that, use the victim that the clock chooses. Every pin calls the clock's `touch` for
//!    the frame.
//! 2. A page stays in its frame until it has been unpinned as many times as it was pinned.
//! 3. `unpin(frame, Some(lsn))` means that the caller modified the page, and gives the log sequence
//!    number (LSN) of that change. `None` means that the caller only read it. Callers that hold the
//!    same page may unpin it in any order.
//! 4. A dirty page is written back once before its frame is reused for another page. A clean page
//!    is not written.
//! 5. A page is written only after the log has been flushed up to the highest LSN of its changes.
//!    A call never flushes the log further than the pages that it writes require.
//! 6. If all frames are pinned, calling `pin` for another page returns `NoFreeFrame`, and the pool
//!    keeps working as if the call had never happened.
//! 7. `flush_all` writes every dirty page that isn't pinned (a pinned page may be in the middle of
//!    a change). The pages it writes are clean afterward.
//!
//! Example with one frame: `pin(7)`, a change, `unpin(0, Some(31))`, `pin(8)`. The pool flushes the
//! log up to 31, writes page 7 and reads page 8.
//!
//! How it's tested: the tests run examples for each rule, plus 500 random traces. In a trace, reads
//! and writes must occur in the same order as in a reference implementation, every page must
//! contain what was last stored in it, and the log is checked before every write. The private
//! function stubs are only suggestions.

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
        todo!(
            "step 1: is the page in memory? Is there an unused frame? Which page is evicted, \
             and what must happen to it?"
        )
    }

    /// Releases a page. `dirtied_at` is the LSN of the caller's change, if it made one.
    pub fn unpin(&mut self, frame: FrameId, dirtied_at: Option<Lsn>) {
        todo!("step 2: an earlier caller may also have modified the page")
    }

    /// Writes a frame's page to disk if it's dirty.
    fn write_back(&mut self, frame: FrameId) {
        todo!("step 3: what must reach the disk before the page does?")
    }

    /// Writes every dirty page that isn't pinned.
    pub fn flush_all(&mut self) {
        todo!("step 4: go through the frames one by one")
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
