//! # Practical round: inventory reservations
//!
//! An online store sold its last mug to two customers. Write the service that prevents this by
//! reserving stock for each order. A product is identified by its SKU (stock keeping unit).
//!
//! There are four parts. When one passes, watch mode and `backlings show` reveal the next.
//! Earlier rules still apply unless a part says otherwise, and each example starts from scratch.
//!
//! ## Part 1: Reservations
//!
//! 1. `add_stock` adds units of a SKU. `available` returns the number of units that are in stock
//!    and not reserved, which is 0 for an unknown SKU.
//! 2. `reserve` takes an order ID and one or more (SKU, quantity) pairs. If a SKU appears more than
//!    once, its quantities add up. It reserves all of the items and returns `true`, or, if too few
//!    units of any SKU are available, changes nothing and returns `false`.
//! 3. A successful `reserve` opens the order, which stays open until it is canceled or shipped.
//!    While it is open, `reserve` with the same ID changes nothing and returns `false`. Afterward,
//!    the ID can be used again.
//! 4. `cancel` makes an order's units available again, and `ship` removes them from the stock. Both
//!    return `true`, or change nothing and return `false` if the order isn't open.
//!
//! Every quantity is at least 1, and all sums fit in a `u64`. Names and IDs consist of lowercase
//! ASCII letters.
//!
//! Example:
//!
//! ```text
//! add_stock("mug", 5)
//! add_stock("pen", 1)
//! reserve("a", &[("mug", 2), ("pen", 1)])  -> true
//! reserve("b", &[("mug", 1), ("pen", 1)])  -> false
//! available("mug")                         -> 3
//! cancel("a")                              -> true
//! available("mug")                         -> 5
//! ```
//!
//! How it's tested: the tests call only the public methods, with the examples, edge cases and
//! random sequences of calls. The tests of every finished part keep running. The inputs are small,
//! and speed isn't tested.

use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Debug, Default)]
pub struct Inventory {
    // Add your own fields and types.
}

impl Inventory {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn add_stock(&mut self, sku: &str, quantity: u64) {
        part_1()
    }

    pub fn available(&self, sku: &str) -> u64 {
        part_1()
    }

    pub fn reserve(&mut self, order: &str, items: &[(&str, u64)]) -> bool {
        part_1()
    }

    pub fn cancel(&mut self, order: &str) -> bool {
        part_1()
    }

    pub fn ship(&mut self, order: &str) -> bool {
        part_1()
    }
}

// A placeholder for the methods above. Delete it when you have written them.
fn part_1() -> ! {
    todo!("step 1: track the stock and the open orders")
}

#[cfg(test)]
mod tests;
