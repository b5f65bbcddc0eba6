//! One scenario's account, and what its customers and staff can do.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::thread;

use awssim::Aws;
use awssim::http::Request;
use serde_json::{Value, json};

use crate::bank::Bank;
use crate::call::Interceptor;
use crate::environment::Environment;
use crate::invariants::Invariants;
use crate::trace::Trace;
use crate::{Invocation, Order, Stage, model};

const CLIENT_ATTEMPTS: usize = 10;

/// An AWS account and a bank. If a test fails, its shop prints the calls that led to the failure.
pub struct Shop {
    /// The account.
    pub aws: Aws,
    pub(crate) stage: Stage,
    pub(crate) bank: RefCell<Bank>,
    pub(crate) invariants: RefCell<Invariants>,
    pub(crate) trace: Trace,
    pub(crate) interceptor: Cell<Option<Interceptor>>,
    pub(crate) idle: RefCell<Vec<Environment>>,
    pub(crate) invocations: RefCell<Vec<Invocation>>,
    /// How often each message or stream record has been first in a batch.
    pub(crate) deliveries: RefCell<BTreeMap<String, usize>>,
    pub(crate) setup_calls: RefCell<Vec<Request>>,
}

/// A response from API Gateway.
#[derive(Debug)]
pub struct Reply {
    /// The status code.
    pub status: u16,
    /// The body, or null if it isn't JSON.
    pub body: Value,
}

impl Reply {
    /// Checks the status. `case` describes the request.
    #[track_caller]
    pub fn expect(&self, status: u16, case: &str) -> &Self {
        assert!(
            self.status == status,
            "expected {status} for {case}, got {}",
            self.status
        );
        self
    }

    /// Checks that the body has these fields. It may have others.
    #[track_caller]
    pub fn with_fields(&self, expected: Value) {
        for (name, value) in expected.as_object().into_iter().flatten() {
            let got = &self.body[name];
            assert!(
                got == value,
                "expected {value} in the response's `{name}`, got {got}"
            );
        }
    }
}

/// Returns the request that places an order.
pub fn order_request(id: &str, card: &str, items: &[(&str, i64)]) -> Request {
    let body = json!({"card": card, "items": Value::from_iter(items.iter().copied())});
    Request::new("POST", "/orders", body.to_string())
        .with("Content-Type", "application/json")
        .with("Idempotency-Key", id)
}

impl Shop {
    pub(crate) fn new(stage: Stage) -> Self {
        Self {
            aws: Aws::new(),
            stage,
            bank: RefCell::default(),
            invariants: RefCell::default(),
            trace: Trace::default(),
            interceptor: Cell::default(),
            idle: RefCell::default(),
            invocations: RefCell::default(),
            deliveries: RefCell::default(),
            setup_calls: RefCell::default(),
        }
    }

    /// Adds a line to the failure report.
    pub fn narrate(&self, line: &str) {
        self.trace.add(line);
    }

    /// Sends a request through API Gateway once.
    pub fn send(&self, request: &Request) -> Reply {
        let key = request
            .header("idempotency-key")
            .map(|key| format!(" key {key:?} "))
            .unwrap_or_default();
        let body = String::from_utf8_lossy(&request.body);
        self.narrate(&format!(
            "a client sends {} {}{key}{body}",
            request.method, request.target
        ));
        let response = self.aws.request(request);
        let body = String::from_utf8_lossy(&response.body);
        self.narrate(&format!("the client gets {} {body}", response.status));
        Reply {
            status: response.status,
            body: body.parse().unwrap_or_default(),
        }
    }

    /// Like [`Shop::send`], but retries after a 5xx if faults are being injected.
    pub fn send_with_retries(&self, request: &Request) -> Reply {
        let interceptor = self.interceptor.take();
        let retries = if interceptor.is_some() {
            CLIENT_ATTEMPTS
        } else {
            0
        };
        self.interceptor.set(interceptor);
        let mut replies = (0..retries).map(|_| self.send(request));
        replies
            .find(|reply| reply.status < 500)
            .unwrap_or_else(|| self.send(request))
    }

    /// Places an order, which must be accepted and stored.
    #[track_caller]
    pub fn place(&self, id: &str, card: &str, items: &[(&str, i64)]) -> Reply {
        let reply = self.send_with_retries(&order_request(id, card, items));
        reply.expect(202, "a valid order");
        let stored = self.order(id);
        let items = BTreeMap::from_iter(items.iter().map(|&(sku, n)| (sku.to_string(), n)));
        assert!(
            stored.card == card && stored.items == items,
            "order {id} should have the card {card:?} (type S) and the items {items:?} (a map of type N), \
             but has {:?} and {:?}",
            stored.card,
            stored.items
        );
        reply
    }

    /// Returns the items in the `orders` table.
    pub fn orders(&self) -> BTreeMap<String, Order> {
        model::orders(&self.aws)
    }

    /// Returns an order, which must exist.
    #[track_caller]
    pub fn order(&self, id: &str) -> Order {
        let Some(order) = self.orders().remove(id) else {
            panic!("order {id} is not in the table");
        };
        order
    }

    /// Checks an order's state.
    #[track_caller]
    pub fn expect_state(&self, id: &str, expected: &str) {
        let state = self.order(id).state;
        assert!(
            state == expected,
            "order {id} should be {expected:?}, but it is {state:?}"
        );
    }

    /// Sets one of an order's string attributes, as a later stage's function would.
    pub fn set_attribute(&self, id: &str, name: &str, value: &str) {
        self.narrate(&format!(
            "the test sets `{name}` of order {id} to {value:?}"
        ));
        let update = json!({
            "TableName": "orders", "Key": {"id": {"S": id}}, "UpdateExpression": "SET #name = :value",
            "ExpressionAttributeNames": {"#name": name},
            "ExpressionAttributeValues": {":value": {"S": value}},
        });
        self.aws
            .dynamodb("UpdateItem", update)
            .expect("the update is valid");
    }

    /// Adds units of a product, and sets its price. An eventually consistent read misses the change.
    pub fn restock(&self, sku: &str, units: i64, price: i64) {
        self.narrate(&format!(
            "the test adds {units} units of {sku}, and sets its price to {price}"
        ));
        self.add_stock(sku, units, price);
    }

    pub(crate) fn add_stock(&self, sku: &str, units: i64, price: i64) {
        let update = json!({
            "TableName": "stock", "Key": {"sku": {"S": sku}},
            "UpdateExpression": "SET price = :price ADD available :units",
            "ExpressionAttributeValues": {
                ":price": {"N": price.to_string()}, ":units": {"N": units.to_string()},
            },
        });
        self.aws
            .dynamodb("UpdateItem", update)
            .expect("the update is valid");
        let mut invariants = self.invariants.borrow_mut();
        let supply = invariants.supply.entry(sku.into()).or_default();
        supply.available += units;
        supply.price = price;
    }

    /// Makes the bank decline only these cards from now on.
    pub fn decline_only(&self, cards: &[&str]) {
        self.narrate(&format!("the bank now declines the cards {cards:?}"));
        self.bank.borrow_mut().blocked_cards = cards.iter().map(|&card| card.into()).collect();
    }

    /// Lets a day pass, so that the bank's idempotency keys and DynamoDB's request tokens expire.
    pub fn wait_a_day(&self) {
        self.narrate("a day passes");
        self.aws.advance(24 * 60 * 60 + 1);
        self.bank.borrow_mut().keys.clear();
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        if thread::panicking() && !self.trace.is_live.get() {
            self.trace.report();
        }
        self.idle.take().into_iter().for_each(Environment::release);
    }
}
