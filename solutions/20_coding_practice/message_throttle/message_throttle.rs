use std::collections::HashMap;

/// Allows each message at most once every `window` seconds.
pub struct Throttle {
    window: u64,
    /// The time at which each message was last allowed.
    last_allowed: HashMap<String, u64>,
}

impl Throttle {
    /// Creates a throttle with no recorded messages.
    pub fn new(window: u64) -> Self {
        Self {
            window,
            last_allowed: HashMap::new(),
        }
    }

    /// Returns whether the message is allowed at time `now`, in seconds. Timestamps never decrease.
    pub fn allow(&mut self, now: u64, message: &str) -> bool {
        let is_waiting = match self.last_allowed.get(message) {
            Some(&last) => now < last + self.window,
            None => false,
        };

        // Don't record a rejected attempt. That would extend the wait.
        if is_waiting {
            return false;
        }

        self.last_allowed.insert(message.to_string(), now);
        true
    }
}

#[cfg(test)]
mod tests;
