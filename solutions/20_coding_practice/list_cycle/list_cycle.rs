/// Returns whether following the links from `start` leads into a cycle.
pub fn has_cycle(start: usize, next: impl Fn(usize) -> Option<usize>) -> bool {
    let mut slow = start;
    let mut fast = start;
    loop {
        for _ in 0..2 {
            match next(fast) {
                Some(node) => fast = node,
                None => return false,
            }
        }
        slow = next(slow).expect("the fast pointer has already followed this link");

        // In a cycle, the fast pointer gains one node per round, so it can't skip the slow one.
        if slow == fast {
            return true;
        }
    }
}

#[cfg(test)]
mod tests;
