/// Returns when each batch is flushed, and how many records it has.
/// `arrivals` is non-decreasing, and `size` is at least 1. No timestamp overflows a `u64`.
pub fn leave(arrivals: &[u64], size: usize, linger: u64) -> Vec<(u64, usize)> {
    let mut batches = Vec::new();
    let mut rest = arrivals;
    while let Some(&first) = rest.first() {
        let due = first + linger;
        let mut count = 1;
        while count < size && rest.get(count).is_some_and(|&at| at < due) {
            count += 1;
        }
        let at = if count == size { rest[count - 1] } else { due };
        batches.push((at, count));
        rest = &rest[count..];
    }
    batches
}

#[cfg(test)]
mod tests;
