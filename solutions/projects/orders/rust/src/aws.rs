//! A small AWS client, because the real SDK takes minutes to compile. Inputs and outputs are the JSON
//! documents in the AWS API reference. It doesn't sign requests, so it only works with a simulator.

// Later stages use the rest.
#![allow(dead_code)]

use std::{env, fmt};

use serde_json::{Value, json};

use crate::http;

#[derive(Debug)]
pub struct Error {
    /// A code such as `ConditionalCheckFailedException`, or `NoResponse`.
    pub code: String,
    /// The whole response, which may have an `Item` or `CancellationReasons`.
    pub body: Value,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.code, self.body)
    }
}

impl std::error::Error for Error {}

pub fn dynamodb(operation: &str, input: Value) -> Result<Value, Error> {
    json_call("dynamodb", &format!("DynamoDB_20120810.{operation}"), input)
}

pub fn sqs(operation: &str, input: Value) -> Result<Value, Error> {
    json_call("sqs", &format!("AmazonSQS.{operation}"), input)
}

/// Supports `CreateTopic`, `Subscribe` and `Publish`.
pub fn sns(operation: &str, input: Value) -> Result<Value, Error> {
    let mut fields = json!({"Action": operation, "Version": "2010-03-31"});
    for (name, value) in entries(&input) {
        if !value.is_object() {
            fields[name] = value.clone();
        }
        for (n, (key, entry)) in (1..).zip(entries(value)) {
            let prefix = format!("{name}.entry.{n}");
            if name == "MessageAttributes" {
                fields[format!("{prefix}.Name")] = json!(key);
                for (field, value) in entries(entry) {
                    fields[format!("{prefix}.Value.{field}")] = value.clone();
                }
            } else {
                fields[format!("{prefix}.key")] = json!(key);
                fields[format!("{prefix}.value")] = entry.clone();
            }
        }
    }
    let headers = [("Content-Type", "application/x-www-form-urlencoded")];
    let xml = send("sns", "POST", "/", &headers, &form(&fields))?;
    let tags = ["TopicArn", "SubscriptionArn", "MessageId"].into_iter();
    Ok(tags
        .filter_map(|tag| Some((tag, element(&xml, tag)?)))
        .collect())
}

/// Supports `CreateEventSourceMapping`, `ListEventSourceMappings` and `UpdateEventSourceMapping`.
pub fn lambda(operation: &str, input: Value) -> Result<Value, Error> {
    let (uuid, body) = (encode(&input["UUID"]), input.to_string());
    let (method, suffix, body) = match operation {
        "CreateEventSourceMapping" => ("POST", String::new(), body),
        "ListEventSourceMappings" => ("GET", format!("?{}", form(&input)), String::new()),
        "UpdateEventSourceMapping" => ("PUT", format!("/{uuid}"), body),
        _ => panic!("aws.rs doesn't support {operation}"),
    };
    let path = format!("/2015-03-31/event-source-mappings{suffix}");
    send("lambda", method, &path, &[], &body)
}

/// Calls S3's `PutObject`.
pub fn put_object(bucket: &str, key: &str, body: &str) -> Result<(), Error> {
    let path = format!("/{bucket}/{}", encode(&key.into()));
    send("s3", "PUT", &path, &[], body).map(drop)
}

/// Turns `{"n": 1}` into `{"n": {"N": "1"}}`.
pub fn to_item(object: &Value) -> Value {
    fn typed(value: &Value) -> Value {
        match value {
            Value::Null => json!({"NULL": true}),
            Value::Bool(_) => json!({"BOOL": value}),
            Value::Number(number) => json!({"N": number.to_string()}),
            Value::String(_) => json!({"S": value}),
            Value::Array(all) => json!({"L": Value::from_iter(all.iter().map(typed))}),
            Value::Object(_) => json!({"M": to_item(value)}),
        }
    }
    entries(object)
        .map(|(name, it)| (name, typed(it)))
        .collect()
}

/// Reverses [`to_item`].
pub fn from_item(item: &Value) -> Value {
    fn plain(value: &Value) -> Value {
        match entries(value).next() {
            None | Some(("NULL", _)) => Value::Null,
            Some(("N", Value::String(number))) => number.parse().unwrap_or_default(),
            Some(("L", Value::Array(all))) => all.iter().map(plain).collect(),
            Some(("M", map)) => from_item(map),
            Some((_, other)) => other.clone(),
        }
    }
    entries(item).map(|(name, it)| (name, plain(it))).collect()
}

fn json_call(service: &str, target: &str, input: Value) -> Result<Value, Error> {
    let headers = [
        ("Content-Type", "application/x-amz-json-1.0"),
        ("X-Amz-Target", target),
    ];
    send(service, "POST", "/", &headers, &input.to_string())
}

/// Returns the response's JSON, or a string if it is XML.
fn send(
    service: &str,
    method: &str,
    path: &str,
    headers: &[(&str, &str)],
    body: &str,
) -> Result<Value, Error> {
    let url = env::var("AWS_ENDPOINT_URL").unwrap_or_default() + path;
    let scope = format!("test/19700101/us-east-1/{service}/aws4_request");
    let signature = format!("AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=0");
    let headers = [headers, &[("Authorization", &signature)]].concat();
    let response = http::send(method, &url, &headers, body).map_err(|error| Error {
        code: "NoResponse".into(),
        body: error.to_string().into(),
    })?;
    let body: Value = response.body.parse().unwrap_or(response.body.into());
    if response.status < 300 {
        return Ok(body);
    }
    let code = body["__type"].as_str().and_then(|it| it.rsplit('#').next());
    let code = code.or(element(&body, "Code")).unwrap_or("Unknown").into();
    Err(Error { code, body })
}

fn entries(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let all = object.as_object().into_iter().flatten();
    all.map(|(name, value)| (name.as_str(), value))
}

fn element<'a>(xml: &'a Value, tag: &str) -> Option<&'a str> {
    let (_, rest) = xml.as_str()?.split_once(&format!("<{tag}>"))?;
    rest.split('<').next()
}

fn form(fields: &Value) -> String {
    let pairs = entries(fields).map(|(name, value)| format!("{name}={}", encode(value)));
    Vec::from_iter(pairs).join("&")
}

fn encode(value: &Value) -> String {
    let text = value.as_str().map_or(value.to_string(), String::from);
    let encoded = text.bytes().map(|byte| match byte {
        b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | b'-' | b'.' | b'_' => char::from(byte).into(),
        _ => format!("%{byte:02X}"),
    });
    encoded.collect()
}
