use counted::Blocks;
use std::collections::{BTreeMap, BinaryHeap};
use std::ops::{Range, RangeInclusive};

/// What a run or the memtable stores for a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Value(String),
    /// The key was deleted.
    Tombstone,
}

/// A map from keys to strings, stored mostly on disk.
pub struct Lsm {
    memtable: BTreeMap<u64, Entry>,
    /// The sorted runs, oldest first.
    runs: Vec<Run>,
    disk: Disk,
}

impl Lsm {
    /// Creates an empty tree on an empty disk.
    pub fn new(disk: Disk) -> Self {
        Lsm {
            memtable: BTreeMap::new(),
            runs: Vec::new(),
            disk,
        }
    }

    /// Sets the value for `key`.
    pub fn put(&mut self, key: u64, value: String) {
        self.memtable.insert(key, Entry::Value(value));
    }

    /// Deletes a key, whether or not it exists.
    pub fn delete(&mut self, key: u64) {
        // Removing the key from the memtable would expose any older value in a run.
        self.memtable.insert(key, Entry::Tombstone);
    }

    /// Returns the value of a key.
    pub fn get(&self, key: u64) -> Option<String> {
        // Search from newest to oldest, and stop at the first entry. A tombstone ends the search
        // too, because it shadows all older values.
        let mut newest_first = self.runs.iter().rev();
        let entry = match self.memtable.get(&key) {
            Some(entry) => entry.clone(),
            None => newest_first.find_map(|run| run.get(key, &self.disk))?,
        };

        match entry {
            Entry::Value(value) => Some(value),
            Entry::Tombstone => None,
        }
    }

    /// Writes the memtable to disk as the newest run.
    pub fn flush(&mut self) {
        if self.memtable.is_empty() {
            return;
        }

        // Tombstones are written too, because they may shadow values in older runs.
        let entries = std::mem::take(&mut self.memtable).into_iter();
        self.runs.push(Run::write(entries, &self.disk));
    }

    /// Returns the keys in the range and their values, in ascending order.
    pub fn scan(&self, range: RangeInclusive<u64>) -> Vec<(u64, String)> {
        if range.is_empty() {
            // `BTreeMap::range` would panic if the start is after the end.
            return Vec::new();
        }

        // `merge` lets the last input win, so the memtable goes after the runs.
        let mut inputs: Vec<Box<dyn Iterator<Item = (u64, Entry)>>> = Vec::new();
        for run in &self.runs {
            inputs.push(Box::new(run.scan(range.clone(), &self.disk)));
        }
        let recent = self.memtable.range(range);
        inputs.push(Box::new(recent.map(|(key, entry)| (*key, entry.clone()))));

        // Drop tombstones only after the merge, in which they shadow the older values.
        let live = merge(inputs).filter_map(|(key, entry)| match entry {
            Entry::Value(value) => Some((key, value)),
            Entry::Tombstone => None,
        });
        live.collect()
    }

    /// Replaces adjacent runs with a single merged run.
    pub fn compact(&mut self, runs: Range<usize>) {
        let nothing_is_older = runs.start == 0;
        let scan_all = |run| Run::scan(run, 0..=u64::MAX, &self.disk);
        let inputs = self.runs[runs.clone()].iter().map(scan_all).collect();

        // Dropping a tombstone while an older run remains could bring a deleted key back.
        let must_keep = |entry: &Entry| *entry != Entry::Tombstone || !nothing_is_older;
        let entries = merge(inputs).filter(|(_, entry)| must_keep(entry));
        let merged = Run::write(entries, &self.disk);

        // The new run takes the place of the old ones, so newer runs still shadow it.
        let replacement = if merged.is_empty() {
            None
        } else {
            Some(merged)
        };
        for old in self.runs.splice(runs, replacement) {
            old.free(&self.disk);
        }
    }
}

// ---------------------------------------------------------------------------------------------
// Given: sorted runs

/// A disk whose blocks store keys and their entries.
pub type Disk = Blocks<(u64, Entry)>;

/// An immutable sorted run (SSTable) on disk.
struct Run {
    blocks: Vec<usize>,
    first_keys: Vec<u64>,
    filter: Bloom,
}

impl Run {
    /// Writes a run from entries in ascending key order.
    fn write(entries: impl Iterator<Item = (u64, Entry)>, disk: &Disk) -> Run {
        let (mut blocks, mut first_keys, mut keys) = (Vec::new(), Vec::new(), Vec::new());
        let mut entries = entries.peekable();
        while let Some((first, _)) = entries.peek() {
            first_keys.push(*first);
            let block: Vec<_> = entries.by_ref().take(disk.size()).collect();
            keys.extend(block.iter().map(|(key, _)| *key));
            blocks.push(disk.write(block));
        }
        Run {
            blocks,
            first_keys,
            filter: Bloom::of(&keys),
        }
    }

    /// Returns whether the run has no entries.
    fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    /// Returns the entry for a key. Reads at most one block.
    fn get(&self, key: u64, disk: &Disk) -> Option<Entry> {
        if !self.filter.may_hold(key) {
            return None;
        }
        let block = self.first_keys.partition_point(|first| *first <= key);
        let mut entries = disk.read(self.blocks[block.checked_sub(1)?]);
        let at = entries.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        Some(entries.swap_remove(at).1)
    }

    /// Returns the entries whose keys are in the range. Reads lazily, and only the blocks it needs.
    fn scan(&self, range: RangeInclusive<u64>, disk: &Disk) -> impl Iterator<Item = (u64, Entry)> {
        let not_above = |key| self.first_keys.partition_point(|first| first <= key);
        let to = not_above(range.end());
        let from = not_above(range.start()).saturating_sub(1).min(to);
        self.blocks[from..to]
            .iter()
            .flat_map(|block| disk.read(*block))
            .filter(move |(key, _)| range.contains(key))
    }

    /// Frees the run's blocks.
    fn free(self, disk: &Disk) {
        for block in self.blocks {
            disk.free(block);
        }
    }
}

/// A Bloom filter.
struct Bloom {
    bits: Vec<bool>,
}

impl Bloom {
    fn of(keys: &[u64]) -> Bloom {
        let mut bits = vec![false; 10 * keys.len() + 1];
        for key in keys {
            for position in Self::positions(*key, bits.len()) {
                bits[position] = true;
            }
        }
        Bloom { bits }
    }

    /// Returns whether the filter may contain this key. `false` means that it definitely doesn't.
    fn may_hold(&self, key: u64) -> bool {
        Self::positions(key, self.bits.len()).all(|position| self.bits[position])
    }

    fn positions(key: u64, bits: usize) -> impl Iterator<Item = usize> {
        let mut hash = key.wrapping_add(0x9e37_79b9_7f4a_7c15);
        hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        hash ^= hash >> 31;
        let (start, step) = (hash & 0xffff_ffff, hash >> 32 | 1);
        (0..7).map(move |i| ((start + i * step) % bits as u64) as usize)
    }
}

// ---------------------------------------------------------------------------------------------
// Given: merging

/// Merges sorted iterators, which are ordered oldest first. Yields each key once, with its newest
/// entry.
fn merge<I: Iterator<Item = (u64, Entry)>>(runs: Vec<I>) -> impl Iterator<Item = (u64, Entry)> {
    let mut runs: Vec<_> = runs.into_iter().map(Iterator::peekable).collect();
    // This max-heap pops the smallest key first, and breaks ties in favor of the newest run.
    let mut heads = BinaryHeap::new();
    for (age, run) in runs.iter_mut().enumerate() {
        heads.extend(run.peek().map(|(key, _)| (std::cmp::Reverse(*key), age)));
    }
    let mut last = None;
    std::iter::from_fn(move || {
        loop {
            let (key, age) = heads.pop()?;
            let entry = runs[age].next()?;
            let next = runs[age].peek();
            heads.extend(next.map(|(key, _)| (std::cmp::Reverse(*key), age)));
            if last.replace(key) != Some(key) {
                return Some(entry);
            }
        }
    })
}

#[cfg(test)]
mod tests;
