use counted::CountedBox;
use std::collections::BTreeMap;
use std::str::Chars;

/// A set of words.
#[derive(Default)]
pub struct Trie {
    root: Node,
}

/// The node for one prefix.
#[derive(Default)]
struct Node {
    /// Whether this prefix is itself a word.
    word: bool,
    /// The child node for each possible next character. A `CountedBox` is a `Box` that counts
    /// accesses.
    children: BTreeMap<char, CountedBox<Node>>,
}

impl Trie {
    /// Creates an empty set.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a word. Returns whether it is new.
    pub fn insert(&mut self, word: &str) -> bool {
        let mut node = &mut self.root;
        for c in word.chars() {
            let entry = node.children.entry(c);
            node = entry.or_insert_with(|| CountedBox::new(Node::default()));
        }

        let is_new = !node.word;
        node.word = true;
        is_new
    }

    /// Returns whether a word is present.
    pub fn contains(&self, word: &str) -> bool {
        let mut node = &self.root;
        for c in word.chars() {
            match node.children.get(&c) {
                Some(child) => node = child,
                None => return false,
            }
        }

        // The path also exists if this is only a prefix of a longer word.
        node.word
    }

    /// Removes a word. Returns whether it was present.
    pub fn remove(&mut self, word: &str) -> bool {
        remove(&mut self.root, word.chars())
    }

    /// Returns all words that match a pattern, in alphabetical order.
    pub fn matches(&self, pattern: &str) -> Vec<String> {
        let mut found = Vec::new();
        matches(&self.root, pattern.chars(), &mut String::new(), &mut found);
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

/// Removes a word from the subtree at `node` and prunes nodes that are no longer needed.
fn remove(node: &mut Node, mut rest: Chars) -> bool {
    let Some(c) = rest.next() else {
        let was_present = node.word;
        node.word = false;
        return was_present;
    };
    let Some(child) = node.children.get_mut(&c) else {
        return false;
    };

    let removed = remove(child, rest);

    // Prune as the recursion unwinds, because removing a node can leave its parent unneeded. A node
    // stays if it ends a word or leads to one.
    if !child.word && child.children.is_empty() {
        node.children.remove(&c);
    }
    removed
}

/// Collects the words below `node` that match the rest of the pattern. `path` is the node's prefix.
fn matches(node: &Node, mut rest: Chars, path: &mut String, found: &mut Vec<String>) {
    // All branches share one `path`, so undo each push after the recursion (backtracking).
    let mut visit_child = |c: char, child: &Node, rest: Chars| {
        path.push(c);
        matches(child, rest, path, found);
        path.pop();
    };

    match rest.next() {
        Some('?') => {
            // A `BTreeMap` iterates in key order, so the matches come out sorted.
            for (&c, child) in &node.children {
                visit_child(c, child, rest.clone());
            }
        }
        Some(c) => {
            if let Some(child) = node.children.get(&c) {
                visit_child(c, child, rest);
            }
        }
        // The pattern has ended, so longer words can't match.
        None if node.word => found.push(path.clone()),
        None => {}
    }
}

#[cfg(test)]
mod tests;
