mod clients;
mod dynamodb;
mod messaging;
mod remote;

use crate::http::Request;
use crate::{Aws, Fault, Result, arn, gateway};
use serde_json::{Value, json};
use std::io::Write;

/// Creates an account with the table `books` and the queue `jobs`, whose messages move to `dead`
/// after two receives.
fn account() -> Aws {
    let aws = Aws::new();
    let table = json!({
        "TableName": "books", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
    });
    aws.dynamodb("CreateTable", table).unwrap();
    aws.sqs("CreateQueue", json!({"QueueName": "dead"}))
        .unwrap();
    let policy = json!({"deadLetterTargetArn": arn("sqs", "dead"), "maxReceiveCount": 2});
    let queue = json!({"QueueName": "jobs", "Attributes": {"RedrivePolicy": policy.to_string()}});
    aws.sqs("CreateQueue", queue).unwrap();
    aws
}

/// Returns the error code, or an empty string on success.
fn code(result: Result) -> String {
    result.err().map(|error| error.code).unwrap_or_default()
}

fn add(id: &str, condition: &str) -> Value {
    json!({
        "TableName": "books", "Key": {"id": {"S": id}}, "UpdateExpression": "ADD n :v",
        "ConditionExpression": condition, "ExpressionAttributeValues": {":v": {"N": "5"}},
    })
}

fn send(aws: &Aws) -> Result {
    aws.sqs(
        "SendMessage",
        json!({"QueueUrl": "jobs", "MessageBody": "a"}),
    )
}

fn receive(aws: &Aws, queue: &str) -> Vec<Value> {
    let got = aws.sqs(
        "ReceiveMessage",
        json!({"QueueUrl": queue, "MaxNumberOfMessages": 10}),
    );
    crate::input::list(&got.unwrap()["Messages"]).to_vec()
}

#[test]
fn conditions_pass_fail_or_are_rejected() {
    let (failed, invalid) = ("ConditionalCheckFailedException", "ValidationException");
    for (condition, expected) in [
        ("n = :v or n < :v AND n > :v", ""),
        ("n BETWEEN :v AND :v AND n IN (x, :v)", ""),
        ("x <> :v", ""),
        ("x < :v", failed),
        ("NOT n < :v AND attribute_exists(x)", failed),
        ("n = 5", invalid),
        ("status = :v", invalid),
        ("(n = :v", invalid),
        ("n = :w", invalid),
    ] {
        let aws = account();
        aws.dynamodb("UpdateItem", add("a", "attribute_not_exists(id)"))
            .unwrap();
        let result = aws.dynamodb("UpdateItem", add("a", condition));
        assert_eq!(code(result), expected, "{condition}");
    }
}

#[test]
fn transactions_are_atomic_and_idempotent() {
    let aws = account();
    let transact = |condition| {
        let items = [add("a", "n <> :v"), add("b", condition)].map(|each| json!({"Update": each}));
        aws.dynamodb(
            "TransactWriteItems",
            json!({"TransactItems": items, "ClientRequestToken": "t"}),
        )
    };
    assert_eq!(
        transact("n = :v").unwrap_err().reasons,
        ["None", "ConditionalCheckFailed"]
    );
    assert!(transact("n <> :v").is_ok() && transact("n <> :v").is_ok());
    aws.advance(600);
    assert!(transact("n <> :v").is_err());
}

#[test]
fn an_injected_conflict_cancels_transactions_until_the_count_runs_out() {
    let aws = account();
    let transact = |condition| {
        let items = [add("a", "n <> :v"), add("b", condition)].map(|each| json!({"Update": each}));
        aws.dynamodb(
            "TransactWriteItems",
            json!({"TransactItems": items, "ClientRequestToken": "t"}),
        )
    };
    let count = || {
        aws.dynamodb("Scan", json!({"TableName": "books"})).unwrap()["Items"]
            .as_array()
            .unwrap()
            .len()
    };
    aws.conflict_next_transactions(2);
    for condition in ["n = :v", "n <> :v"] {
        let error = transact(condition).unwrap_err();
        assert_eq!(error.code, "TransactionCanceledException");
        assert_eq!(error.reasons, ["TransactionConflict", "None"]);
        assert_eq!(count(), 0);
    }
    transact("n <> :v").unwrap();
    assert_eq!(count(), 2);
    aws.conflict_next_transactions(1);
    transact("n <> :v").expect("a retry of a committed transaction does not conflict");
}

#[test]
fn a_message_is_redelivered_and_survives_a_stale_receipt() {
    let aws = account();
    send(&aws).unwrap();
    let old =
        json!({"QueueUrl": "jobs", "ReceiptHandle": receive(&aws, "jobs")[0]["ReceiptHandle"]});
    for (seconds, count) in [(29, 0), (1, 1)] {
        aws.advance(seconds);
        assert_eq!(receive(&aws, "jobs").len(), count);
    }
    aws.sqs("DeleteMessage", old).unwrap();
    aws.advance(30);
    assert_eq!(
        ["jobs", "dead"].map(|queue| receive(&aws, queue).len()),
        [0, 1]
    );
}

#[test]
fn a_mapping_retries_failed_records_or_the_whole_batch_for_an_unknown_id() {
    let reports = ["ReportBatchItemFailures"];
    for (types, field, dead) in [
        (&reports[..], "messageId", 1),
        (&reports, "body", 3),
        (&[], "messageId", 0),
    ] {
        let aws = account();
        aws.function("f", move |_, event| {
            Ok(json!({"batchItemFailures": [{"itemIdentifier": event["Records"][0][field]}]}))
        });
        let mapping = json!({
            "EventSourceArn": arn("sqs", "jobs"), "FunctionName": "f", "FunctionResponseTypes": types,
        });
        aws.lambda("CreateEventSourceMapping", mapping).unwrap();
        assert!((0..3).all(|_| send(&aws).is_ok()) && aws.settle());
        assert_eq!(receive(&aws, "dead").len(), dead);
    }
}

#[test]
fn a_failed_call_may_still_take_effect() {
    for (fault, sent) in [
        (Fault::Throttled, 0),
        (Fault::AnswerLost, 1),
        (Fault::KilledBefore, 0),
        (Fault::KilledAfter, 1),
    ] {
        let aws = account();
        aws.function("f", |aws, _| send(aws));
        aws.route("GET /{id}", "f");
        aws.intercept(move |_, _| Some(fault));
        assert_eq!(aws.request(&Request::new("GET", "/1", "")).status, 500);
        assert_eq!(receive(&aws, "jobs").len(), sent);
    }
}

fn signed(aws: &Aws, service: &str, request: Request) -> String {
    let scope = format!("AWS4-HMAC-SHA256 Credential=a/20150830/us-east-1/{service}/aws4_request");
    String::from_utf8(aws.answer(&request.with("Authorization", &scope)).body).unwrap()
}

#[test]
fn sns_parses_forms_and_applies_filters() {
    let aws = account();
    let sns = |form: &str| signed(&aws, "sns", Request::new("POST", "/", form));
    let topic = arn("sns", "t");
    assert!(sns("Action=CreateTopic&Name=t").contains(&topic));
    let filter = r#"&Attributes.entry.1.key=FilterPolicy&Attributes.entry.1.value={"a":["b"]}"#;
    for (queue, filter) in [(arn("sqs", "jobs"), ""), (arn("sqs", "dead"), filter)] {
        sns(&format!(
            "Action=Subscribe&TopicArn={topic}&Protocol=sqs&Endpoint={queue}{filter}"
        ));
    }
    sns(&format!("Action=Publish&TopicArn={topic}&Message=hi"));
    assert_eq!(
        ["jobs", "dead"].map(|queue| receive(&aws, queue).len()),
        [1, 0]
    );
}

#[test]
fn s3_stores_and_lists_objects() {
    let aws = Aws::new();
    let s3 = |method, target| signed(&aws, "s3", Request::new(method, target, "hello"));
    for target in ["/b", "/b/a%26/1", "/b/a%26/2", "/b/z"] {
        assert_eq!(s3("PUT", target), "");
    }
    assert_eq!(s3("GET", "/b/z"), "hello");
    let page = s3("GET", "/b?list-type=2&delimiter=/&max-keys=1");
    assert!(page.contains("<Prefix>a&amp;/<") && page.contains("<IsTruncated>true"));
    assert!(s3("GET", "/b/y").contains("NoSuchKey"));
    assert!(s3("GET", "/b?acl").contains("NotEmulated"));
}

#[test]
fn a_chunked_request_becomes_an_event() {
    let (mut client, server) = loopback::pair();
    client
        .write_all(b"POST /?x=1&x=%32 HTTP/1.1\r\nCookie: a; b\r\n")
        .unwrap();
    client
        .write_all(b"Transfer-Encoding: chunked\r\n\r\n1\r\n\xff\r\n0\r\n\r\n")
        .unwrap();
    let event = gateway::event(&Request::read(&server).unwrap(), "$default", &[].into());
    assert_eq!(event["queryStringParameters"]["x"], "1,2");
    assert_eq!(event["cookies"], json!(["a", "b"]));
    assert_eq!(event["body"], "/w==");
}
