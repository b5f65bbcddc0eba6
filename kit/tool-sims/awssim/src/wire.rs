//! The wire protocols: JSON for DynamoDB and SQS, form encoding and XML for SNS and STS, REST paths
//! and XML for S3, and REST paths and JSON for Lambda.

mod request;

pub use request::ApiCall;

use crate::http::{self, Request, Response};
use crate::input::{entries, not_emulated};
use crate::{ACCOUNT, Aws, Error, Result};
use serde_json::{Value, json};
use std::time::Instant;

impl Aws {
    /// Serves [`Aws::answer`] in real time using [`http::serve`]. Pending events are delivered to
    /// functions before and after each request.
    pub fn serve(&self, commands: &[&str]) {
        let (start, offset) = (Instant::now(), self.now.get());
        let mut answer = |request: &Request| {
            self.now.set(offset + start.elapsed().as_secs());
            self.work();
            let response = self.answer(request);
            self.work();
            for line in self.faults.trace.take() {
                println!("{line}");
            }
            response
        };
        http::serve(&mut answer, commands);
    }

    /// Handles a request from a real client. The signature's credential scope selects the service.
    /// Unsigned requests go to API Gateway.
    pub fn answer(&self, request: &Request) -> Response {
        let Some(service) = request.service() else {
            return self.request(request);
        };
        self.perform(service, request)
            .unwrap_or_else(|error| self.error_response(request, &error))
    }

    fn perform(&self, service: &str, request: &Request) -> Result<Response> {
        let ApiCall { operation, input } = request.api_call()?;
        Ok(match (service, operation.as_str()) {
            ("dynamodb", _) => json_response(200, &self.dynamodb(&operation, input)?),
            ("sqs", _) => {
                let mut output = self.sqs(&operation, input)?;
                if let Some(host) = request.header("host") {
                    move_queue_urls(&mut output, host);
                }
                json_response(200, &output)
            }
            ("lambda", _) => {
                let status = if request.method == "GET" { 200 } else { 202 };
                json_response(status, &self.lambda(&operation, input)?)
            }
            ("s3", _) => s3_response(&operation, &self.s3(&operation, input)?),
            ("sns", _) => query_response(&operation, &self.sns(&operation, input)?),
            ("sts", "GetCallerIdentity") => {
                let arn = format!("arn:aws:iam::{ACCOUNT}:root");
                let identity = json!({"Account": ACCOUNT, "UserId": ACCOUNT, "Arn": arn});
                query_response(&operation, &identity)
            }
            _ => return Err(not_emulated(&operation)),
        })
    }

    /// Encodes an error in the protocol of the service that `request` is for.
    pub fn error_response(&self, request: &Request, error: &Error) -> Response {
        let service = request.service().unwrap_or_default();
        let status = match error.code.as_str() {
            "NoSuchBucket" | "NoSuchKey" | "NotFound" => 404,
            "ResourceNotFoundException" if service == "lambda" => 404,
            "ResourceConflictException" => 409,
            "PreconditionFailed" => 412,
            "Throttled" | "TooManyRequestsException" => 429,
            "InternalError" | "InternalServerError" => 500,
            "SlowDown" | "ServiceUnavailable" => 503,
            _ => 400,
        };
        let mut fields = json!({"Code": error.code, "Message": error.message});
        match service {
            _ if request.method == "HEAD" => Response::new(status, ""),
            "s3" => Response::new(status, xml("Error", &fields)),
            "sns" | "sts" => {
                fields["Type"] = if status < 500 { "Sender" } else { "Receiver" }.into();
                Response::new(status, xml("ErrorResponse", &json!({"Error": fields})))
            }
            _ => {
                let response = json_response(status, &self.json_error(error))
                    .with("X-Amzn-ErrorType", &error.code);
                // SQS also sends the codes of its former protocol, which SDKs still report.
                let former = match error.code.as_str() {
                    "QueueDoesNotExist" => "AWS.SimpleQueueService.NonExistentQueue".into(),
                    "QueueNameExists" => "QueueAlreadyExists".into(),
                    code if code.contains("Batch") => format!("AWS.SimpleQueueService.{code}"),
                    _ => return response,
                };
                response.with("X-Amzn-Query-Error", &format!("{former};Sender"))
            }
        }
    }

    fn json_error(&self, error: &Error) -> Value {
        let mut body = json!({"__type": error.code, "message": error.message});
        let items = self.condition_failure_items();
        let attach_item = |target: &mut Value, index: usize| {
            if let Some(item) = items.get(index).filter(|item| !item.is_null()) {
                target["Item"] = item.clone();
            }
        };
        if error.code == "ConditionalCheckFailedException" {
            attach_item(&mut body, 0);
        }
        if !error.reasons.is_empty() {
            let reasons = error.reasons.iter().enumerate().map(|(index, code)| {
                let mut reason = json!({"Code": code});
                if code == "ConditionalCheckFailed" {
                    attach_item(&mut reason, index);
                }
                reason
            });
            body["CancellationReasons"] = reasons.collect();
        }
        body
    }
}

/// Points queue URLs at this server, because some SDKs send their requests to a queue's URL.
fn move_queue_urls(output: &mut Value, host: &str) {
    let relocate = |url: &mut Value| {
        *url = url
            .as_str()
            .map(|url| url.replacen("//127.0.0.1/", &format!("//{host}/"), 1))
            .into();
    };
    output.get_mut("QueueUrl").into_iter().for_each(relocate);
    let urls = output.get_mut("QueueUrls").and_then(Value::as_array_mut);
    urls.into_iter().flatten().for_each(relocate);
}

fn json_response(status: u16, body: &Value) -> Response {
    Response::new(status, body.to_string()).with("Content-Type", "application/x-amz-json-1.0")
}

fn query_response(action: &str, output: &Value) -> Response {
    let fields = entries(output).map(|(name, value)| match value {
        Value::Array(_) => (name, json!({"member": value})),
        _ => (name, value.clone()),
    });
    let result = json!({format!("{action}Result"): Value::from_iter(fields)});
    Response::new(200, xml(&format!("{action}Response"), &result))
}

fn s3_response(operation: &str, output: &Value) -> Response {
    let [body, etag] = ["Body", "ETag"].map(|field| output[field].as_str().unwrap_or_default());
    let object = Response::new(200, body).with("ETag", etag);
    match operation {
        "PutObject" | "GetObject" => object,
        "HeadObject" => object.with("Content-Length", &output["ContentLength"].to_string()),
        "ListObjectsV2" => Response::new(200, xml("ListBucketResult", output)),
        "DeleteObject" => Response::new(204, ""),
        _ => Response::new(200, ""),
    }
}

/// Serializes a value as XML. A list becomes repeated elements with the same tag.
fn xml(tag: &str, value: &Value) -> String {
    let inner = match value {
        Value::Array(all) => return all.iter().map(|each| xml(tag, each)).collect(),
        Value::Object(all) => all.iter().map(|(tag, each)| xml(tag, each)).collect(),
        Value::String(text) => text
            .replace('&', "&amp;")
            .replace('<', "&lt;")
            .replace('>', "&gt;"),
        other => other.to_string(),
    };
    format!("<{tag}>{inner}</{tag}>")
}
