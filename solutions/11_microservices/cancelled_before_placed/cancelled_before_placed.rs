use std::collections::HashMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event {
    Placed { order: u64, cents: u64 },
    Cancelled { order: u64 },
}

/// Amounts are in cents.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Deed {
    Charge(u64),
    Refund(u64),
}

/// Add any fields you need.
#[derive(Default)]
pub struct Payments {
    /// The amount charged for each known order, or `None` once it has been canceled.
    held: HashMap<u64, Option<u64>>,
}

impl Payments {
    /// An idempotent event handler: returns the payment action that the event calls for, if any.
    pub fn hear(&mut self, event: Event) -> Option<Deed> {
        match event {
            Event::Placed { order, .. } if self.held.contains_key(&order) => None,
            Event::Placed { order, cents } => {
                self.held.insert(order, Some(cents));
                Some(Deed::Charge(cents))
            }
            Event::Cancelled { order } => self.held.insert(order, None).flatten().map(Deed::Refund),
        }
    }
}

#[cfg(test)]
mod tests;
