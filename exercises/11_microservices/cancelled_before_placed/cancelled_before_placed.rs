//! # Handle duplicate and out-of-order payment events
//!
//! The payment service receives an event whenever an order is placed or canceled. Each event may be
//! delivered more than once, and a cancellation may arrive before the order it cancels. For each
//! event, decide whether to charge, refund or do nothing.
//!
//! 1. Charge for an order's first `Placed` event, unless the order has already been canceled.
//! 2. On the first `Cancelled` event for a charged order, refund the amount that was charged, even
//!    if it was 0.
//! 3. Return `None` for every other event.
//!
//! Example: order 7 is placed for 30 cents, which returns `Charge(30)`. Canceling it returns
//! `Refund(30)`. Order 8 is canceled and then placed, and both events return `None`.
//!
//! Before you start: when an unknown order is canceled, there is nothing to undo. Does that mean
//! there is nothing to do?
//!
//! How it's tested: the tests cover examples and every sequence of five events for two orders.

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
pub struct Payments {}

impl Payments {
    /// An idempotent event handler: returns the payment action that the event calls for, if any.
    pub fn hear(&mut self, event: Event) -> Option<Deed> {
        todo!("step 1: decide based on the stored state of this order")
    }
}

#[cfg(test)]
mod tests;
