//! Creates the topic and the queues, and connects them to the functions.

use serde_json::{Value, json};

use crate::{Result, aws, orders};

pub const TOPIC: &str = "orders";
const MAX_RECEIVES: u32 = 5;
const DEAD_LETTER_SECONDS: u32 = 14 * 24 * 60 * 60;

pub fn setup() -> Result {
    let topic = aws::sns("CreateTopic", json!({"Name": TOPIC}))?;
    let retention = json!({"MessageRetentionPeriod": DEAD_LETTER_SECONDS.to_string()});
    let dead = create_queue("dead", retention)?;
    let policy = json!({"deadLetterTargetArn": dead, "maxReceiveCount": MAX_RECEIVES});
    let queue_for = |state: &str| -> Result<Value> {
        let queue = create_queue(state, json!({"RedrivePolicy": policy.to_string()}))?;
        let subscription = json!({
            "TopicArn": topic["TopicArn"],
            "Protocol": "sqs",
            "Endpoint": queue,
            "Attributes": {
                "FilterPolicy": json!({"state": [state]}).to_string(),
                "RawMessageDelivery": "true",
            },
        });
        aws::sns("Subscribe", subscription)?;
        Ok(queue)
    };
    connect(json!({"EventSourceArn": queue_for("placed")?, "FunctionName": "reserve_stock"}))?;
    connect(json!({"EventSourceArn": queue_for("reserved")?, "FunctionName": "charge"}))?;
    connect(json!({"EventSourceArn": queue_for("paid")?, "FunctionName": "ship"}))?;
    let found = aws::dynamodb("DescribeTable", json!({"TableName": orders::TABLE}))?;
    connect(json!({
        "EventSourceArn": found["Table"]["LatestStreamArn"],
        "FunctionName": "announce",
        "StartingPosition": "TRIM_HORIZON",
    }))
}

/// Returns the queue's ARN.
fn create_queue(name: &str, attributes: Value) -> Result<Value> {
    let url = &aws::sqs("CreateQueue", json!({"QueueName": name}))?["QueueUrl"];
    // CreateQueue would reject these if the queue exists with other attributes.
    let update = json!({"QueueUrl": url, "Attributes": attributes});
    aws::sqs("SetQueueAttributes", update)?;
    let input = json!({"QueueUrl": url, "AttributeNames": ["QueueArn"]});
    Ok(aws::sqs("GetQueueAttributes", input)?["Attributes"]["QueueArn"].take())
}

fn connect(mut mapping: Value) -> Result {
    mapping["FunctionResponseTypes"] = json!(["ReportBatchItemFailures"]);
    let filter = json!({
        "EventSourceArn": mapping["EventSourceArn"],
        "FunctionName": mapping["FunctionName"],
    });
    match aws::lambda("ListEventSourceMappings", filter)?["EventSourceMappings"].get(0) {
        None => aws::lambda("CreateEventSourceMapping", mapping)?,
        // An older mapping would ignore our failure reports, and delete those messages.
        Some(old) => {
            let types = &mapping["FunctionResponseTypes"];
            let update = json!({"UUID": old["UUID"], "FunctionResponseTypes": types});
            aws::lambda("UpdateEventSourceMapping", update)?
        }
    };
    Ok(())
}
