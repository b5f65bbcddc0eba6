use counted::CountedBox;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::str::Chars;

/// A set of weighted words.
#[derive(Default)]
pub struct Trie {
    root: Node,
}

/// The node for one prefix.
#[derive(Default)]
struct Node {
    /// The weight of this prefix, if it is itself a word.
    weight: Option<u32>,
    /// The maximum weight of any word with this prefix, including the prefix itself.
    best: Option<u32>,
    /// The child node for each possible next character. A `CountedBox` is a `Box` that counts
    /// accesses.
    children: BTreeMap<char, CountedBox<Node>>,
}

impl Node {
    /// Recomputes `best` after a change to this node or one of its children.
    fn refresh(&mut self) {
        // Start from scratch instead of only raising `best`, because a weight may have dropped.
        // `None` is less than any `Some`, so `max` ignores it.
        self.best = self.weight;
        for child in self.children.values() {
            self.best = self.best.max(child.best);
        }
    }

    /// Sets the weight of the word that continues from this node with `rest`. Returns its previous
    /// weight.
    fn insert(&mut self, mut rest: Chars, weight: u32) -> Option<u32> {
        let old = match rest.next() {
            None => self.weight.replace(weight),
            Some(c) => {
                let entry = self.children.entry(c);
                let child = entry.or_insert_with(|| CountedBox::new(Node::default()));
                child.insert(rest, weight)
            }
        };

        // Even an existing word's new weight can change `best` in every node on its path.
        self.refresh();
        old
    }

    /// Removes the word that continues from this node with `rest`. Returns its previous weight.
    fn remove(&mut self, mut rest: Chars) -> Option<u32> {
        let old = match rest.next() {
            None => self.weight.take()?,
            Some(c) => {
                let child = self.children.get_mut(&c)?;
                let old = child.remove(rest)?;
                // No word ends at or below this child.
                if child.best.is_none() {
                    self.children.remove(&c);
                }
                old
            }
        };

        self.refresh();
        Some(old)
    }
}

impl Trie {
    /// Creates an empty trie.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a word or changes its weight. Returns its previous weight.
    pub fn insert(&mut self, word: &str, weight: u32) -> Option<u32> {
        self.root.insert(word.chars(), weight)
    }

    /// Removes a word. Returns its previous weight.
    pub fn remove(&mut self, word: &str) -> Option<u32> {
        self.root.remove(word.chars())
    }

    /// Returns the top `k` words that start with `prefix`, by descending weight and then
    /// alphabetically.
    pub fn complete(&self, prefix: &str, k: usize) -> Vec<(String, u32)> {
        let mut start = &self.root;
        for c in prefix.chars() {
            match start.children.get(&c) {
                Some(child) => start = child,
                None => return Vec::new(),
            }
        }

        // This is a best-first search. The max-heap orders candidates by the highest weight they
        // can yield, and then alphabetically. A subtree never comes after one of its own words,
        // because its text is a prefix of theirs. The third field is a subtree's index in `nodes`,
        // or `None` for a word.
        let mut queue = BinaryHeap::new();
        let mut nodes = vec![start];
        if let Some(best) = start.best {
            queue.push((best, Reverse(prefix.to_string()), Some(0)));
        }

        let mut found = Vec::new();
        while found.len() < k
            && let Some((weight, Reverse(text), subtree)) = queue.pop()
        {
            let Some(index) = subtree else {
                // Nothing left in the queue can beat this word.
                found.push((text, weight));
                continue;
            };

            let node = nodes[index];
            for (c, child) in &node.children {
                if let Some(best) = child.best {
                    queue.push((best, Reverse(format!("{text}{c}")), Some(nodes.len())));
                    nodes.push(child);
                }
            }

            // The node's own word waits its turn, because a longer word may have a higher weight.
            if let Some(weight) = node.weight {
                queue.push((weight, Reverse(text), None));
            }
        }
        found
    }

    /// Provided. Returns the number of nodes, not counting the root.
    pub fn node_count(&self) -> usize {
        count(&self.root) - 1
    }
}

fn count(node: &Node) -> usize {
    1 + node
        .children
        .values()
        .map(|child| count(child))
        .sum::<usize>()
}

#[cfg(test)]
mod tests;
