//! The stock table. It only changes in a transaction with an order's state.

use serde_json::{Value, json};

use crate::orders::{Order, State};
use crate::{Result, aws};

const TABLE: &str = "stock";

pub fn reserve(order: &Order) -> Result {
    if let Some(total) = total_price(order)? {
        let updates = order.items.iter().map(|(sku, quantity)| {
            json!({
                "TableName": TABLE,
                "Key": {"sku": {"S": sku}},
                "UpdateExpression": "SET available = available - :n",
                "ConditionExpression": "available >= :n",
                "ExpressionAttributeValues": {":n": {"N": quantity.to_string()}},
            })
        });
        let transition = order.transition(State::Reserved, &[("total", total.into())]);
        if transact(updates.chain([transition]))? {
            return Ok(());
        }
    }
    // If it was the order's own condition that failed, this changes nothing either.
    order.advance(State::Cancelled, &[("reason", "out_of_stock".into())])
}

pub fn release(order: &Order, reason: &str) -> Result {
    let updates = order.items.iter().map(|(sku, quantity)| {
        json!({
            "TableName": TABLE,
            "Key": {"sku": {"S": sku}},
            "UpdateExpression": "ADD available :n",
            "ExpressionAttributeValues": {":n": {"N": quantity.to_string()}},
        })
    });
    let transition = order.transition(State::Cancelled, &[("reason", reason.into())]);
    transact(updates.chain([transition])).map(drop)
}

/// Returns `None` if a SKU is unknown.
fn total_price(order: &Order) -> Result<Option<u64>> {
    let mut total = 0;
    for (sku, quantity) in &order.items {
        let input = json!({"TableName": TABLE, "Key": {"sku": {"S": sku}}, "ConsistentRead": true});
        let found = aws::dynamodb("GetItem", input)?;
        let Some(product) = found.get("Item").map(aws::from_item) else {
            return Ok(None);
        };
        total += quantity * product["price"].as_u64().ok_or("invalid price")?;
    }
    Ok(Some(total))
}

/// Returns false if a condition failed. Any other cancellation is an error, so it is retried.
fn transact(updates: impl Iterator<Item = Value>) -> Result<bool> {
    let actions = Value::from_iter(updates.map(|update| json!({"Update": update})));
    let Err(error) = aws::dynamodb("TransactWriteItems", json!({"TransactItems": actions})) else {
        return Ok(true);
    };
    match error.body["CancellationReasons"].as_array() {
        Some(all) if all.iter().any(|it| it["Code"] == "ConditionalCheckFailed") => Ok(false),
        _ => Err(error.into()),
    }
}
