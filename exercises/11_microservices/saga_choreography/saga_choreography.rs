//! # Saga pattern: choreography with events
//!
//! Four services process an order without ever calling each other. Each service receives every
//! event at least once and in any order, and it may respond by publishing one event for the same
//! order. An order is placed only once.
//!
//! 1. `Payments` handles `Placed`. If the amount is above `LIMIT`, it publishes `Declined`.
//!    Otherwise, it adds the cents to `till` and publishes `Paid`. Every `Tipped` adds to `till` no
//!    matter what happens to the order, and tips are never refunded.
//! 2. `Inventory` handles `Paid`. If there is enough stock, it subtracts `pieces` from `stock` and
//!    publishes `Reserved`. Otherwise, it publishes `OutOfStock`.
//! 3. `Orders` makes one decision per order, even if it hasn't received `Placed` yet. If `Reserved`
//!    arrives first, it publishes `Confirmed`. If `Declined`, `OutOfStock` or `CancelRequested`
//!    arrives first, it publishes `Cancelled`.
//! 4. On `Cancelled`, a service that took money or stock returns it and publishes `Refunded` or
//!    `Released`. Whether or not it took anything, it ignores `Placed` and `Paid` for that order
//!    from then on. `Shipping` handles `Confirmed` by adding the order to `parcels` and publishing
//!    `Shipped`. All other events are ignored.
//! 5. `consume` passes each message ID to a service only once. The new state, the ID and the
//!    outgoing message are stored atomically. If the database crashes, return the error so that the
//!    bus redelivers the message.
//! 6. An outgoing message keeps the `correlation` of the incoming message. Its `causation` is the
//!    incoming message's ID.
//!
//! Example with no stock: `Placed`, `Paid`, `OutOfStock`, `Cancelled`, `Refunded`.
//!
//! Before you start: the customer cancels just as the stock is reserved. Why does `Shipping` wait
//! for `Confirmed` instead of reacting to `Reserved` directly?
//!
//! How it's tested: the tests check each service in isolation, inject crashes before and after a
//! commit, and run 100 schedules with duplicates, crashes and cancellations. Once the bus is idle,
//! the money, stock and parcels must be consistent with the orders.

use std::collections::BTreeSet;

/// The maximum price of one order, in cents.
pub const LIMIT: u64 = 10_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event {
    Placed { cents: u64, pieces: u64 },
    Tipped { cents: u64 },
    CancelRequested,
    Paid { pieces: u64 },
    Declined,
    Refunded,
    Reserved,
    OutOfStock,
    Released,
    Confirmed,
    Cancelled,
    Shipped,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Message {
    pub order: u64,
    pub event: Event,
    pub correlation: u64,
    /// `None` for messages that come from the customer.
    pub causation: Option<u64>,
}

pub trait Service {
    /// The event handler: applies an event for an order, and returns the event to publish, if any.
    fn hear(&mut self, order: u64, event: Event) -> Option<Event>;
}

/// Add the fields that you need to each service.
#[derive(Clone, Default)]
pub struct Payments {
    pub till: u64,
}

impl Service for Payments {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        todo!("step 1: charge, take tips, refund")
    }
}

#[derive(Clone, Default)]
pub struct Inventory {
    pub stock: u64,
}

impl Service for Inventory {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        todo!("step 2: reserve and release")
    }
}

#[derive(Clone, Default)]
pub struct Orders {}

impl Service for Orders {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        todo!("step 3: confirm or cancel, once")
    }
}

#[derive(Clone, Default)]
pub struct Shipping {
    pub parcels: Vec<u64>,
}

impl Service for Shipping {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        todo!("step 4: ship confirmed orders")
    }
}

#[derive(Debug, PartialEq)]
pub struct Crash;

/// The database of one service.
pub trait Database<S> {
    /// Returns a copy of the service's state and of the message IDs that it has processed.
    fn load(&self) -> (S, BTreeSet<u64>);
    /// Replaces both in one transaction, and stores an outgoing message for the bus to pick up.
    /// After `Crash`, either all of this has happened or none of it has.
    fn commit(
        &mut self,
        state: S,
        handled: BTreeSet<u64>,
        outgoing: Option<Message>,
    ) -> Result<(), Crash>;
}

pub fn consume<S: Service>(
    id: u64,
    message: Message,
    db: &mut dyn Database<S>,
) -> Result<(), Crash> {
    todo!("step 5: handle a new message in one transaction")
}

#[cfg(test)]
mod tests;
