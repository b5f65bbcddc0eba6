//! # Compressed bitmaps with run-length encoding
//!
//! A table has ten million orders and four statuses. An analytical (OLAP) database keeps one bitmap
//! per status, with one bit per row, and evaluates "paid or refunded" with a bitwise OR.
//! Uncompressed, each bitmap would take 1.25 MB. But the rows come in long runs with the same
//! status, and run-length encoding (RLE) stores a run as just two numbers. This exercise is a
//! simplified version of the WAH and EWAH formats.
//!
//! A `Bitmap` is a list of words, each of which represents one or more groups of 64 bits. A
//! `Literal` stores one group verbatim. A `Fill` represents a number of groups whose bits are all
//! the same.
//!
//! 1. The first bit of a group is the least significant bit of its literal. After `push(true, 1)`,
//!    `push(false, 2)` and `push(true, 1)`, there is one word, `Literal(0b1001)`.
//! 2. Every bitmap has exactly one (canonical) encoding. A group of 64 identical bits is always a
//!    fill, never a literal, and two fills of the same bit are never adjacent. An incomplete last
//!    group is always a literal, and its bits past the end are 0.
//! 3. `push` appends `count` identical bits. Its running time depends on the number of words, not
//!    the number of bits.
//! 4. `combine` returns the result of applying `op` to two bitmaps. `op` is a bitwise operation,
//!    and it may turn zeros into ones. `combine` works directly on the compressed words, so it
//!    calls `op` at most once for each word in the two bitmaps. `and` and `or` are built on it.
//! 5. `not` inverts the bits up to the end of the bitmap, and none past it.
//! 6. `count_ones` counts the set bits, in time that depends on the number of words, not bits.
//!    `ones` returns their positions in ascending order, and spends no time on the zeros in a fill.
//!
//! Example with 200 bits:
//!
//! ```text
//! push(false, 130), push(true, 70)     Fill { bit: false, groups: 2 }     bits 0 to 127
//!                                      Literal(0xffff_ffff_ffff_fffc)     bits 128 to 191
//!                                      Literal(0b1111_1111)               bits 192 to 199
//! ```
//!
//! How it's tested: the tests run examples for each rule and compare 400 random pairs of bitmaps
//! against a plain `Vec<bool>`, with lengths that are multiples of 64 or off by one. Other tests
//! use bitmaps of 2^40 bits, which you can process within the two-second limit only if you never
//! decompress them. The tests count the calls to `op`. The private function stubs are only
//! suggestions.

/// One or more groups of 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// A run of `groups` groups in which every bit is `bit`.
    Fill { bit: bool, groups: usize },
    /// One group.
    Literal(u64),
}

/// A compressed sequence of bits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bitmap {
    words: Vec<Word>,
    /// The number of bits.
    len: usize,
}

impl Bitmap {
    /// Appends `count` complete groups, each equal to `group`. The bitmap must end on a group
    /// boundary.
    fn append(&mut self, group: u64, count: usize) {
        todo!(
            "step 1: append literals one at a time; uniform groups become a fill or extend the \
             last one"
        )
    }

    /// Appends `count` copies of `bit`.
    pub fn push(&mut self, bit: bool, count: usize) {
        todo!("step 2: complete the last group, then append whole groups, then the remainder")
    }

    /// Returns `op(a, b)` for the bits `a` of this bitmap and the bits `b` of another bitmap of the
    /// same length.
    pub fn combine(&self, other: &Bitmap, op: impl Fn(u64, u64) -> u64) -> Bitmap {
        todo!(
            "step 3: iterate over the runs of both bitmaps; consume as many groups as both runs \
             have left"
        )
    }

    /// Given: returns the bits that are set in both bitmaps.
    pub fn and(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a & b)
    }

    /// Given: returns the bits that are set in at least one bitmap.
    pub fn or(&self, other: &Bitmap) -> Bitmap {
        self.combine(other, |a, b| a | b)
    }

    /// Returns the complement of the bitmap.
    pub fn not(&self) -> Bitmap {
        todo!("step 4: a unary operation")
    }

    /// Returns the number of set bits.
    pub fn count_ones(&self) -> usize {
        todo!("step 5: how many set bits does a run contain?")
    }

    /// Returns the positions of the set bits in ascending order.
    pub fn ones(&self) -> Box<dyn Iterator<Item = usize> + '_> {
        todo!(
            "step 6: track the position where each word starts, and wrap the iterator in `Box::new`"
        )
    }
}

impl Word {
    /// Given: returns the word's 64-bit pattern and the number of groups it covers.
    fn run(self) -> (u64, usize) {
        match self {
            Word::Fill { bit: true, groups } => (u64::MAX, groups),
            Word::Fill { bit: false, groups } => (0, groups),
            Word::Literal(group) => (group, 1),
        }
    }
}

/// Given: returns a mask with the lowest `n` bits set, for `n` up to 64.
fn low_bits(n: usize) -> u64 {
    u64::MAX.checked_shr(64 - n as u32).unwrap_or(0)
}

#[cfg(test)]
mod tests;
