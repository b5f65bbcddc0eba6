//! The messages about changes of state.

use serde_json::{Value, json};

use crate::infrastructure::TOPIC;
use crate::orders::{self, Order, State};
use crate::{Result, aws};

/// If a call fails, Lambda retries the whole batch, which only causes duplicates.
pub fn announce(event: &Value) -> Result {
    for record in event["Records"].as_array().ok_or("no records")? {
        let [old, new] = ["OldImage", "NewImage"].map(|image| &record["dynamodb"][image]);
        if new.is_null() || new["state"] == old["state"] {
            continue;
        }
        let state = &new["state"]["S"];
        let input = json!({
            "TopicArn": topic_arn(record).ok_or("invalid stream ARN")?,
            "Message": json!({"id": new["id"]["S"], "state": state}).to_string(),
            "MessageAttributes": {"state": {"DataType": "String", "StringValue": state}},
        });
        aws::sns("Publish", input)?;
    }
    Ok(())
}

/// The topic is in the same region and account as the table.
fn topic_arn(record: &Value) -> Option<String> {
    let (account, _) = record["eventSourceARN"].as_str()?.split_once("table/")?;
    Some(account.replace(":dynamodb:", ":sns:") + TOPIC)
}

/// Runs `step` on each order in a batch that is still in `state`.
pub fn consume(event: &Value, state: State, step: fn(&Order) -> Result) -> Result<Value> {
    let handle_message = |record: &Value| -> Result {
        let message: Value = record["body"].as_str().ok_or("no body")?.parse()?;
        let id = message["id"].as_str().ok_or("the message has no ID")?;
        let order = orders::load(id)?.ok_or("no such order")?;
        if order.state == state {
            step(&order)?;
        }
        Ok(())
    };
    let mut failures = Vec::new();
    for record in event["Records"].as_array().ok_or("no records")? {
        if let Err(error) = handle_message(record) {
            eprintln!("message {}: {error}", record["messageId"]);
            failures.push(json!({"itemIdentifier": record["messageId"]}));
        }
    }
    Ok(json!({"batchItemFailures": failures}))
}
