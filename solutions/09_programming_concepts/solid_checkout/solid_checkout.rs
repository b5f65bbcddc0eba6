use std::collections::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

pub struct Cart {
    pub id: String,
    /// The unit price in cents, and the quantity.
    pub lines: Vec<(u64, u64)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Order {
    /// The cart's id.
    pub id: String,
    pub cents: u64,
    pub receipt: Receipt,
    pub at: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Receipt(pub usize);

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PayError {
    Declined,
    /// The key was already used to pay a different amount.
    Conflict,
    /// The customer may or may not have been charged.
    Timeout,
}

#[derive(Debug, PartialEq)]
pub enum CheckoutError {
    Payment(PayError),
    Store(String),
}

pub trait Pricing {
    /// Returns the adjusted total.
    fn apply(&self, cart: &Cart, total: u64, now: u64) -> u64;
}

/// Contract: `Ok` means that the customer was charged, and each key is charged at most once.
pub trait Payments {
    fn charge(&mut self, key: &str, cents: u64) -> Result<Receipt, PayError>;
}

pub trait Orders {
    fn store(&mut self, order: &Order) -> Result<(), String>;
}

pub trait Clock {
    fn now(&self) -> u64;
}

pub trait Observer {
    fn placed(&mut self, order: &Order);
}

pub struct Checkout<P, S, C> {
    pub pricing: Vec<Box<dyn Pricing>>,
    pub payments: P,
    pub orders: S,
    pub clock: C,
    pub observers: Vec<Box<dyn Observer>>,
}

impl<P: Payments, S: Orders, C: Clock> Checkout<P, S, C> {
    pub fn place(&mut self, cart: &Cart) -> Result<Order, CheckoutError> {
        // Read the clock once, so that all the rules and the order agree on the time.
        let at = self.clock.now();
        let mut cents = cart
            .lines
            .iter()
            .map(|(price, quantity)| price * quantity)
            .sum();
        for rule in &self.pricing {
            cents = rule.apply(cart, cents, at);
        }

        // The cart's ID is the idempotency key, so placing the same cart again can't charge twice.
        let receipt = self
            .payments
            .charge(&cart.id, cents)
            .map_err(CheckoutError::Payment)?;

        let order = Order {
            id: cart.id.clone(),
            cents,
            receipt,
            at,
        };
        self.orders.store(&order).map_err(CheckoutError::Store)?;

        // Notify the observers last, so that they never hear of an order that wasn't stored.
        for observer in &mut self.observers {
            // The order is valid whatever happens here, and the panic message has already been
            // printed.
            let _ = catch_unwind(AssertUnwindSafe(|| observer.placed(&order)));
        }
        Ok(order)
    }
}

pub struct Retrying<P> {
    pub inner: P,
    /// At least 1.
    pub attempts: usize,
}

impl<P: Payments> Payments for Retrying<P> {
    fn charge(&mut self, key: &str, cents: u64) -> Result<Receipt, PayError> {
        // A charge that timed out may have gone through. Retrying is only safe with the same key.
        for _ in 1..self.attempts {
            let result = self.inner.charge(key, cents);
            if result != Err(PayError::Timeout) {
                return result;
            }
        }

        // The last attempt's result stands, even if it is a timeout.
        self.inner.charge(key, cents)
    }
}

pub struct Idempotent<P> {
    inner: P,
    /// The amount and the receipt of each successful charge, by key.
    paid: HashMap<String, (u64, Receipt)>,
}

impl<P> Idempotent<P> {
    pub fn new(inner: P) -> Self {
        Self {
            inner,
            paid: HashMap::new(),
        }
    }
}

impl<P: Payments> Payments for Idempotent<P> {
    fn charge(&mut self, key: &str, cents: u64) -> Result<Receipt, PayError> {
        match self.paid.get(key) {
            Some(&(paid_cents, receipt)) if paid_cents == cents => Ok(receipt),
            Some(_) => Err(PayError::Conflict),
            None => {
                // Remember only a success, so that a failed charge can be tried again.
                let receipt = self.inner.charge(key, cents)?;
                self.paid.insert(key.to_string(), (cents, receipt));
                Ok(receipt)
            }
        }
    }
}

#[cfg(test)]
mod tests;
