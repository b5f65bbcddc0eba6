//! A minimal client that sends service calls to an AWS-compatible server on loopback, such as Moto.

use crate::http::{Request, Response};
use crate::input::{entries, list, not_emulated, only, text};
use crate::service::Service;
use crate::{ACCOUNT, Error, REGION, Result};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::io;
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

/// Moto loads each service on first use, which can take several seconds.
const TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) struct Remote {
    address: SocketAddr,
    /// See [`crate::Aws::condition_failure_items`].
    pub(crate) condition_failure_items: RefCell<Vec<Value>>,
}

impl Remote {
    pub(crate) fn new(endpoint: &str) -> Result<Self> {
        let address = endpoint.strip_prefix("http://");
        let address = address.and_then(|it| it.trim_end_matches('/').parse::<SocketAddr>().ok());
        let address = address.filter(|address| address.ip().is_loopback());
        let address = address.ok_or_else(|| {
            Error::new(
                "InvalidEndpoint",
                format!("expected a loopback URL like http://127.0.0.1:4566, got {endpoint:?}"),
            )
        })?;
        Ok(Self {
            address,
            condition_failure_items: RefCell::default(),
        })
    }

    pub(crate) fn call(&self, service: Service, operation: &str, input: &Value) -> Result {
        match service {
            Service::DynamoDb => self.json("dynamodb", "DynamoDB_20120810", operation, input),
            Service::Sqs => self.json("sqs", "AmazonSQS", operation, input),
            Service::Sns => self.sns(operation, input),
            Service::S3 => self.s3(operation, input),
        }
    }

    /// Returns every record in a table's stream.
    pub(crate) fn stream(&self, arn: &str) -> Result<Vec<Value>> {
        let call =
            |operation, input| self.json("dynamodb", "DynamoDBStreams_20120810", operation, &input);
        let stream = call("DescribeStream", json!({"StreamArn": arn}))?;
        let mut records = Vec::new();
        for shard in list(&stream["StreamDescription"]["Shards"]) {
            let start = json!({
                "StreamArn": arn, "ShardId": shard["ShardId"], "ShardIteratorType": "TRIM_HORIZON",
            });
            let mut iterator = call("GetShardIterator", start)?["ShardIterator"].take();
            while !iterator.is_null() {
                let mut page = call("GetRecords", json!({"ShardIterator": iterator}))?;
                if list(&page["Records"]).is_empty() {
                    break;
                }
                records.extend_from_slice(list(&page["Records"]));
                iterator = page["NextShardIterator"].take();
            }
        }
        Ok(records)
    }

    fn json(&self, service: &str, target: &str, operation: &str, input: &Value) -> Result {
        let request = Request::new("POST", "/", input.to_string())
            .with("Content-Type", "application/x-amz-json-1.0")
            .with("X-Amz-Target", &format!("{target}.{operation}"));
        let response = self.send(service, request)?;
        Ok(serde_json::from_slice(&response.body).unwrap_or(json!({})))
    }

    fn sns(&self, operation: &str, input: &Value) -> Result {
        let result = match operation {
            "CreateTopic" => Some("TopicArn"),
            "Subscribe" => Some("SubscriptionArn"),
            "Publish" => Some("MessageId"),
            "SetSubscriptionAttributes" => None,
            _ => return Err(not_emulated(operation)),
        };
        let mut form = format!("Action={operation}&Version=2010-03-31");
        let mut add = |name: &str, value: &Value| {
            let value = value.as_str().map_or(value.to_string(), String::from);
            form += &format!("&{}={}", encode(name), encode(&value));
        };
        for (name, value) in entries(input).filter(|(_, value)| !value.is_null()) {
            if !value.is_object() {
                add(name, value);
            }
            for (n, (key, entry)) in (1..).zip(entries(value)) {
                let prefix = format!("{name}.entry.{n}");
                if name == "MessageAttributes" {
                    add(&format!("{prefix}.Name"), &json!(key));
                    for (field, value) in entries(entry) {
                        add(&format!("{prefix}.Value.{field}"), value);
                    }
                } else {
                    add(&format!("{prefix}.key"), &json!(key));
                    add(&format!("{prefix}.value"), entry);
                }
            }
        }
        let request = Request::new("POST", "/", form)
            .with("Content-Type", "application/x-www-form-urlencoded");
        let response = self.send("sns", request)?;
        let body = String::from_utf8_lossy(&response.body);
        Ok(Value::from_iter(
            result.map(|tag| (tag, element(&body, tag))),
        ))
    }

    fn s3(&self, operation: &str, input: &Value) -> Result {
        let method = match operation {
            "CreateBucket" | "PutObject" => "PUT",
            "GetObject" => "GET",
            "DeleteObject" => "DELETE",
            _ => return Err(not_emulated(&format!("{operation} on a real server"))),
        };
        only(input, "Bucket Key Body ContentType IfNoneMatch")?;
        let mut path = format!("/{}", encode(text(input, "Bucket")?));
        if operation != "CreateBucket" {
            path += &format!("/{}", encode(text(input, "Key")?).replace("%2F", "/"));
        }
        let mut request = Request::new(method, &path, input["Body"].as_str().unwrap_or_default());
        for (field, header) in [
            ("ContentType", "Content-Type"),
            ("IfNoneMatch", "If-None-Match"),
        ] {
            if let Some(value) = input[field].as_str() {
                request = request.with(header, &value.replace(['\r', '\n'], " "));
            }
        }
        let response = self.send("s3", request)?;
        let mut output = Value::from_iter(response.header("etag").map(|etag| ("ETag", etag)));
        if operation == "GetObject" {
            output["Body"] = String::from_utf8_lossy(&response.body).into();
        }
        Ok(output)
    }

    /// Sends a request with a dummy signature, whose credential scope selects the service.
    fn send(&self, service: &str, request: Request) -> Result<Response> {
        let signature = format!(
            "AWS4-HMAC-SHA256 Credential=test/19700101/{REGION}/{service}/aws4_request, \
             SignedHeaders=host, Signature=0"
        );
        let request = request
            .with("Authorization", &signature)
            .with("X-Moto-Account-Id", ACCOUNT);
        let exchange = || -> io::Result<Response> {
            let stream = TcpStream::connect_timeout(&self.address, TIMEOUT)?;
            stream.set_read_timeout(Some(TIMEOUT))?;
            stream.set_write_timeout(Some(TIMEOUT))?;
            request.send(&stream)
        };
        let response = exchange()
            .map_err(|error| Error::new("ConnectionError", format!("{}: {error}", self.address)))?;
        if service == "dynamodb" {
            *self.condition_failure_items.borrow_mut() = failure_items(&response);
        }
        match response.status {
            200..300 => Ok(response),
            _ => Err(parse_error(&response)),
        }
    }
}

fn failure_items(response: &Response) -> Vec<Value> {
    let body: Value = serde_json::from_slice(&response.body).unwrap_or_default();
    match body["CancellationReasons"].as_array() {
        _ if response.status == 200 => Vec::new(),
        Some(reasons) => reasons.iter().map(|it| it["Item"].clone()).collect(),
        None => vec![body["Item"].clone()],
    }
}

/// Reads an error response in JSON, XML or HTML.
pub(crate) fn parse_error(response: &Response) -> Error {
    let body = String::from_utf8_lossy(&response.body);
    let json: Value = body.parse().unwrap_or_default();
    let code = (json["__type"].as_str().and_then(|it| it.rsplit('#').next()))
        .map(String::from)
        .or_else(|| element(&body, "Code"))
        .unwrap_or_else(|| format!("HTTP {}", response.status));
    let message = (json["message"].as_str().or(json["Message"].as_str()))
        .map(String::from)
        .or_else(|| element(&body, "Message"))
        .or_else(|| element(&body, "title"))
        .unwrap_or_else(|| body.chars().take(300).collect());
    let reasons = list(&json["CancellationReasons"]).iter();
    let reasons = reasons.map(|reason| reason["Code"].as_str().unwrap_or("None").into());
    Error {
        code,
        message,
        reasons: reasons.collect(),
    }
}

/// Returns the text of the first XML element with this tag.
fn element(xml: &str, tag: &str) -> Option<String> {
    let (_, rest) = xml.split_once(&format!("<{tag}>"))?;
    let (text, _) = rest.split_once(&format!("</{tag}>"))?;
    let entities = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&amp;", "&"),
    ];
    Some(
        entities
            .iter()
            .fold(text.into(), |text: String, (from, to)| {
                text.replace(from, to)
            }),
    )
}

fn encode(text: &str) -> String {
    let encode = |byte: u8| {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            char::from(byte).to_string()
        } else {
            format!("%{byte:02X}")
        }
    };
    text.bytes().map(encode).collect()
}
