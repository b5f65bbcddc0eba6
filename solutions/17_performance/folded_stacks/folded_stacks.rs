use std::collections::{BTreeMap, HashMap, HashSet};

/// The number of times each stack was seen. Counts are never 0.
pub type Folded = BTreeMap<String, u64>;

pub fn fold(samples: &[Vec<&str>]) -> Folded {
    let mut folded = Folded::new();
    for sample in samples.iter().filter(|sample| !sample.is_empty()) {
        // A sample starts with the running function, but a folded stack starts with the root.
        let names: Vec<_> = sample.iter().rev().copied().collect();
        *folded.entry(names.join(";")).or_default() += 1;
    }
    folded
}

/// Returns each function's self count (it was running) and total count (it was on the stack).
pub fn self_and_total(folded: &Folded) -> HashMap<&str, (u64, u64)> {
    let mut counts: HashMap<&str, (u64, u64)> = HashMap::new();
    for (stack, count) in folded {
        let mut seen = HashSet::new();
        for (depth, name) in stack.rsplit(';').enumerate() {
            let (self_count, total_count) = counts.entry(name).or_default();
            // `rsplit` yields the running function first.
            if depth == 0 {
                *self_count += count;
            }
            // A recursive function appears several times in a stack, but counts once per sample.
            if seen.insert(name) {
                *total_count += count;
            }
        }
    }
    counts
}

pub fn regressions(before: &Folded, after: &Folded) -> Vec<(String, f64)> {
    // Compare shares rather than counts, because a longer recording has more samples everywhere.
    let before = self_shares(before);
    let mut increases = Vec::new();
    for (name, share) in self_shares(after) {
        let old_share = before.get(name).copied().unwrap_or(0.0);
        if share > old_share {
            increases.push((name.to_owned(), share - old_share));
        }
    }

    increases.sort_by(|(_, a), (_, b)| b.total_cmp(a));
    increases
}

/// Returns the fraction of all samples in which each function was running.
fn self_shares(folded: &Folded) -> BTreeMap<&str, f64> {
    let samples: u64 = folded.values().sum();
    self_and_total(folded)
        .into_iter()
        .map(|(name, (self_count, _))| (name, self_count as f64 / samples as f64))
        .collect()
}

#[cfg(test)]
mod tests;
