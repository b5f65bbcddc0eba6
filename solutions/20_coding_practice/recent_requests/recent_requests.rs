use std::collections::VecDeque;

/// Counts the requests in the most recent time window.
pub struct RecentRequests {
    window_ms: u64,
    /// The timestamps of the requests in the window, oldest first.
    hits: VecDeque<u64>,
}

impl RecentRequests {
    /// Creates a counter with no recorded requests.
    pub fn new(window_ms: u64) -> Self {
        Self {
            window_ms,
            hits: VecDeque::new(),
        }
    }

    /// Records a request and returns the number of requests in the window that ends at `at_ms`.
    pub fn hit(&mut self, at_ms: u64) -> usize {
        self.hits.push_back(at_ms);

        while let Some(&oldest) = self.hits.front() {
            // Compare ages, because `at_ms - self.window_ms` would underflow in the first window.
            if at_ms - oldest <= self.window_ms {
                break;
            }
            self.hits.pop_front();
        }

        self.hits.len()
    }
}

#[cfg(test)]
mod tests;
