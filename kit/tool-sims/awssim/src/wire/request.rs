//! Decodes a client's HTTP request into an operation and its input.

use crate::Result;
use crate::http::{Request, decode, pairs};
use crate::input::{entries, invalid, not_emulated};
use serde_json::{Value, json};

/// The API call in an HTTP request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiCall {
    /// The operation's name, such as `PutItem`.
    pub operation: String,
    /// The input, in the JSON format of the API reference.
    pub input: Value,
}

impl Request {
    /// Returns the service in the signature's credential scope, or `None` if there is no signature.
    pub fn service(&self) -> Option<&str> {
        let signature = self.header("authorization")?.strip_prefix("AWS4-")?;
        signature.split('/').nth(3)
    }

    /// Decodes a signed request.
    pub fn api_call(&self) -> Result<ApiCall> {
        let (operation, input) = match self.service().unwrap_or_default() {
            "dynamodb" | "sqs" => {
                let target = self
                    .header("x-amz-target")
                    .and_then(|it| it.split_once('.'));
                let (_, operation) =
                    target.ok_or_else(|| not_emulated("this service without the JSON protocol"))?;
                (operation.into(), json_body(self)?)
            }
            "sns" | "sts" => form(self)?,
            "lambda" => lambda(self)?,
            "s3" => s3(self)?,
            other => return Err(not_emulated(other)),
        };
        Ok(ApiCall { operation, input })
    }
}

fn json_body(request: &Request) -> Result {
    let object = serde_json::from_slice(&request.body).map(Value::Object);
    object.map_err(|error| invalid(error.to_string()))
}

/// Decodes the query protocol, whose field names are paths such as `Attributes.entry.1.key`.
fn form(request: &Request) -> Result<(String, Value)> {
    let (mut action, mut tree) = (String::new(), json!({}));
    for (name, value) in pairs(&String::from_utf8_lossy(&request.body)) {
        match name.as_str() {
            "Action" => action = value,
            "Version" => {}
            _ => {
                let leaf = name.splitn(16, '.').try_fold(&mut tree, |node, part| {
                    Some(node.as_object_mut()?.entry(part).or_insert(json!({})))
                });
                *leaf.ok_or_else(|| invalid(format!("unexpected field {name}")))? = value.into();
            }
        }
    }
    Ok((action, collections(&tree)))
}

/// Turns numbered `member` nodes into lists, and `entry` nodes into maps.
fn collections(node: &Value) -> Value {
    if let Some(members) = node.get("member") {
        (1..)
            .map_while(|n| members.get(n.to_string()))
            .map(collections)
            .collect()
    } else if let Some(map) = node.get("entry") {
        let pairs = entries(map).map(|(_, entry)| {
            let key = entry.get("key").unwrap_or(&entry["Name"]);
            let value = entry.get("value").unwrap_or(&entry["Value"]);
            (key.as_str().unwrap_or_default(), value.clone())
        });
        pairs.collect()
    } else if node.is_object() {
        entries(node)
            .map(|(name, child)| (name, collections(child)))
            .collect()
    } else {
        node.clone()
    }
}

fn lambda(request: &Request) -> Result<(String, Value)> {
    let (method, path) = (request.method.as_str(), request.path());
    let uuid = path.strip_prefix("/2015-03-31/event-source-mappings");
    let (operation, input) = match (method, uuid.map(|it| it.trim_matches('/'))) {
        ("POST", Some("")) => ("CreateEventSourceMapping", json_body(request)?),
        ("GET", Some("")) => (
            "ListEventSourceMappings",
            Value::from_iter(pairs(request.query())),
        ),
        ("GET", Some(uuid)) => ("GetEventSourceMapping", json!({"UUID": uuid})),
        ("PUT", Some(uuid)) => {
            let mut input = json_body(request)?;
            input["UUID"] = uuid.into();
            ("UpdateEventSourceMapping", input)
        }
        _ => return Err(not_emulated(&format!("Lambda's {method} {path}"))),
    };
    Ok((operation.into(), input))
}

fn s3(request: &Request) -> Result<(String, Value)> {
    let path = decode(request.path().trim_start_matches('/'));
    let (bucket, key) = path.split_once('/').unwrap_or((&path, ""));
    let mut input = json!({"Bucket": bucket});
    if !key.is_empty() {
        input["Key"] = key.into();
    }
    for (name, value) in pairs(request.query()) {
        let field = match name.as_str() {
            "prefix" => "Prefix",
            "delimiter" => "Delimiter",
            "max-keys" => "MaxKeys",
            "start-after" => "StartAfter",
            "continuation-token" => "ContinuationToken",
            "list-type" | "encoding-type" | "x-id" => continue,
            other => return Err(not_emulated(other)),
        };
        input[field] = value.into();
    }
    for (header, field) in [
        ("if-none-match", "IfNoneMatch"),
        ("if-match", "IfMatch"),
        ("range", "Range"),
        ("x-amz-copy-source", "CopySource"),
    ] {
        if let Some(value) = request.header(header) {
            input[field] = value.into();
        }
    }
    let operation = match (request.method.as_str(), key) {
        _ if bucket.is_empty() => return Err(not_emulated("ListBuckets")),
        ("PUT", "") => "CreateBucket",
        ("GET", "") => "ListObjectsV2",
        ("HEAD", "") => "HeadBucket",
        ("DELETE", "") => "DeleteBucket",
        ("PUT", _) => {
            let body = object_body(request).ok_or_else(|| invalid("malformed aws-chunked body"))?;
            let body = String::from_utf8(body).map_err(|_| not_emulated("binary objects"))?;
            input["Body"] = body.into();
            "PutObject"
        }
        ("GET", _) => "GetObject",
        ("HEAD", _) => "HeadObject",
        ("DELETE", _) => "DeleteObject",
        (method, _) => return Err(not_emulated(method)),
    };
    Ok((operation.into(), input))
}

/// Removes the `aws-chunked` encoding, in which SDKs stream an object with signatures or a checksum.
fn object_body(request: &Request) -> Option<Vec<u8>> {
    let hash = request.header("x-amz-content-sha256");
    if !hash.is_some_and(|it| it.starts_with("STREAMING-")) {
        return Some(request.body.clone());
    }
    let (mut body, mut rest) = (Vec::new(), request.body.as_slice());
    loop {
        let (line, after) = rest.split_at(rest.iter().position(|byte| *byte == b'\n')? + 1);
        let size = str::from_utf8(line).ok()?.split([';', '\r']).next()?;
        let (chunk, after) = after.split_at_checked(usize::from_str_radix(size, 16).ok()?)?;
        if chunk.is_empty() {
            return Some(body);
        }
        body.extend(chunk);
        rest = after.strip_prefix(b"\r\n")?;
    }
}
