use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Merges all nodes into one sorted list.
pub fn merge_many<T: Ord + Copy>(mut chains: Vec<List<T>>) -> List<T> {
    // Only the head of a list can come next, so the heap holds one value per list.
    let mut heads = BinaryHeap::new();
    for (source, chain) in chains.iter().enumerate() {
        if let Some(node) = chain {
            heads.push(Reverse((node.value, source)));
        }
    }

    let mut merged = None;
    let mut tail = &mut merged;
    while let Some(Reverse((_, source))) = heads.pop() {
        let mut node = chains[source]
            .take()
            .expect("a list in the heap has a head");
        chains[source] = node.next.take();
        if let Some(next) = &chains[source] {
            heads.push(Reverse((next.value, source)));
        }

        tail = &mut tail.insert(node).next;
    }

    merged
}

#[cfg(test)]
mod tests;
