//! # Practical round: usage billing
//!
//! Your company charges for its API by usage. Write the service that receives usage events and
//! calculates what each customer owes. Prices are whole numbers of cents. Days are numbered from 0,
//! and a billing period has 30 days, so period 0 is days 0 to 29 and period 1 is days 30 to 59.
//!
//! There are four parts. When one passes, watch mode and `backlings show` reveal the next.
//! Earlier rules still apply unless a part says otherwise, and each example starts from scratch.
//!
//! ## Part 1: Flat prices
//!
//! 1. `add_plan` defines a plan with a fee for each period and a price for each unit. It fails if
//!    the plan already exists.
//! 2. `subscribe` adds a customer, who is on that plan from day 0. It fails if the customer already
//!    exists or the plan doesn't.
//! 3. `record` stores a usage event: the customer used `units` units on `day`, and `event` is its
//!    ID. Events can arrive in any order, and more than once. `record` fails if the customer is
//!    unknown or already has an event with this ID, even one with a different day or number of
//!    units.
//! 4. These three methods return `true` on success. If they fail, they change nothing and return
//!    `false`.
//! 5. `amount` returns the plan's fee plus the price of the units that the customer used in the
//!    period, or `None` for an unknown customer.
//!
//! Numbers can be 0 but are never negative, and no calculation overflows a `u64`.
//!
//! Example:
//!
//! ```text
//! add_plan("basic", 500, 10)  -> true
//! subscribe("acme", "basic")  -> true
//! record("acme", "a", 3, 20)  -> true
//! record("acme", "a", 3, 20)  -> false
//! record("acme", "b", 30, 1)  -> true
//! amount("acme", 0)           -> Some(700)
//! amount("acme", 1)           -> Some(510)
//! ```
//!
//! How it's tested: the tests call only the public methods, with the examples, edge cases and
//! random sequences of calls. The tests of every finished part keep running. The inputs are small,
//! and speed isn't tested.

use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Debug, Default)]
pub struct Billing {
    // Add your own fields and types.
}

impl Billing {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn add_plan(&mut self, plan: &str, fee: u64, unit_price: u64) -> bool {
        part_1()
    }

    pub fn subscribe(&mut self, customer: &str, plan: &str) -> bool {
        part_1()
    }

    pub fn record(&mut self, customer: &str, event: &str, day: u64, units: u64) -> bool {
        part_1()
    }

    pub fn amount(&self, customer: &str, period: u64) -> Option<u64> {
        part_1()
    }
}

// A placeholder for the methods above. Delete it when you have written them.
fn part_1() -> ! {
    todo!("step 1: store the plans, customers and usage")
}

#[cfg(test)]
mod tests;
