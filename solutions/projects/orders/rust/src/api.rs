//! The functions behind API Gateway.

use serde::Deserialize;
use serde_json::{Value, json};

use crate::Result;
use crate::orders::{self, Items};

pub fn place_order(event: &Value) -> Result<Value> {
    let key = event["headers"]["idempotency-key"].as_str();
    let Some(id) = key.filter(|key| is_name(key)) else {
        return respond(400, json!({"error": "missing or invalid Idempotency-Key"}));
    };
    let Some((card, items)) = event["body"].as_str().and_then(parse_body) else {
        return respond(400, json!({"error": "missing or invalid card or items"}));
    };
    let stored = orders::create(id, &card, &items)?;
    if stored.card != card || stored.items != items {
        return respond(422, json!({"error": "this key belongs to another order"}));
    }
    respond(202, json!({"id": id, "state": stored.state}))
}

pub fn get_order(event: &Value) -> Result<Value> {
    let id = event["pathParameters"]["id"].as_str().ok_or("no ID")?;
    let Some(order) = orders::load(id)? else {
        return respond(404, json!({"error": "no such order"}));
    };
    let body = json!({"id": order.id, "state": order.state, "items": order.items});
    respond(200, body)
}

fn parse_body(body: &str) -> Option<(String, Items)> {
    let body: Value = body.parse().ok()?;
    let card = body["card"].as_str().filter(|card| !card.is_empty())?;
    let items = Items::deserialize(&body["items"]).ok()?;
    let is_valid = (1..=10).contains(&items.len())
        && items.keys().all(|sku| is_name(sku))
        && items.values().all(|quantity| (1..=100).contains(quantity));
    is_valid.then(|| (card.into(), items))
}

fn is_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    (1..=64).contains(&text.len()) && text.chars().all(is_allowed)
}

fn respond(status: u16, body: Value) -> Result<Value> {
    let headers = json!({"Content-Type": "application/json"});
    Ok(json!({"statusCode": status, "headers": headers, "body": body.to_string()}))
}
