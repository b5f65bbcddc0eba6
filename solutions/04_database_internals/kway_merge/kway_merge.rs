use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// An iterator that merges several sorted runs into one sorted sequence.
pub struct Merge<K, V, I> {
    /// The runs, oldest first.
    runs: Vec<I>,
    /// The entries that have been consumed but not yet yielded, at most one per run.
    heads: BinaryHeap<Head<K, V>>,
}

/// An entry and the index of the run it came from.
struct Head<K, V> {
    key: K,
    value: V,
    run: usize,
}

/// Merges the runs, which are ordered oldest first.
pub fn merge<K: Ord, V, I: Iterator<Item = (K, V)>>(runs: Vec<I>) -> Merge<K, V, I> {
    let mut merge = Merge {
        heads: BinaryHeap::with_capacity(runs.len()),
        runs,
    };
    for run in 0..merge.runs.len() {
        merge.advance(run);
    }
    merge
}

impl<K: Ord, V, I: Iterator<Item = (K, V)>> Merge<K, V, I> {
    /// Pushes a run's next entry onto the heap, if there is one.
    fn advance(&mut self, run: usize) {
        if let Some((key, value)) = self.runs[run].next() {
            self.heads.push(Head { key, value, run });
        }
    }
}

impl<K: Ord, V, I: Iterator<Item = (K, V)>> Iterator for Merge<K, V, I> {
    type Item = (K, V);

    fn next(&mut self) -> Option<(K, V)> {
        let Head { key, value, run } = self.heads.pop()?;

        // Replace each popped head, so that every unfinished run stays in the heap.
        self.advance(run);

        // The newest version of a key is popped first. Discard its older versions, which are now at
        // the top of the heap.
        while let Some(older) = self.heads.peek()
            && older.key == key
        {
            let older_run = older.run;
            self.heads.pop();
            self.advance(older_run);
        }
        Some((key, value))
    }
}

/// `BinaryHeap` is a max-heap, so the head that must be popped first compares as the greatest.
impl<K: Ord, V> Ord for Head<K, V> {
    fn cmp(&self, other: &Self) -> Ordering {
        // The smallest key comes first, and the newest run wins a tie.
        let by_key = other.key.cmp(&self.key);
        by_key.then_with(|| self.run.cmp(&other.run))
    }
}

/// Given: all comparisons between heads delegate to `cmp`.
impl<K: Ord, V> PartialOrd for Head<K, V> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord, V> PartialEq for Head<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl<K: Ord, V> Eq for Head<K, V> {}

#[cfg(test)]
mod tests;
