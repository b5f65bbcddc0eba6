/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Returns whether the values read the same forward and backward.
pub fn is_palindrome<T: PartialEq>(head: &mut List<T>) -> bool {
    // A list can only be read forward, but a vector can be read from both ends.
    let mut values = Vec::new();
    let mut link = &*head;
    while let Some(node) = link {
        values.push(&node.value);
        link = &node.next;
    }

    for left in 0..values.len() / 2 {
        let right = values.len() - 1 - left;
        if values[left] != values[right] {
            return false;
        }
    }

    true
}

#[cfg(test)]
mod tests;
