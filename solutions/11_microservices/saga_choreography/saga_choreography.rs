use std::collections::{BTreeMap, BTreeSet};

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

#[derive(Clone, Default)]
pub struct Payments {
    /// The money collected, in cents.
    pub till: u64,
    /// The amount paid for each order, or `None` once it has been canceled.
    charged: BTreeMap<u64, Option<u64>>,
}

impl Service for Payments {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        match event {
            // Events arrive in any order, so the cancellation may have come first.
            Event::Placed { .. } if self.charged.contains_key(&order) => None,
            Event::Placed { cents, .. } if cents > LIMIT => Some(Event::Declined),
            Event::Placed { cents, pieces } => {
                self.till += cents;
                self.charged.insert(order, Some(cents));
                Some(Event::Paid { pieces })
            }
            Event::Tipped { cents } => {
                self.till += cents;
                None
            }
            Event::Cancelled => {
                // The compensating transaction. It leaves a tombstone even if there is nothing to
                // refund, so that a late `Placed` doesn't charge the customer.
                let refund = self.charged.insert(order, None).flatten()?;
                self.till -= refund;
                Some(Event::Refunded)
            }
            _ => None,
        }
    }
}

#[derive(Clone, Default)]
pub struct Inventory {
    pub stock: u64,
    /// The stock reserved for each order, or `None` once it has been canceled.
    reserved: BTreeMap<u64, Option<u64>>,
}

impl Service for Inventory {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        match event {
            Event::Paid { .. } if self.reserved.contains_key(&order) => None,
            Event::Paid { pieces } if pieces > self.stock => Some(Event::OutOfStock),
            Event::Paid { pieces } => {
                self.stock -= pieces;
                self.reserved.insert(order, Some(pieces));
                Some(Event::Reserved)
            }
            Event::Cancelled => {
                // As in `Payments`, leave a tombstone, and compensate only if stock was reserved.
                let released = self.reserved.insert(order, None).flatten()?;
                self.stock += released;
                Some(Event::Released)
            }
            _ => None,
        }
    }
}

#[derive(Clone, Default)]
pub struct Orders {
    decided: BTreeSet<u64>,
}

impl Service for Orders {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        let decision = match event {
            Event::Reserved => Event::Confirmed,
            Event::Declined | Event::OutOfStock | Event::CancelRequested => Event::Cancelled,
            _ => return None,
        };

        // A cancellation can race with the reservation, so the first decision is final.
        let is_first = self.decided.insert(order);
        is_first.then_some(decision)
    }
}

#[derive(Clone, Default)]
pub struct Shipping {
    pub parcels: Vec<u64>,
}

impl Service for Shipping {
    fn hear(&mut self, order: u64, event: Event) -> Option<Event> {
        // A shipment can't be compensated, so wait until the order can no longer be canceled.
        if event != Event::Confirmed {
            return None;
        }
        self.parcels.push(order);
        Some(Event::Shipped)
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
    let (mut state, mut handled) = db.load();
    // Delivery is at least once, so skip a message that has already been handled.
    if !handled.insert(id) {
        return Ok(());
    }

    let reaction = state.hear(message.order, message.event);
    let outgoing = reaction.map(|event| Message {
        event,
        causation: Some(id),
        ..message
    });

    // The transactional outbox pattern. With separate commits, a crash could mark this message as
    // handled and lose the outgoing one, which would stall the saga.
    db.commit(state, handled, outgoing)
}

#[cfg(test)]
mod tests;
