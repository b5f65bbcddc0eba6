pub const HEADER: usize = 16;
/// Every payload size is a multiple of this.
const GRANULARITY: usize = 8;

#[derive(Debug, PartialEq, Eq)]
pub struct BadFree;

/// A block spans `start..end`, including its header. Its payload is `start + HEADER..end`.
#[derive(Clone, Copy, Debug)]
pub struct Block {
    pub start: usize,
    pub end: usize,
    pub used: bool,
}

pub struct Heap<'a> {
    pub bytes: &'a mut [u8],
}

impl<'a> Heap<'a> {
    /// Given: creates a heap with one free block. The length must be a multiple of 8 and at least
    /// `HEADER`.
    pub fn new(bytes: &'a mut [u8]) -> Self {
        let mut heap = Self { bytes };
        heap.mark(0, heap.bytes.len(), false);
        heap
    }

    /// Given: writes a header at `start`, which makes `start..end` one block.
    fn mark(&mut self, start: usize, end: usize, used: bool) {
        assert!(
            start + HEADER <= end,
            "expected room for a header, got the block {start}..{end}"
        );
        let words = [(end - start) as u64, u64::from(used)].map(u64::to_le_bytes);
        self.bytes[start..start + HEADER].copy_from_slice(words.as_flattened());
    }

    /// Given: reads the header at `start`. Returns `None` at the end of the slice.
    fn block(&self, start: usize) -> Option<Block> {
        let header = self.bytes.get(start..)?.get(..HEADER)?;
        let len = u64::from_le_bytes(*header.first_chunk()?) as usize;
        assert!(
            (HEADER..=self.bytes.len() - start).contains(&len),
            "expected a header at {start}, got other bytes"
        );
        Some(Block {
            start,
            end: start + len,
            used: header[8] != 0,
        })
    }

    /// Given: iterates over all blocks in address order.
    pub fn blocks(&self) -> impl Iterator<Item = Block> {
        std::iter::successors(self.block(0), |block| self.block(block.end))
    }

    /// Finds the allocated block whose payload starts at `offset`. It walks the list, because the
    /// bytes before an invalid offset could be user data that only looks like a header.
    fn allocated_block(&self, offset: usize) -> Option<Block> {
        self.blocks().find(|b| b.used && b.start + HEADER == offset)
    }

    /// Returns the first free block (hole) that can hold the payload, and the payload's offset.
    fn first_fit(&self, size: usize, align: usize) -> Option<(Block, usize)> {
        for hole in self.blocks().filter(|block| !block.used) {
            let mut offset = hole.start + HEADER;
            if !offset.is_multiple_of(align) {
                // The padding becomes a free block, so it needs room for a header of its own.
                offset = (offset + HEADER).checked_next_multiple_of(align)?;
            }
            if offset.checked_add(size)? <= hole.end {
                return Some((hole, offset));
            }
        }
        None
    }

    pub fn alloc(&mut self, size: usize, align: usize) -> Option<usize> {
        let size = size.checked_next_multiple_of(GRANULARITY)?;
        let (hole, offset) = self.first_fit(size, align)?;

        // Split off the alignment padding.
        let start = offset - HEADER;
        if start > hole.start {
            self.mark(hole.start, start, false);
        }

        // Split off the remainder, unless it is too small to hold a header.
        let mut end = offset + size;
        if hole.end - end >= HEADER {
            self.mark(end, hole.end, false);
        } else {
            end = hole.end;
        }

        self.mark(start, end, true);
        Some(offset)
    }

    pub fn free(&mut self, offset: usize) -> Result<(), BadFree> {
        let block = self.allocated_block(offset).ok_or(BadFree)?;

        let left = self.blocks().find(|b| b.end == block.start && !b.used);
        let right = self.block(block.end).filter(|b| !b.used);

        // Coalesce with the free neighbors, or the heap would fragment into ever smaller blocks.
        let start = left.unwrap_or(block).start;
        let end = right.unwrap_or(block).end;
        self.mark(start, end, false);
        Ok(())
    }

    pub fn realloc(&mut self, offset: usize, size: usize, align: usize) -> Option<usize> {
        let old_size = self.allocated_block(offset)?.end - offset;
        if size <= old_size && offset.is_multiple_of(align) {
            return Some(offset);
        }

        // Allocate before freeing, so that a failure leaves the old block intact.
        let new_offset = self.alloc(size, align)?;
        let new_size = self.allocated_block(new_offset)?.end - new_offset;
        let contents = offset..offset + old_size.min(new_size);
        self.bytes.copy_within(contents, new_offset);

        self.free(offset).ok()?;
        Some(new_offset)
    }
}

#[cfg(test)]
mod tests;
