use std::collections::{HashMap, VecDeque};

/// Pairs up the amounts in a stream.
pub struct PairStream {
    target: i64,
    /// The number of amounts pushed so far, which is also the position of the next one.
    pushed: usize,
    /// The open positions for each amount, oldest first. Empty queues are removed.
    open: HashMap<i64, VecDeque<usize>>,
}

impl PairStream {
    /// Creates a stream in which two amounts form a pair if they add up to `target`.
    pub fn new(target: i64) -> Self {
        Self {
            target,
            pushed: 0,
            open: HashMap::new(),
        }
    }

    /// Removes the oldest open amount that matches `amount` and returns its position.
    fn close_partner_of(&mut self, amount: i64) -> Option<usize> {
        let complement = self.target - amount;
        let positions = self.open.get_mut(&complement)?;
        let oldest = positions.pop_front();

        // Otherwise, the map would keep an empty queue for every amount that it has ever seen.
        if positions.is_empty() {
            self.open.remove(&complement);
        }

        oldest
    }

    /// Adds the next amount and returns the position of the earlier amount it is paired with, if
    /// any.
    pub fn push(&mut self, amount: i64) -> Option<usize> {
        let position = self.pushed;
        self.pushed += 1;
        let partner = self.close_partner_of(amount);
        if partner.is_none() {
            self.open.entry(amount).or_default().push_back(position);
        }
        partner
    }
}

#[cfg(test)]
mod tests;
