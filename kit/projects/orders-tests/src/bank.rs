//! The payment provider at `BANK_URL`.

use std::collections::{BTreeMap, BTreeSet};

use awssim::http::{Request, Response};
use serde_json::{Value, json};

pub(crate) struct Charge {
    pub(crate) id: String,
    pub(crate) order: String,
    pub(crate) card: String,
    pub(crate) amount: i64,
}

#[derive(Default)]
pub(crate) struct Bank {
    pub(crate) charges: Vec<Charge>,
    pub(crate) declined_orders: BTreeSet<String>,
    pub(crate) blocked_cards: BTreeSet<String>,
    /// The first request and response for each idempotency key.
    pub(crate) keys: BTreeMap<String, (Value, Response)>,
}

impl Bank {
    pub(crate) fn respond(&mut self, request: &Request) -> Response {
        if (request.method.as_str(), request.path()) != ("POST", "/bank/charges") {
            return error(404, "the bank only has POST /charges");
        }
        let Some(key) = request
            .header("idempotency-key")
            .filter(|it| !it.is_empty())
        else {
            return error(400, "Idempotency-Key is missing");
        };
        let body: Value = serde_json::from_slice(&request.body).unwrap_or_default();
        let fields = (
            body["order"].as_str(),
            body["card"].as_str(),
            body["amount"].as_i64(),
        );
        let (Some(order), Some(card), Some(amount @ 1..)) = fields else {
            return error(
                400,
                "expected the strings order and card, and a positive integer amount",
            );
        };
        match self.keys.get(key) {
            Some((first, response)) if *first == body => return response.clone(),
            Some(_) => return error(422, "the key was used for a different request"),
            None => {}
        }
        let response = if self.blocked_cards.contains(card) {
            self.declined_orders.insert(order.into());
            error(402, "declined")
        } else {
            let id = format!("ch_{}", self.charges.len() + 1);
            let response = json_response(201, &json!({"id": id}));
            self.charges.push(Charge {
                id,
                order: order.into(),
                card: card.into(),
                amount,
            });
            response
        };
        self.keys.insert(key.into(), (body, response.clone()));
        response
    }
}

pub(crate) fn error(status: u16, message: &str) -> Response {
    json_response(status, &json!({"error": message}))
}

pub(crate) fn json_response(status: u16, body: &Value) -> Response {
    Response::new(status, body.to_string()).with("Content-Type", "application/json")
}
