//! What SDKs rely on, and `tools/checks/moto_comparison.py` can't compare.

use crate::http::Request;
use crate::{Aws, Fault};
use serde_json::{Value, json};

fn signed(service: &str, method: &str, path: &str, body: &str) -> Request {
    let signature = format!("AWS4-HMAC-SHA256 Credential=test/19700101/us-east-1/{service}/x");
    Request::new(method, path, body).with("Authorization", &signature)
}

fn account_with_table() -> Aws {
    let aws = Aws::new();
    let table = json!({
        "TableName": "t", "KeySchema": [{"AttributeName": "id"}],
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
    });
    aws.dynamodb("CreateTable", table).unwrap();
    aws
}

#[test]
fn a_batch_cannot_write_one_item_twice() {
    let aws = account_with_table();
    let put = |id, note| json!({"PutRequest": {"Item": {"id": {"S": id}, "note": {"S": note}}}});
    for last in [
        put("a", "new"),
        json!({"DeleteRequest": {"Key": {"id": {"S": "a"}}}}),
    ] {
        let input = json!({"RequestItems": {"t": [put("a", "old"), put("b", "old"), last]}});
        let error = aws.dynamodb("BatchWriteItem", input).unwrap_err();
        assert_eq!(error.code, "ValidationException");
    }
    let stored = aws.dynamodb("Scan", json!({"TableName": "t"})).unwrap();
    assert_eq!(stored["Items"], json!([]));
}

#[test]
fn throttling_fails_only_part_of_a_batch() {
    let aws = account_with_table();
    aws.sqs("CreateQueue", json!({"QueueName": "q"})).unwrap();
    aws.function("write", |aws, it| {
        aws.dynamodb("BatchWriteItem", it.clone())
    });
    aws.function("read", |aws, it| aws.dynamodb("BatchGetItem", it.clone()));
    aws.function("send", |aws, it| aws.sqs("SendMessageBatch", it.clone()));
    let throttled = |function, input| {
        let mut fault = Some(Fault::Throttled);
        aws.intercept(move |_, _| fault.take());
        aws.invoke(function, &input).unwrap()
    };

    let [a, b] = ["a", "b"].map(|id| json!({"id": {"S": id}}));
    let puts = [&a, &b].map(|item| json!({"PutRequest": {"Item": item}}));
    let written = throttled("write", json!({"RequestItems": {"t": puts}}));
    assert_eq!(written, json!({"UnprocessedItems": {"t": [puts[0]]}}));
    let read = throttled("read", json!({"RequestItems": {"t": {"Keys": [b, a]}}}));
    assert_eq!(
        read,
        json!({"Responses": {"t": [b]}, "UnprocessedKeys": {"t": {"Keys": [a]}}})
    );
    let entries = ["a", "b"].map(|id| json!({"Id": id, "MessageBody": id}));
    let sent = throttled("send", json!({"QueueUrl": "q", "Entries": entries}));
    assert_eq!(
        [&sent["Failed"][0]["Id"], &sent["Successful"][0]["Id"]],
        ["a", "b"]
    );
}

#[test]
fn a_queue_url_leads_back_to_the_server() {
    let request = signed("sqs", "POST", "/", r#"{"QueueName":"q"}"#)
        .with("X-Amz-Target", "AmazonSQS.CreateQueue")
        .with("Host", "127.0.0.1:4566");
    let output: Value = serde_json::from_slice(&Aws::new().answer(&request).body).unwrap();
    assert_eq!(output["QueueUrl"], "http://127.0.0.1:4566/000000000000/q");
}

#[test]
fn a_streamed_object_is_decoded() {
    let body = "2;chunk-signature=0\r\na\n\r\n1\r\nb\r\n0\r\nx-amz-checksum-crc32:0\r\n\r\n";
    let decode = |body| {
        let request = signed("s3", "PUT", "/b/k", body);
        request
            .with("X-Amz-Content-Sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER")
            .api_call()
    };
    assert_eq!(decode(body).unwrap().input["Body"], "a\nb");
    assert!(decode(&body[..22]).is_err());
}
