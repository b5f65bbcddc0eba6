//! A simulated block device that counts I/O.

use crate::counts::spend;
use std::cell::{Cell, RefCell};
use std::fmt;

/// A disk of blocks. Each block holds up to a fixed number of entries and is read and written as a
/// whole.
///
/// The disk counts reads and writes. A read returns a copy, so keep the copy if you want to avoid
/// reading the block again. Blocks are immutable. Block IDs are never reused, so using a stale ID
/// is detected.
pub struct Blocks<T> {
    size: usize,
    blocks: RefCell<Vec<Option<Vec<T>>>>,
    reads: Cell<usize>,
    writes: Cell<usize>,
}

impl<T: Clone> Blocks<T> {
    /// Creates an empty disk whose blocks hold up to `size` entries.
    pub const fn new(size: usize) -> Self {
        Blocks {
            size,
            blocks: RefCell::new(Vec::new()),
            reads: Cell::new(0),
            writes: Cell::new(0),
        }
    }

    /// Returns the maximum number of entries in a block.
    pub const fn size(&self) -> usize {
        self.size
    }

    /// Writes a new block and returns its ID.
    ///
    /// # Panics
    /// Panics if there are no entries or too many for one block.
    #[track_caller]
    pub fn write(&self, entries: Vec<T>) -> usize {
        spend(|c| c.moves += 1);

        let n = entries.len();
        let size = self.size;
        assert!(
            (1..=size).contains(&n),
            "a block must hold 1 to {size} entries, but {n} were written"
        );

        self.writes.set(self.writes.get() + 1);
        let mut blocks = self.blocks.borrow_mut();
        blocks.push(Some(entries));
        blocks.len() - 1
    }

    /// Returns a copy of a block's entries.
    ///
    /// # Panics
    /// Panics if block `id` does not exist.
    #[track_caller]
    pub fn read(&self, id: usize) -> Vec<T> {
        spend(|c| c.reads += 1);
        self.reads.set(self.reads.get() + 1);
        self.peek(id)
            .unwrap_or_else(|| panic!("read({id}): that block was freed or never written"))
    }

    /// Frees a block.
    ///
    /// # Panics
    /// Panics if block `id` does not exist.
    #[track_caller]
    pub fn free(&self, id: usize) {
        let block = self.blocks.borrow_mut().get_mut(id).and_then(Option::take);
        assert!(
            block.is_some(),
            "free({id}): that block was already freed or never written"
        );
    }

    /// Returns a block's entries, if it exists, without counting a read. For use by tests.
    pub fn peek(&self, id: usize) -> Option<Vec<T>> {
        self.blocks.borrow().get(id)?.clone()
    }

    /// Returns the number of blocks in use.
    pub fn len(&self) -> usize {
        self.blocks.borrow().iter().flatten().count()
    }

    /// Returns whether no blocks are in use.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the number of reads so far.
    pub fn reads(&self) -> usize {
        self.reads.get()
    }

    /// Returns the number of writes so far.
    pub fn writes(&self) -> usize {
        self.writes.get()
    }
}

/// Prints the blocks in use by ID, without counting a read.
impl<T: fmt::Debug> fmt::Debug for Blocks<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let blocks = self.blocks.borrow();
        let blocks = blocks.iter().enumerate();
        f.debug_map()
            .entries(blocks.filter_map(|(id, block)| Some((id, block.as_ref()?))))
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_prints_the_blocks_without_counting() {
        let disk = Blocks::new(2);
        let freed = disk.write(vec![crate::Counted::new(1)]);
        disk.write(vec![crate::Counted::new(2), crate::Counted::new(3)]);
        disk.free(freed);
        let (printed, counts) = crate::counts(|| format!("{disk:?}"));
        assert_eq!(printed, "{1: [2, 3]}");
        assert_eq!((counts, disk.reads()), (crate::Counts::default(), 0));
    }

    #[test]
    fn blocks_round_trip_and_io_is_counted() {
        let disk = Blocks::new(2);
        let (a, b) = (disk.write(vec!['a', 'b']), disk.write(vec!['c']));
        assert_eq!((disk.read(b), disk.read(a)), (vec!['c'], vec!['a', 'b']));
        assert_eq!((disk.reads(), disk.writes(), disk.len()), (2, 2, 2));
        disk.free(a);
        assert_eq!(disk.len(), 1);
        assert_eq!((disk.peek(a), disk.reads()), (None, 2));
        assert_eq!(disk.write(vec!['d']), 2, "the ID of a must not be reused");
    }

    #[test]
    #[should_panic(expected = "1 to 2 entries, but 3 were written")]
    fn catches_a_block_that_is_too_large() {
        Blocks::new(2).write(vec![1, 2, 3]);
    }

    #[test]
    #[should_panic(expected = "read(0): that block was freed")]
    fn catches_a_read_of_a_freed_block() {
        let disk = Blocks::new(2);
        let block = disk.write(vec![1]);
        disk.free(block);
        disk.read(block);
    }

    #[test]
    #[should_panic(expected = "free(0): that block was already freed")]
    fn catches_a_block_that_is_freed_twice() {
        let disk = Blocks::new(2);
        let block = disk.write(vec![1]);
        disk.free(block);
        disk.free(block);
    }
}
