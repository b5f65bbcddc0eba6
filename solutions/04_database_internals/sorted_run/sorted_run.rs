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
        let mut blocks = Vec::new();
        let mut first_keys = Vec::new();
        let mut keys = Vec::new();
        let mut entries = entries.peekable();
        while let Some((first, _)) = entries.peek() {
            first_keys.push(*first);
            let block: Vec<_> = entries.by_ref().take(disk.size()).collect();
            keys.extend(block.iter().map(|(key, _)| *key));
            blocks.push(disk.write(block));
        }

        // The filter's size depends on the number of keys, which is only known now.
        let mut filter = Bloom::for_keys(keys.len());
        for key in keys {
            filter.insert(key);
        }

        Run {
            blocks,
            first_keys,
            filter,
        }
    }

    /// Returns the entry for a key.
    pub fn get(&self, key: u64, disk: &Disk) -> Option<Entry> {
        // The filter is in memory, so most missing keys cost no disk read.
        if !self.filter.may_hold(key) {
            return None;
        }

        // Only the last block that starts at or before the key can contain it.
        let blocks_started = self.first_keys.partition_point(|first| *first <= key);
        let block = self.blocks[blocks_started.checked_sub(1)?];

        let mut entries = disk.read(block);
        let index = entries.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        let (_, entry) = entries.swap_remove(index);
        Some(entry)
    }

    /// Returns the entries whose keys are in the range, in ascending order.
    pub fn scan<'a>(
        &'a self,
        range: RangeInclusive<u64>,
        disk: &'a Disk,
    ) -> Box<dyn Iterator<Item = (u64, Entry)> + 'a> {
        // The range can begin in the middle of a block, so include the last one that starts at or
        // before it.
        let blocks_started_by = |key| self.first_keys.partition_point(|first| first <= key);
        let from = blocks_started_by(range.start()).saturating_sub(1);
        let to = blocks_started_by(range.end());
        let blocks = if range.is_empty() {
            from..from
        } else {
            from..to
        };

        // `flat_map` is lazy, so a block is read only when the caller gets to it.
        let entries = self.blocks[blocks]
            .iter()
            .flat_map(|block| disk.read(*block))
            .filter(move |(key, _)| range.contains(key));
        Box::new(entries)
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
        for position in self.positions(key) {
            self.bits[position] = true;
        }
    }

    /// Returns whether the key may have been inserted. `false` means that it definitely wasn't.
    fn may_hold(&self, key: u64) -> bool {
        // Other keys may have set any of these bits, but one clear bit rules this key out.
        self.positions(key).all(|position| self.bits[position])
    }
}

#[cfg(test)]
mod tests;
