use std::fmt::Debug;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Sorts the nodes in ascending order.
pub fn sort_list<T: Ord + Debug>(head: List<T>) -> List<T> {
    let len = std::iter::successors(head.as_deref(), |node| node.next.as_deref()).count();
    let mut rest = head;
    take_sorted(&mut rest, len)
}

/// Detaches the first `len` nodes of `rest` and returns them sorted.
fn take_sorted<T: Ord>(rest: &mut List<T>, len: usize) -> List<T> {
    if len <= 1 {
        let mut node = rest.take()?;
        *rest = node.next.take();
        return Some(node);
    }
    let half = len / 2;
    let left = take_sorted(rest, half);
    let right = take_sorted(rest, len - half);
    merge(left, right)
}

fn merge<T: Ord>(mut left: List<T>, mut right: List<T>) -> List<T> {
    let mut head = None;
    let mut tail = &mut head;
    while let (Some(a), Some(b)) = (&left, &right) {
        // Taking from the left on a tie keeps the sort stable.
        let source = if a.value <= b.value {
            &mut left
        } else {
            &mut right
        };
        let mut node = source.take()?;
        *source = node.next.take();
        tail = &mut tail.insert(node).next;
    }
    *tail = left.or(right);
    head
}

#[cfg(test)]
mod tests;
