mod shop;

// An `Error` has a `code`, such as "ConditionalCheckFailedException". The error for a canceled
// transaction also has `reasons`, one string per action, such as "None" or
// "ConditionalCheckFailed". The chapter lists the other reasons that DynamoDB can return.
use awssim::{Aws, Error, arn};
use serde_json::{Value, json};
use shop::{Bank, Order, TOPIC, records};

/// Given: deploys the whole shop.
pub fn wire(aws: &Aws, bank: Box<Bank>) -> Result<(), Error> {
    aws.function("place_order", place_order);
    aws.function("show_order", shop::show_order);
    aws.function("announce", announce);
    aws.function("reserve_stock", |aws, event| {
        Ok(each_order(event, &|order| reserve_stock(aws, order)))
    });
    aws.function("charge", move |aws, event| {
        Ok(each_order(event, &|order| charge(aws, &bank, order)))
    });
    aws.function("fulfil", |aws, event| {
        Ok(each_order(event, &|order| fulfil(aws, order)))
    });
    aws.route("POST /orders", "place_order");
    aws.route("GET /orders/{id}", "show_order");
    shop::create_stores(aws)?;
    connect(aws, "placed", "reserve_stock")?;
    connect(aws, "reserved", "charge")?;
    connect(aws, "paid", "fulfil")
}

fn connect(aws: &Aws, state: &str, function: &str) -> Result<(), Error> {
    // The dead-letter queue keeps a poison message from being retried forever.
    let redrive = json!({"deadLetterTargetArn": arn("sqs", "dead"), "maxReceiveCount": 5});
    let queue = json!({"QueueName": state, "Attributes": {"RedrivePolicy": redrive.to_string()}});
    aws.sqs("CreateQueue", queue)?;

    let subscription = json!({
        "TopicArn": TOPIC, "Protocol": "sqs", "Endpoint": arn("sqs", state),
        "Attributes": {"RawMessageDelivery": "true", "FilterPolicy": json!({"state": [state]}).to_string()},
    });
    aws.sns("Subscribe", subscription)?;

    // Without this response type, Lambda ignores the reported failures and deletes the whole batch.
    let mapping = json!({
        "EventSourceArn": arn("sqs", state), "FunctionName": function,
        "FunctionResponseTypes": ["ReportBatchItemFailures"],
    });
    aws.lambda("CreateEventSourceMapping", mapping).map(drop)
}

/// Returns `{"statusCode": …}`.
fn place_order(aws: &Aws, event: &Value) -> Result<Value, Error> {
    let Some(order) = Order::from_request(event) else {
        return Ok(json!({"statusCode": 400}));
    };

    // The condition keeps a retry from resetting an order that has moved on. The table's stream
    // announces the order, so no second write can get lost.
    let put = json!({
        "TableName": "orders", "Item": order.item(), "ConditionExpression": "attribute_not_exists(id)",
    });
    ok_if_already_done(aws.dynamodb("PutItem", put))?;
    Ok(json!({"statusCode": 202}))
}

/// After an error, the whole batch is redelivered. Any `Ok` marks the whole batch as done.
fn announce(aws: &Aws, event: &Value) -> Result<Value, Error> {
    for record in records(event) {
        let image = &record["dynamodb"]["NewImage"];
        // The record of a deletion has no new image.
        if image.is_null() {
            continue;
        }
        let message = json!({
            "TopicArn": TOPIC, "Message": image.to_string(),
            "MessageAttributes": {"state": {"DataType": "String", "StringValue": image["state"]["S"]}},
        });
        aws.sns("Publish", message)?;
    }
    Ok(Value::Null)
}

/// Returns `{"batchItemFailures": [{"itemIdentifier": …}, …]}` with the `messageId`s in record
/// order.
pub fn each_order(event: &Value, step: &dyn Fn(&Order) -> Result<(), Error>) -> Value {
    let run = |record: &Value| {
        let item = serde_json::from_str(record["body"].as_str()?).ok()?;
        step(&Order::from_item(&item)?).ok()
    };

    // Report only the records that failed, so that one poison order doesn't hold up its batch.
    let failed = records(event).iter().filter(|record| run(record).is_none());
    let failed: Value = failed
        .map(|record| json!({"itemIdentifier": record["messageId"]}))
        .collect();
    json!({"batchItemFailures": failed})
}

fn reserve_stock(aws: &Aws, order: &Order) -> Result<(), Error> {
    let mut take_stock = change_stock(order, '-');
    take_stock["ConditionExpression"] = "available >= :n".into();

    // The reasons are in the order of the actions. Only this pair means "sold out", and a conflict
    // or throttling has to be retried.
    match transact(aws, transition(order, "placed", "reserved"), take_stock) {
        Err(error) if error.reasons == ["None", "ConditionalCheckFailed"] => {
            ok_if_already_done(aws.dynamodb("UpdateItem", transition(order, "placed", "cancelled")))
        }
        other => other,
    }
}

fn charge(aws: &Aws, bank: &Bank, order: &Order) -> Result<(), Error> {
    // The order's ID is the idempotency key, so a redelivery doesn't charge twice. An error leaves
    // the outcome unknown, so it is retried rather than treated as a decline.
    if bank(aws, &order.id, order)? {
        ok_if_already_done(aws.dynamodb("UpdateItem", transition(order, "reserved", "paid")))
    } else {
        transact(
            aws,
            transition(order, "reserved", "cancelled"),
            change_stock(order, '+'),
        )
    }
}

fn fulfil(aws: &Aws, order: &Order) -> Result<(), Error> {
    // Store the receipt first. Repeating that is harmless, and a shipped order must have one.
    let receipt = json!({"Bucket": "receipts", "Key": order.id, "Body": order.receipt()});
    aws.s3("PutObject", receipt)?;
    ok_if_already_done(aws.dynamodb("UpdateItem", transition(order, "paid", "shipped")))
}

/// An order never returns to an earlier state, so this update can succeed only once.
fn transition(order: &Order, from: &str, to: &str) -> Value {
    json!({
        "TableName": "orders", "Key": {"id": {"S": order.id}},
        "UpdateExpression": "SET #state = :to", "ConditionExpression": "#state = :from",
        "ExpressionAttributeNames": {"#state": "state"},
        "ExpressionAttributeValues": {":from": {"S": from}, ":to": {"S": to}},
    })
}

fn change_stock(order: &Order, sign: char) -> Value {
    json!({
        "TableName": "stock", "Key": {"sku": {"S": order.sku}},
        "UpdateExpression": format!("SET available = available {sign} :n"),
        "ExpressionAttributeValues": {":n": {"N": order.quantity.to_string()}},
    })
}

/// Changes the order and the stock atomically, so that a crash can't separate them.
fn transact(aws: &Aws, transition: Value, stock: Value) -> Result<(), Error> {
    let both = json!({"TransactItems": [{"Update": transition}, {"Update": stock}]});
    ok_if_already_done(aws.dynamodb("TransactWriteItems", both))
}

/// A failed condition on the order means that an earlier attempt already did the work. In a
/// transaction, the order's update comes first, so only the first reason counts.
fn ok_if_already_done(result: Result<Value, Error>) -> Result<(), Error> {
    let Err(error) = result else { return Ok(()) };
    match error.reasons.first().unwrap_or(&error.code).as_str() {
        "ConditionalCheckFailed" | "ConditionalCheckFailedException" => Ok(()),
        _ => Err(error),
    }
}

/// Given: runs your store with 10 books and a bank that declines orders for more than 5.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let aws = Aws::new();
    wire(&aws, Box::new(|_, _, order| Ok(order.quantity <= 5))).unwrap();
    shop::set_stock(&aws, "book", 10).unwrap();
    aws.serve(&[
        r#"curl -i {url}/orders -H 'Idempotency-Key: a' -d '{"sku":"book","quantity":2}'"#,
        "curl {url}/orders/a",
        "curl --aws-sigv4 aws:amz:us-east-1:s3 --user test:test {url}/receipts/a",
    ]);
}

#[cfg(test)]
mod tests;
