// Given: an `Entry` has a `frame` and an `access` (`ReadOnly`, `Writable` or `CopyOnWrite`). `Pool`
// has these methods:
//
// - `new_table()`, `new_data()` and `copy_data(frame)` return a new frame with one owner.
// - `share(frame)` adds an owner and `release(frame)` removes one. A frame with no owners is freed.
// - `owners(frame)` returns the number of owners (the reference count).
// - `get(table, index)` and `set(table, index, entry)` access one of the 512 entries as an
//   `Option<Entry>`.
// - `entries(table)` returns a `Vec` of (index, entry) for the entries that are set.
pub mod pool;

use pool::{Access, Entry, Frame, Pool};
use std::collections::HashMap;

const PAGE: u64 = 4096;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    NotMapped,
    ReadOnly,
}

/// Given: returns the nine bits of a page number that select the entry at this level.
fn index(page: u64, level: u32) -> usize {
    (page >> (9 * level)) as usize % 512
}

pub struct AddressSpace<'a> {
    pool: &'a Pool,
    root: Frame,
    /// Cached level 0 entries, keyed by page number.
    tlb: HashMap<u64, Entry>,
}

// Given: the CPU's side.
impl<'a> AddressSpace<'a> {
    pub fn new(pool: &'a Pool) -> Self {
        Self {
            pool,
            root: pool.new_table(),
            tlb: HashMap::new(),
        }
    }

    /// Returns the table at this level on the path to a page.
    fn table(&self, page: u64, level: u32) -> Option<Frame> {
        let mut table = self.root;
        for above in (level + 1..4).rev() {
            table = self.pool.get(table, index(page, above))?.frame;
        }
        Some(table)
    }

    /// Walks the tables and returns the page's entry.
    fn walk(&self, page: u64) -> Option<Entry> {
        self.pool.get(self.table(page, 0)?, index(page, 0))
    }

    fn lookup(&mut self, page: u64) -> Result<Entry, Fault> {
        let entry = self.walk(page).filter(|_| page < 1 << 36);
        // A real CPU would skip the walk and trust the TLB. This one reports stale entries instead.
        if let Some(&cached) = self.tlb.get(&page) {
            assert!(
                Some(cached) == entry,
                "page {page}: expected {entry:?} in the TLB, got {cached:?}"
            );
        }
        let entry = entry.ok_or(Fault::NotMapped)?;
        self.tlb.insert(page, entry);
        Ok(entry)
    }

    pub fn read(&mut self, address: u64) -> Result<u8, Fault> {
        let entry = self.lookup(address / PAGE)?;
        Ok(self.pool.load(entry.frame, address % PAGE))
    }

    pub fn write(&mut self, address: u64, byte: u8) -> Result<(), Fault> {
        let page = address / PAGE;
        let mut entry = self.lookup(page)?;
        if entry.access == Access::CopyOnWrite {
            self.copy_on_write(page, entry.frame);
            entry = self.lookup(page)?;
        }
        if entry.access != Access::Writable {
            return Err(Fault::ReadOnly);
        }
        self.pool.store(entry.frame, address % PAGE, byte);
        Ok(())
    }
}

/// The levels run from this one down to 0, whose entries point to data frames.
const ROOT_LEVEL: u32 = 3;

impl AddressSpace<'_> {
    pub fn map(&mut self, page: u64, writable: bool) -> bool {
        if self.walk(page).is_some() {
            return false;
        }

        let access = if writable {
            Access::Writable
        } else {
            Access::ReadOnly
        };

        // Walk down from the root, creating the missing tables and finally the data frame.
        let mut table = self.root;
        for level in (0..=ROOT_LEVEL).rev() {
            let slot = index(page, level);
            let entry = self.pool.get(table, slot).unwrap_or_else(|| {
                let frame = if level == 0 {
                    self.pool.new_data()
                } else {
                    self.pool.new_table()
                };
                Entry { frame, access }
            });
            self.pool.set(table, slot, Some(entry));
            table = entry.frame;
        }
        true
    }

    pub fn unmap(&mut self, page: u64) -> bool {
        let Some(entry) = self.walk(page) else {
            return false;
        };

        // A cached entry would let the CPU keep using the frame after it is released.
        self.tlb.remove(&page);

        // Release the data frame, and then each table that this leaves empty. The root is never
        // released, because no entry points to it.
        let mut unused_frame = entry.frame;
        for level in 0..=ROOT_LEVEL {
            let table = self.table(page, level).expect("the page was mapped");
            self.pool.set(table, index(page, level), None);
            self.pool.release(unused_frame);
            if !self.pool.entries(table).is_empty() {
                break;
            }
            unused_frame = table;
        }
        true
    }

    pub fn fork(&mut self) -> Self {
        // Writable pages are about to become copy-on-write. A stale TLB entry would let the parent
        // write to a shared frame without a page fault.
        self.tlb.clear();
        Self {
            pool: self.pool,
            root: fork_table(self.pool, self.root, ROOT_LEVEL),
            tlb: HashMap::new(),
        }
    }

    /// Handles a write to a page whose `CopyOnWrite` entry points to `frame`.
    fn copy_on_write(&mut self, page: u64, mut frame: Frame) {
        // The last owner can take over the frame without copying it.
        if self.pool.owners(frame) > 1 {
            let shared = frame;
            frame = self.pool.copy_data(shared);
            self.pool.release(shared);
        }

        let table = self.table(page, 0).expect("the page is mapped");
        let access = Access::Writable;
        self.pool
            .set(table, index(page, 0), Some(Entry { frame, access }));

        // The TLB still holds the copy-on-write entry.
        self.tlb.remove(&page);
    }
}

/// Copies a table and the tables below it, and shares their data frames.
fn fork_table(pool: &Pool, table: Frame, level: u32) -> Frame {
    let copy = pool.new_table();
    for (slot, mut entry) in pool.entries(table) {
        if level > 0 {
            entry.frame = fork_table(pool, entry.frame, level - 1);
        } else {
            pool.share(entry.frame);
            // Write-protect the parent's entry too, or the child would see the parent's writes. A
            // read-only page must not become copy-on-write, which would allow writes.
            if entry.access == Access::Writable {
                entry.access = Access::CopyOnWrite;
                pool.set(table, slot, Some(entry));
            }
        }
        pool.set(copy, slot, Some(entry));
    }
    copy
}

/// Releases a table and everything below it. A shared frame survives for its other owners.
fn release_table(pool: &Pool, table: Frame, level: u32) {
    for (_, entry) in pool.entries(table) {
        match level {
            0 => pool.release(entry.frame),
            _ => release_table(pool, entry.frame, level - 1),
        }
    }
    pool.release(table);
}

impl Drop for AddressSpace<'_> {
    fn drop(&mut self) {
        // Given: a second panic while a failed test unwinds would abort the whole test run.
        if std::thread::panicking() {
            return;
        }
        release_table(self.pool, self.root, ROOT_LEVEL);
    }
}

#[cfg(test)]
mod tests;
