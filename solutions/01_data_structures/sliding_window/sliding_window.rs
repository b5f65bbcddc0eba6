use std::ops::Range;

/// Returns the longest range of consecutive requests whose total cost is at most `budget`.
pub fn longest_within<T>(requests: &[T], cost: impl Fn(&T) -> u64, budget: u64) -> Range<usize> {
    let mut best = 0..0;
    let mut start = 0;
    // The cost of the window, which is start..=last.
    let mut total = 0;

    for (last, request) in requests.iter().enumerate() {
        total += cost(request);

        // No cost is negative, so a start that is over budget now can never fit again.
        while total > budget {
            total -= cost(&requests[start]);
            start += 1;
        }

        let window = start..last + 1;
        if window.len() > best.len() {
            best = window;
        }
    }

    best
}

#[cfg(test)]
mod tests;
