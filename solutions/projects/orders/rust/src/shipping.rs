//! Stores a paid order's receipt, and ships the order.

use serde_json::json;

use crate::orders::{Order, State};
use crate::{Result, aws};

pub fn ship(order: &Order) -> Result {
    let receipt = json!({
        "id": order.id, "items": order.items, "total": order.total, "charge_id": order.charge_id,
    });
    let key = format!("{}.json", order.id);
    // The receipt comes first, because nothing is retried once the order is shipped.
    aws::put_object("receipts", &key, &receipt.to_string())?;
    order.advance(State::Shipped, &[])
}
