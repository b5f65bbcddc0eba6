use super::{account, code, receive, send};
use crate::input::list;
use crate::{Aws, Fault, Result, arn};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;

/// Calls SQS for the queue `jobs`.
fn jobs(aws: &Aws, operation: &str, mut input: Value) -> Result {
    input["QueueUrl"] = "jobs".into();
    aws.sqs(operation, input)
}

/// Subscribes the queue `jobs` to the topic `t`.
fn subscribe(aws: &Aws, attributes: Value) -> Result {
    aws.sns("CreateTopic", json!({"Name": "t"}))?;
    let input = json!({
        "TopicArn": arn("sns", "t"), "Protocol": "sqs", "Endpoint": arn("sqs", "jobs"),
        "Attributes": attributes,
    });
    aws.sns("Subscribe", input)
}

#[test]
fn sqs_returns_only_the_requested_attributes() {
    let aws = account();
    assert_eq!(jobs(&aws, "GetQueueAttributes", json!({})), Ok(json!({})));
    let names = json!({"AttributeNames": ["VisibilityTimeout", "Policy"]});
    let expected = json!({"Attributes": {"VisibilityTimeout": "30"}});
    assert_eq!(jobs(&aws, "GetQueueAttributes", names), Ok(expected));

    let text = json!({"DataType": "String", "StringValue": "x"});
    let message = json!({"MessageBody": "a", "MessageAttributes": {"a": text, "b": text}});
    jobs(&aws, "SendMessage", message).unwrap();
    let attributes = |mut input: Value| {
        input["VisibilityTimeout"] = 0.into();
        let response = jobs(&aws, "ReceiveMessage", input).unwrap();
        ["Attributes", "MessageAttributes"].map(|field| response["Messages"][0][field].clone())
    };
    assert_eq!(attributes(json!({})), [Value::Null, Value::Null]);
    let names = json!({
        "MessageSystemAttributeNames": ["ApproximateReceiveCount"], "MessageAttributeNames": ["b"],
    });
    let expected = [json!({"ApproximateReceiveCount": "2"}), json!({"b": text})];
    assert_eq!(attributes(names), expected);
}

#[test]
fn queue_attributes_take_effect() {
    let aws = account();
    let attributes = json!({
        "DelaySeconds": "10", "MessageRetentionPeriod": "60", "Policy": r#"{"Statement": []}"#,
    });
    jobs(
        &aws,
        "SetQueueAttributes",
        json!({"Attributes": attributes}),
    )
    .unwrap();
    send(&aws).unwrap();
    for (seconds, count) in [(9, 0), (1, 1), (50, 0)] {
        aws.advance(seconds);
        assert_eq!(receive(&aws, "jobs").len(), count);
    }
    assert!(receive(&aws, "dead").is_empty());
}

#[test]
fn sqs_uses_its_own_error_codes() {
    let aws = account();
    let id = send(&aws).unwrap()["MessageId"].take();
    let invalid = "InvalidParameterValue";
    let set = |name: &str, value: &str| json!({"Attributes": {name: value}});
    for (operation, input, expected) in [
        (
            "DeleteMessage",
            json!({"ReceiptHandle": id}),
            "ReceiptHandleIsInvalid",
        ),
        ("ReceiveMessage", json!({"WaitTimeSeconds": 21}), invalid),
        (
            "SendMessage",
            json!({"MessageBody": "a".repeat((1 << 20) + 1)}),
            invalid,
        ),
        (
            "SetQueueAttributes",
            set("Timeout", "1"),
            "InvalidAttributeName",
        ),
        (
            "SetQueueAttributes",
            set("DelaySeconds", "901"),
            "InvalidAttributeValue",
        ),
        (
            "SetQueueAttributes",
            set("Policy", "{"),
            "InvalidAttributeValue",
        ),
        (
            "SetQueueAttributes",
            set("FifoQueue", "true"),
            "NotEmulated",
        ),
    ] {
        assert_eq!(code(jobs(&aws, operation, input)), expected, "{operation}");
    }
    for (name, attributes, expected) in [
        ("jobs", json!({}), ""),
        ("jobs", json!({"VisibilityTimeout": "30"}), ""),
        (
            "jobs",
            json!({"VisibilityTimeout": "31"}),
            "QueueNameExists",
        ),
        ("a b.fifo", json!({}), invalid),
    ] {
        let input = json!({"QueueName": name, "Attributes": attributes});
        assert_eq!(
            code(aws.sqs("CreateQueue", input)),
            expected,
            "{attributes}"
        );
    }
    let redrive = |name| {
        aws.sqs(
            "StartMessageMoveTask",
            json!({"SourceArn": arn("sqs", name)}),
        )
    };
    assert_eq!(["jobs", "dead"].map(redrive).map(code), [invalid, ""]);
}

#[test]
fn an_expired_visibility_timeout_can_be_extended() {
    let aws = account();
    send(&aws).unwrap();
    let receipt = receive(&aws, "jobs")[0]["ReceiptHandle"].take();
    aws.advance(30);
    let input = json!({"ReceiptHandle": receipt, "VisibilityTimeout": 5});
    jobs(&aws, "ChangeMessageVisibility", input).unwrap();
    assert!(receive(&aws, "jobs").is_empty());
}

#[test]
fn each_service_has_its_own_throttling_code() {
    let aws = account();
    aws.function("f", |aws, _| {
        let results = [Aws::dynamodb, Aws::sqs, Aws::sns, Aws::s3];
        Ok(json!(results.map(|call| code(call(aws, "Any", json!({}))))))
    });
    aws.intercept(|_, _| Some(Fault::Throttled));
    let expected = [
        "ThrottlingException",
        "RequestThrottled",
        "Throttled",
        "SlowDown",
    ];
    assert_eq!(aws.invoke("f", &Value::Null), Ok(json!(expected)));
}

#[test]
fn subscribing_again_cannot_change_a_subscription() {
    let aws = account();
    let raw = |value: &str| subscribe(&aws, json!({"RawMessageDelivery": value}));
    let first = raw("true").unwrap();
    assert_eq!(raw("true").as_ref(), Ok(&first));
    assert_eq!(code(raw("false")), "InvalidParameter");
    let change = json!({
        "SubscriptionArn": first["SubscriptionArn"],
        "AttributeName": "RawMessageDelivery", "AttributeValue": "false",
    });
    aws.sns("SetSubscriptionAttributes", change).unwrap();
    let message = json!({"TopicArn": arn("sns", "t"), "Message": "a", "Subject": "hi"});
    aws.sns("Publish", message).unwrap();
    let body = receive(&aws, "jobs")[0]["Body"].take();
    assert!(body.as_str().unwrap().contains(r#""Subject":"hi""#));
}

#[test]
fn filter_policies_match_attributes_or_the_body() {
    let (body, attributes) = ("MessageBody", "MessageAttributes");
    for (scope, policy, expected) in [
        (
            attributes,
            json!({"n": [{"numeric": [">", 1, "<=", 2]}]}),
            Ok(1),
        ),
        (attributes, json!({"n": ["2"]}), Ok(0)),
        (
            attributes,
            json!({"x": [{"exists": false}], "n": [2.0]}),
            Ok(1),
        ),
        (attributes, json!({"x": [{"anything-but": "a"}]}), Ok(0)),
        (
            attributes,
            json!({"a": {"b": ["paid"]}}),
            Err("InvalidParameter"),
        ),
        (
            attributes,
            json!({"x": [{"cidr": "10.0.0.0/8"}]}),
            Err("NotEmulated"),
        ),
        (body, json!({"a": {"b": [{"prefix": "pa"}]}}), Ok(1)),
        (
            body,
            json!({"a": {"b": [{"anything-but": ["paid"]}]}}),
            Ok(0),
        ),
        (body, json!({"n": [2]}), Ok(0)),
    ] {
        let aws = account();
        let filter = json!({"FilterPolicyScope": scope, "FilterPolicy": policy.to_string()});
        let message = json!({
            "TopicArn": arn("sns", "t"), "Message": r#"{"a": {"b": "paid"}}"#,
            "MessageAttributes": {"n": {"DataType": "Number", "StringValue": "2"}},
        });
        let delivered = subscribe(&aws, filter)
            .and_then(|_| aws.sns("Publish", message))
            .map(|_| receive(&aws, "jobs").len());
        let delivered = delivered.map_err(|error| error.code);
        assert_eq!(delivered, expected.map_err(String::from), "{policy}");
    }
}

#[test]
fn a_mapping_accepts_an_arn_and_large_batches() {
    let (aws, batches) = (account(), Rc::new(RefCell::new(Vec::new())));
    for name in ["f", "disabled"] {
        let batches = batches.clone();
        aws.function(name, move |_, event| {
            batches
                .borrow_mut()
                .push((name, list(&event["Records"]).len()));
            Ok(Value::Null)
        });
    }
    let map = |function: &str, window: u64| {
        let input = json!({
            "EventSourceArn": arn("sqs", "jobs"), "FunctionName": function, "BatchSize": 15,
            "MaximumBatchingWindowInSeconds": window, "Enabled": function != "disabled",
        });
        code(aws.lambda("CreateEventSourceMapping", input))
    };
    assert_eq!(map("disabled", 1), "");
    assert_eq!(map("f", 0), "InvalidParameterValueException");
    assert_eq!(
        map(&arn("lambda", "f"), 1),
        "InvalidParameterValueException"
    );
    assert_eq!(map("f:live", 1), "NotEmulated");
    assert_eq!(map(&arn("lambda", "function:f"), 1), "");
    assert_eq!(map("f", 1), "ResourceConflictException");
    assert!((0..20).all(|_| send(&aws).is_ok()) && aws.settle());
    assert_eq!(*batches.borrow(), [("f", 15), ("f", 5)]);
}
