use super::{account, code, receive, send};
use crate::http::Request;
use crate::{Aws, arn};
use serde_json::json;
use std::net::TcpListener;
use std::thread;

#[test]
fn only_loopback_endpoints_are_accepted() {
    for endpoint in [
        "http://192.0.2.1:80",
        "http://example.com:80",
        "127.0.0.1:80",
    ] {
        let error = Aws::connect(endpoint).err().expect(endpoint);
        assert_eq!(error.code, "InvalidEndpoint");
    }
}

#[test]
fn calls_and_errors_cross_the_wire() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let aws = Aws::connect(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    // The thread ends with the test process.
    thread::spawn(move || {
        let server = account();
        for stream in listener.incoming().flatten() {
            let request = Request::read(&stream).unwrap();
            server.answer(&request).write(&stream).unwrap();
        }
    });

    let topic = aws.sns("CreateTopic", json!({"Name": "t"})).unwrap()["TopicArn"].take();
    let subscription = json!({
        "TopicArn": topic, "Protocol": "sqs", "Endpoint": arn("sqs", "jobs"),
        "Attributes": {"RawMessageDelivery": "true", "FilterPolicy": r#"{"a": ["b"]}"#},
    });
    aws.sns("Subscribe", subscription).unwrap();
    let message = json!({
        "TopicArn": topic, "Message": "1 + 1 & é",
        "MessageAttributes": {"a": {"DataType": "String", "StringValue": "b"}},
    });
    aws.sns("Publish", message).unwrap();
    assert_eq!(receive(&aws, "jobs")[0]["Body"], "1 + 1 & é");

    aws.s3("CreateBucket", json!({"Bucket": "b"})).unwrap();
    let object = json!({"Bucket": "b", "Key": "a b/c?"});
    assert_eq!(code(aws.s3("GetObject", object.clone())), "NoSuchKey");
    aws.function("store", |aws, event| {
        let body = &event["Records"][0]["body"];
        aws.s3(
            "PutObject",
            json!({"Bucket": "b", "Key": "a b/c?", "Body": body}),
        )
    });
    let mapping = json!({"EventSourceArn": arn("sqs", "jobs"), "FunctionName": "store"});
    aws.lambda("CreateEventSourceMapping", mapping).unwrap();
    assert!(send(&aws).is_ok() && aws.work());
    assert_eq!(aws.s3("GetObject", object).unwrap()["Body"], "a");

    let check = json!({
        "TableName": "books", "Key": {"id": {"S": "a"}},
        "ConditionExpression": "attribute_exists(id)",
    });
    let transaction = json!({"TransactItems": [{"ConditionCheck": check}]});
    let error = aws.dynamodb("TransactWriteItems", transaction).unwrap_err();
    assert_eq!(error.reasons, ["ConditionalCheckFailed"]);
}
