pub struct FixedWindow {
    limit: u32,
    length: u64,
    /// The window that `allowed` belongs to.
    window: u64,
    /// The number of requests allowed so far in that window.
    allowed: u32,
}

impl FixedWindow {
    /// Given. `length` is at least 1. `limit` may be 0.
    pub fn new(limit: u32, length: u64) -> Self {
        Self {
            limit,
            length,
            window: 0,
            allowed: 0,
        }
    }

    /// Returns whether a request that arrives at `now` is allowed.
    pub fn allow(&mut self, now: u64) -> bool {
        // Integer division maps every second of a window to the same number, so no timer is needed
        // to reset the count.
        let window = now / self.length;
        if window != self.window {
            self.window = window;
            self.allowed = 0;
        }

        let has_room = self.allowed < self.limit;
        if has_room {
            self.allowed += 1;
        }
        has_room
    }
}

#[cfg(test)]
mod tests;
