//! S3: buckets of text objects.

use crate::input::{invalid, md5_hex, not_emulated, number, only, text};
use crate::{Error, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::collections::BTreeMap;

type Bucket = BTreeMap<String, String>;

#[derive(Default)]
pub(crate) struct Buckets(BTreeMap<String, Bucket>);

impl Buckets {
    pub(crate) fn call(&mut self, operation: &str, input: &Value) -> Result {
        let name = text(input, "Bucket")?;
        if operation == "CreateBucket" {
            only(input, "Bucket")?;
            self.0.entry(name.into()).or_default();
            return Ok(json!({"Location": format!("/{name}")}));
        }
        let bucket = self
            .0
            .get_mut(name)
            .ok_or_else(|| Error::new("NoSuchBucket", name))?;
        match operation {
            "PutObject" => put(bucket, input),
            "GetObject" | "HeadObject" => {
                only(input, "Bucket Key")?;
                let key = text(input, "Key")?;
                let body = bucket
                    .get(key)
                    .ok_or_else(|| Error::new("NoSuchKey", key))?;
                Ok(match operation {
                    "GetObject" => json!({"Body": body, "ETag": etag(body)}),
                    _ => json!({"ContentLength": body.len(), "ETag": etag(body)}),
                })
            }
            "HeadBucket" => Ok(json!({})),
            "DeleteObject" => {
                only(input, "Bucket Key")?;
                bucket.remove(text(input, "Key")?);
                Ok(json!({}))
            }
            "ListObjectsV2" => page(bucket, input),
            _ => Err(not_emulated(operation)),
        }
    }
}

fn etag(body: &str) -> String {
    format!("\"{}\"", md5_hex(body))
}

fn put(bucket: &mut Bucket, input: &Value) -> Result {
    only(input, "Bucket Key Body ContentType IfNoneMatch")?;
    let key = text(input, "Key")?;
    let body = match &input["Body"] {
        Value::Null => "",
        body => body
            .as_str()
            .ok_or_else(|| invalid("Body: expected a string"))?,
    };
    if !input["IfNoneMatch"].is_null() && input["IfNoneMatch"] != "*" {
        return Err(not_emulated("IfNoneMatch values other than *"));
    }
    if input["IfNoneMatch"] == "*" && bucket.contains_key(key) {
        return Err(Error::new(
            "PreconditionFailed",
            format!("{key} already exists"),
        ));
    }
    bucket.insert(key.into(), body.into());
    Ok(json!({"ETag": etag(body)}))
}

fn page(bucket: &Bucket, input: &Value) -> Result {
    only(
        input,
        "Bucket Prefix Delimiter StartAfter MaxKeys ContinuationToken",
    )?;
    let [prefix, delimiter, start] =
        ["Prefix", "Delimiter", "StartAfter"].map(|name| text(input, name).unwrap_or(""));
    let most = number(input, "MaxKeys", 1_000, 0..=u64::MAX)?.min(1_000) as usize;
    let after = match input["ContinuationToken"].as_str() {
        Some(token) => BASE64_STANDARD
            .decode(token)
            .map_err(|_| Error::new("InvalidArgument", "invalid continuation token"))?,
        None => start.into(),
    };
    let mut results = BTreeMap::new();
    for (key, body) in bucket.iter().filter(|(key, _)| key.starts_with(prefix)) {
        match key[prefix.len()..]
            .find(delimiter)
            .filter(|_| !delimiter.is_empty())
        {
            Some(at) => results.insert(&key[..prefix.len() + at + delimiter.len()], None),
            None => results.insert(key.as_str(), Some(body)),
        };
    }
    results.retain(|name, _| name.as_bytes() > after.as_slice());
    let truncated = most > 0 && results.len() > most;
    let mut page = json!({"IsTruncated": truncated, "KeyCount": results.len().min(most)});
    for (name, body) in results.into_iter().take(most) {
        let (field, entry) = match body {
            Some(body) => (
                "Contents",
                json!({"Key": name, "Size": body.len(), "ETag": etag(body)}),
            ),
            None => ("CommonPrefixes", json!({"Prefix": name})),
        };
        match &mut page[field] {
            Value::Array(entries) => entries.push(entry),
            none => *none = json!([entry]),
        }
        if truncated {
            page["NextContinuationToken"] = BASE64_STANDARD.encode(name).into();
        }
    }
    Ok(page)
}
