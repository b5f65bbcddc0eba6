/// Returns whether following the links from `start` leads into a cycle.
pub fn has_cycle(start: usize, next: impl Fn(usize) -> Option<usize>) -> bool {
    let mut slow = start;
    let mut fast = start;
    while let Some(halfway) = next(fast)
        && let Some(ahead) = next(halfway)
    {
        fast = ahead;
        slow = next(slow).expect("the fast pointer has already followed this link");

        // In a cycle, the fast pointer gains one node per round, so it can't skip the slow one.
        if slow == fast {
            return true;
        }
    }

    false
}

#[cfg(test)]
mod tests;
