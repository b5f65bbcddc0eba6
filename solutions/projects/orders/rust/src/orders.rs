//! The orders table.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::Result;
use crate::aws::{self, from_item, to_item};

pub const TABLE: &str = "orders";
const CONDITION_FAILED: &str = "ConditionalCheckFailedException";

pub type Items = BTreeMap<String, u64>;

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    Placed,
    Reserved,
    Paid,
    Shipped,
    Cancelled,
}

#[derive(Deserialize)]
pub struct Order {
    pub id: String,
    pub state: State,
    pub card: String,
    pub items: Items,
    pub total: Option<u64>,
    pub charge_id: Option<String>,
}

/// Stores an order unless its ID is taken, and returns the one in the table.
pub fn create(id: &str, card: &str, items: &Items) -> Result<Order> {
    let item = to_item(&json!({"id": id, "state": State::Placed, "card": card, "items": items}));
    let input = json!({
        "TableName": TABLE,
        "Item": item,
        "ConditionExpression": "attribute_not_exists(id)",
        "ReturnValuesOnConditionCheckFailure": "ALL_OLD",
    });
    match aws::dynamodb("PutItem", input) {
        Ok(_) => parse(&item),
        Err(error) if error.code == CONDITION_FAILED => parse(&error.body["Item"]),
        Err(error) => Err(error.into()),
    }
}

pub fn load(id: &str) -> Result<Option<Order>> {
    let input = json!({"TableName": TABLE, "Key": {"id": {"S": id}}, "ConsistentRead": true});
    let found = aws::dynamodb("GetItem", input)?;
    found.get("Item").map(parse).transpose()
}

fn parse(item: &Value) -> Result<Order> {
    Ok(serde_json::from_value(from_item(item))?)
}

impl Order {
    /// Returns an update that only applies if the state is still the one we read.
    pub fn transition(&self, to: State, changes: &[(&str, Value)]) -> Value {
        let mut expression = String::from("SET #state = :to");
        let mut names = json!({"#state": "state"});
        let mut values = json!({":from": self.state, ":to": to});
        for (name, value) in changes {
            expression += &format!(", #{name} = :{name}");
            names[format!("#{name}")] = json!(name);
            values[format!(":{name}")] = value.clone();
        }
        json!({
            "TableName": TABLE,
            "Key": {"id": {"S": self.id}},
            "UpdateExpression": expression,
            "ConditionExpression": "#state = :from",
            "ExpressionAttributeNames": names,
            "ExpressionAttributeValues": to_item(&values),
        })
    }

    /// Applies a transition, unless another invocation has moved the order on.
    pub fn advance(&self, to: State, changes: &[(&str, Value)]) -> Result {
        match aws::dynamodb("UpdateItem", self.transition(to, changes)) {
            Err(error) if error.code != CONDITION_FAILED => Err(error.into()),
            _ => Ok(()),
        }
    }
}
