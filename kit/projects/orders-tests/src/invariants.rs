//! The rules that must hold after every call. Checking only at the end would let a retry hide the
//! damage, and would put the failure far from its cause.

use std::collections::{BTreeMap, BTreeSet};

use awssim::Aws;
use serde_json::{Value, json};
use test_events::Facts;

use crate::Function;
use crate::bank::Bank;
use crate::model::{self, Order, Product};

#[derive(Default)]
pub(crate) struct Invariants {
    /// The stock table as it would be without any reservations.
    pub(crate) supply: BTreeMap<String, Product>,
    /// The orders as of the previous check.
    orders: BTreeMap<String, Order>,
    /// The orders that couldn't have been reserved at some point.
    were_short: BTreeSet<String>,
}

impl Invariants {
    /// Checks the account after a call by `function`.
    pub(crate) fn check(&mut self, aws: &Aws, bank: &Bank, function: Function) {
        let (orders, stock) = (model::orders(aws), model::stock(aws));
        for id in self.orders.keys() {
            assert!(orders.contains_key(id), "{function} deleted order {id}");
        }
        for (id, order) in &orders {
            match self.orders.get(id) {
                Some(old) if old == order => {}
                Some(old) => self.check_change(function, id, old, order, bank),
                None => assert!(
                    function == Function::PlaceOrder,
                    "{function} created order {id}, which nobody placed"
                ),
            }
            let is_short =
                |(sku, n): (&String, &i64)| stock.get(sku).is_none_or(|it| it.available < *n);
            if order.items.iter().any(is_short) {
                self.were_short.insert(id.clone());
            }
        }
        self.orders = orders;
        self.check_stock(&stock);
        self.check_charges(bank);
        self.check_receipts(model::receipts(aws));
    }

    fn check_change(&self, function: Function, id: &str, old: &Order, new: &Order, bank: &Bank) {
        let mut expected = Order {
            state: new.state.clone(),
            ..old.clone()
        };
        match (function, old.state.as_str(), new.state.as_str()) {
            (Function::ReserveStock, "placed", "reserved") => {
                assert!(
                    new.total.is_some(),
                    "order {id} is reserved, but has no number in `total`"
                );
            }
            (Function::ReserveStock, "placed", "cancelled") => {
                assert!(
                    self.were_short.contains(id),
                    "order {id} was canceled although its items were in stock"
                );
                expected.reason = Some("out_of_stock".into());
            }
            (Function::Charge, "reserved", "paid") => {
                assert!(
                    charge_id(bank, id).is_some(),
                    "order {id} is paid, but the bank hasn't charged it"
                );
                expected.charge_id = charge_id(bank, id);
            }
            (Function::Charge, "reserved", "cancelled") => {
                assert!(
                    bank.declined_orders.contains(id),
                    "order {id} was canceled although the bank didn't decline it"
                );
                expected.reason = Some("declined".into());
            }
            // The charge's ID may be stored before the state changes.
            (Function::Charge, "reserved", "reserved") => expected.charge_id = charge_id(bank, id),
            (Function::Ship, "paid", "shipped") => {}
            (_, from, to) => assert!(
                from == to,
                "{function} moved order {id} from {from:?} to {to:?}"
            ),
        }
        if old.state == "placed" {
            expected.total = new.total;
        }
        if *new != expected {
            let problem = format!("{function} left order {id} with the wrong attributes");
            fail_comparison(&problem, &format!("{expected:?}"), &format!("{new:?}"));
        }
    }

    fn check_stock(&self, stock: &BTreeMap<String, Product>) {
        let holders = || self.orders.values().filter(|order| order.holds_stock());
        for sku in stock
            .keys()
            .chain(holders().flat_map(|order| order.items.keys()))
        {
            assert!(
                self.supply.contains_key(sku),
                "the unknown SKU {sku} was reserved or added to the stock table"
            );
        }
        for (sku, supplied) in &self.supply {
            let Product { available, price } = stock.get(sku).copied().unwrap_or_default();
            let held: i64 = holders().filter_map(|order| order.items.get(sku)).sum();
            assert!(
                price == supplied.price,
                "the price of {sku} was overwritten or deleted"
            );
            assert!(
                available >= 0,
                "{sku} is oversold: `available` is {available}"
            );
            assert!(
                available + held == supplied.available,
                "the stock of {sku} doesn't add up: of {} units, orders hold {held}, but `available` is {available}",
                supplied.available
            );
        }
    }

    fn check_charges(&self, bank: &Bank) {
        let mut charged = BTreeSet::new();
        for charge in &bank.charges {
            let id = &charge.order;
            assert!(charged.insert(id), "order {id} was charged twice");
            let Some(order) = self.orders.get(id).filter(|order| order.holds_stock()) else {
                panic!("order {id} was charged, but it is canceled or was never reserved");
            };
            let total = order.total.unwrap_or_default();
            assert!(
                (charge.amount, &charge.card) == (total, &order.card),
                "order {id} should be charged {total} on card {:?}, but was charged {} on card {:?}",
                order.card,
                charge.amount,
                charge.card
            );
        }
    }

    fn check_receipts(&self, mut receipts: BTreeMap<String, String>) {
        for (id, order) in self
            .orders
            .iter()
            .filter(|(_, order)| order.charge_id.is_some())
        {
            let Some(receipt) = receipts.remove(&format!("{id}.json")) else {
                assert!(
                    order.state != "shipped",
                    "order {id} is shipped, but {id}.json isn't in the bucket"
                );
                continue;
            };
            let expected = json!({"id": id, "items": order.items, "total": order.total, "charge_id": order.charge_id});
            if !receipt.parse::<Value>().is_ok_and(|it| it == expected) {
                let problem = format!("order {id} has the wrong receipt");
                fail_comparison(&problem, &expected.to_string(), &receipt);
            }
        }
        if let Some(key) = receipts.keys().next() {
            panic!("the bucket has the object {key}, which isn't the receipt of a paid order");
        }
    }
}

fn charge_id(bank: &Bank, order: &str) -> Option<String> {
    let charge = bank.charges.iter().find(|charge| charge.order == order)?;
    Some(charge.id.clone())
}

#[track_caller]
fn fail_comparison(problem: &str, expected: &str, actual: &str) -> ! {
    let message = format!("{problem}\nexpected: {expected}\n     got: {actual}");
    Facts::about(&message).comparison(expected, actual).report();
    panic!("{message}")
}
