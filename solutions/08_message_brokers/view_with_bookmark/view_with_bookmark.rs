use std::collections::HashMap;

/// The tests create this with `View::default()`.
#[derive(Default)]
pub struct View {
    balances: HashMap<String, i64>,
    bookmark: u64,
}

impl View {
    /// Applies an event to the projection, unless it is at or before the checkpoint.
    pub fn feed(&mut self, position: u64, account: &str, cents: i64) {
        if position > self.bookmark {
            *self.balances.entry(account.into()).or_default() += cents;
            self.bookmark = position;
        }
    }

    pub fn balance(&self, account: &str, at_least: u64) -> Option<i64> {
        (self.bookmark >= at_least).then(|| self.balances.get(account).copied().unwrap_or(0))
    }
}

#[cfg(test)]
mod tests;
