/// A singly linked list in which each node owns the next one.
pub struct List<T> {
    head: Link<T>,
}

type Link<T> = Option<Box<Node<T>>>;

struct Node<T> {
    value: T,
    next: Link<T>,
}

impl<T> List<T> {
    /// Creates an empty list.
    pub fn new() -> Self {
        List { head: None }
    }

    /// Returns an iterator over the values, from front to back.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        std::iter::successors(self.head.as_deref(), |node| node.next.as_deref())
            .map(|node| &node.value)
    }

    /// Adds a value at the front.
    pub fn push_front(&mut self, value: T) {
        let next = self.head.take();
        self.head = Some(Box::new(Node { value, next }));
    }

    /// Removes and returns the first value.
    pub fn pop_front(&mut self) -> Option<T> {
        let node = self.head.take()?;
        self.head = node.next;
        Some(node.value)
    }

    /// Reverses the list in place.
    pub fn reverse(&mut self) {
        let mut rest = self.head.take();
        while let Some(mut node) = rest {
            // Save the rest first, because pointing this node backward overwrites the only link to
            // it.
            rest = node.next.take();
            node.next = self.head.take();
            self.head = Some(node);
        }
    }

    /// Removes the values for which `keep` returns `false`.
    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        // The cursor points to a link rather than a node, so the head needs no special case.
        let mut link = &mut self.head;
        loop {
            match link {
                None => break,
                // Don't advance after a removal, because the link then points to the next node,
                // which hasn't been checked yet.
                Some(node) if !keep(&node.value) => *link = node.next.take(),
                Some(node) => link = &mut node.next,
            }
        }
    }

    /// Merges two sorted lists into one. Among equal values, those from `self` come first.
    pub fn merge_sorted(mut self, mut other: List<T>) -> List<T>
    where
        T: Ord,
    {
        let mut left = self.head.take();
        let mut right = other.head.take();
        let mut merged = List::new();
        // `tail` is the empty link at the end of `merged`, which makes appending O(1).
        let mut tail = &mut merged.head;

        while let (Some(left_node), Some(right_node)) = (&left, &right) {
            // The strict comparison lets the left list win a tie, which keeps the merge stable.
            let smaller = if right_node.value < left_node.value {
                &mut right
            } else {
                &mut left
            };
            if let Some(mut node) = smaller.take() {
                *smaller = node.next.take();
                tail = &mut tail.insert(node).next;
            }
        }

        // At most one list has nodes left, and they are already sorted.
        *tail = left.or(right);
        merged
    }
}

impl<T> Drop for List<T> {
    fn drop(&mut self) {
        // Free one node at a time. The default drop recurses once per node, which would overflow
        // the stack on a long list.
        while self.pop_front().is_some() {}
    }
}

impl<T> Default for List<T> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;
