//! # CQRS: build a read model from events
//!
//! The "My orders" page shows data owned by three services. Build it from their events, which can
//! arrive in any order and any number of times.
//!
//! 1. `orders` returns one line for each order that has appeared in any event, sorted by order
//!    number.
//! 2. A line shows the furthest status that the order is known to have reached. `Paid` comes after
//!    `Placed`, and `Sent` comes after both.
//! 3. A line's price is `None` until `Placed` has been received, and the order's price from then
//!    on.
//!
//! Example: "8 paid" arrives first, so the line shows `Paid` with no price. Then "8 placed, 20
//! cents" arrives, and the line shows `Paid` and 20.
//!
//! Before you start: how can you combine two statuses so that the result is the same in either
//! order?
//!
//! How it's tested: the tests cover the example and every sequence of up to five events for two
//! orders.

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event {
    Placed { order: u64, cents: u64 },
    Paid { order: u64 },
    Sent { order: u64 },
}

/// With the derived `Ord`, later variants compare as greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Placed,
    Paid,
    Sent,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub order: u64,
    pub status: Status,
    pub cents: Option<u64>,
}

/// Add any fields you need.
#[derive(Default)]
pub struct Page {}

impl Page {
    /// The event handler: applies an event to the read model (projection).
    pub fn hear(&mut self, event: &Event) {
        todo!("step 1: merge this event into the order's line")
    }

    pub fn orders(&self) -> Vec<Line> {
        todo!("step 2: list the lines")
    }
}

#[cfg(test)]
mod tests;
