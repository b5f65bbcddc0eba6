/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Merges two sorted lists in ascending order.
pub fn merge_sorted<T: Ord>(mut a: List<T>, mut b: List<T>) -> List<T> {
    let mut merged = None;
    // The empty link at the end of the result. Keeping it makes each append O(1).
    let mut tail = &mut merged;

    while let (Some(x), Some(y)) = (&a, &b) {
        let smaller = if x.value <= y.value { &mut a } else { &mut b };
        let mut node = smaller.take().expect("both lists have a head");
        *smaller = node.next.take();

        let appended = tail.insert(node);
        tail = &mut appended.next;
    }

    // At most one list has nodes left, and they are already in order.
    *tail = if a.is_some() { a } else { b };
    merged
}

#[cfg(test)]
mod tests;
