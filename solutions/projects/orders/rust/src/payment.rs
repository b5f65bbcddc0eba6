//! Charges an order's card, and compensates for the reservation if it is declined.

use std::env;

use serde_json::{Value, json};

use crate::orders::{Order, State};
use crate::{Result, http, stock};

pub fn charge(order: &Order) -> Result {
    let url = env::var("BANK_URL")? + "/charges";
    let headers = [
        ("Content-Type", "application/json"),
        ("Idempotency-Key", &order.id),
    ];
    let body = json!({"order": order.id, "card": order.card, "amount": order.total});
    let response = http::send("POST", &url, &headers, &body.to_string())?;
    match response.status {
        201 => {
            let charge: Value = response.body.parse()?;
            order.advance(State::Paid, &[("charge_id", charge["id"].clone())])
        }
        402 => stock::release(order, "declined"),
        // The outcome is unknown, so the message has to be retried.
        status => Err(format!("the bank responded with {status}").into()),
    }
}
