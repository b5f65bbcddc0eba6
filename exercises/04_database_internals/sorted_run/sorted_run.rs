//! # SSTable with a sparse index and a Bloom filter
//!
//! Storage engines that never update a file in place (RocksDB, Cassandra, HBase) write their
//! entries once, in sorted order, and from then on only read them. Such a file is called a sorted
//! run, or SSTable. A point lookup should cost at most one disk read, and a lookup of a missing key
//! should cost none.
//!
//! Implement `Run` and the two operations of its Bloom filter. `disk.write(entries)` writes a block
//! and returns its block number, `disk.read(number)` returns a block's entries, and `disk.size()`
//! is the number of entries that fit in a block. The tests count reads and writes.
//!
//! 1. `write` receives entries in ascending key order, with no duplicate keys. It fills one block
//!    after another and writes each block once. Only the last block may be partially full. The run
//!    keeps only the filter and each block's number and first key in memory.
//! 2. `get` returns the entry for a key. A tombstone, which marks a key as deleted, is an entry
//!    like any other.
//! 3. A lookup reads at most one block: the last block whose first key is less than or equal to the
//!    key. A key that is smaller than every key in the run causes no reads.
//! 4. The filter contains every key in the run. It rejects at least 95% of other keys, and no block
//!    is read for a rejected key. `insert` sets all of a key's positions, so if any position is
//!    clear, the key was never inserted.
//! 5. `scan` returns the entries whose keys are in the inclusive range, in ascending order. It
//!    reads only blocks that could contain such entries, and reads each of them once. It's lazy: it
//!    doesn't read a block until the caller asks for that block's first entry.
//!
//! Example with two entries per block and the keys 10, 20, 30, 40, 50:
//!
//! ```text
//! blocks         [10 20] [30 40] [50]         first keys 10, 30, 50
//! get(40)        reads [30 40]
//! get(5)         reads nothing
//! scan(20..=30)  reads [10 20] and [30 40]
//! ```
//!
//! How it's tested: the tests check examples for each rule, plus 200 random runs whose lookups and
//! scans are all compared against a `BTreeMap`. They also count disk reads and writes and measure a
//! run's memory usage. In a run of 1,000 keys, 2,000 lookups of missing keys may read at most 100
//! blocks.

use counted::Blocks;
use std::ops::RangeInclusive;

/// What a run stores for a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Value(String),
    /// The key was deleted.
    Tombstone,
}

/// A disk whose blocks store keys and their entries.
pub type Disk = Blocks<(u64, Entry)>;

/// An immutable sorted run (SSTable) on disk.
pub struct Run {
    /// The block numbers, in key order.
    blocks: Vec<usize>,
    /// The sparse index: the first key of each block.
    first_keys: Vec<u64>,
    filter: Bloom,
}

impl Run {
    /// Writes a run from entries in ascending key order.
    pub fn write(entries: impl Iterator<Item = (u64, Entry)>, disk: &Disk) -> Run {
        todo!(
            "step 1: fill one block at a time, record its first key, and add all keys to the filter"
        )
    }

    /// Returns the entry for a key.
    pub fn get(&self, key: u64, disk: &Disk) -> Option<Entry> {
        todo!("step 2: check the filter, find the block in the sparse index, read it and search it")
    }

    /// Returns the entries whose keys are in the range, in ascending order.
    pub fn scan<'a>(
        &'a self,
        range: RangeInclusive<u64>,
        disk: &'a Disk,
    ) -> Box<dyn Iterator<Item = (u64, Entry)> + 'a> {
        todo!(
            "step 3: which blocks could contain keys in the range? Read them lazily, one at a time, \
             and wrap the iterator in `Box::new`"
        )
    }
}

/// A Bloom filter, which can tell that a key was definitely never inserted.
pub struct Bloom {
    bits: Vec<bool>,
}

impl Bloom {
    /// Given: creates an empty filter with ten bits per key.
    fn for_keys(keys: usize) -> Bloom {
        Bloom {
            bits: vec![false; 10 * keys + 1],
        }
    }

    /// Given: returns a key's seven positions, derived from two independent halves of one hash
    /// (double hashing).
    fn positions(&self, key: u64) -> impl Iterator<Item = usize> + use<> {
        let mut hash = key.wrapping_add(0x9e37_79b9_7f4a_7c15);
        hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        hash ^= hash >> 31;
        let (start, step) = (hash & 0xffff_ffff, hash >> 32 | 1);
        let bits = self.bits.len() as u64;
        (0..7).map(move |i| ((start + i * step) % bits) as usize)
    }

    /// Adds a key.
    fn insert(&mut self, key: u64) {
        todo!("step 4: set all of the key's positions")
    }

    /// Returns whether the key may have been inserted. `false` means that it definitely wasn't.
    fn may_hold(&self, key: u64) -> bool {
        todo!("step 5: are all of the key's positions set?")
    }
}

#[cfg(test)]
mod tests;
