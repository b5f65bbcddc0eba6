// The HTTP client is provided.
//
// `Request::new(method, path, body).with(name, value).send(&stream)` sends a request.
//
// It returns an `io::Result`. The response has `status`, `body` (bytes) and a `header(name)` method
// that returns an `Option<&str>`.
use awssim::http::Request;
use serde_json::{Value, json};
use std::net::TcpStream;
use std::panic::{AssertUnwindSafe, catch_unwind};

const BASE: &str = "/2018-06-01/runtime";

#[derive(Clone, Debug)]
pub struct Context {
    pub request_id: String,
    /// When Lambda will stop the function, as Unix time in milliseconds. The runtime only passes it
    /// along.
    pub deadline_ms: u64,
}

#[derive(Clone, Debug)]
pub struct Failure {
    pub kind: String,
    pub message: String,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Exit {
    InitFailed,
    ApiFailed,
}

pub type Handler = Box<dyn FnMut(&Context, Value) -> Result<Value, Failure>>;

/// On Lambda, `api` is connected to the address in the `AWS_LAMBDA_RUNTIME_API` environment
/// variable.
pub fn run(api: &TcpStream, init: &dyn Fn() -> Result<Handler, Failure>) -> Exit {
    // This is the cold start. Every invocation reuses what `init` sets up.
    match init() {
        Ok(mut handler) => {
            while invoke(api, &mut handler).is_some() {}
            Exit::ApiFailed
        }
        Err(failure) => {
            // If this fails too, there is nowhere left to report it.
            let _ = error_request(&format!("{BASE}/init"), &failure).send(api);
            Exit::InitFailed
        }
    }
}

/// Handles one event. Returns `None` if the API failed.
fn invoke(api: &TcpStream, handler: &mut Handler) -> Option<()> {
    // This long poll has no timeout, because Lambda freezes the process until an event arrives.
    let poll = Request::new("GET", &format!("{BASE}/invocation/next"), "");
    let next = poll.send(api).ok()?;
    if next.status != 200 {
        return None;
    }
    let context = Context {
        request_id: next.header("Lambda-Runtime-Aws-Request-Id")?.into(),
        deadline_ms: next.header("Lambda-Runtime-Deadline-Ms")?.parse().ok()?,
    };

    let path = format!("{BASE}/invocation/{}", context.request_id);
    let request = match call_handler(handler, &context, &next.body) {
        Ok(value) => Request::new("POST", &format!("{path}/response"), value.to_string()),
        Err(failure) => error_request(&path, &failure),
    };

    // A 4xx, such as 413 for an oversized result, affects only this event.
    let response = request.send(api).ok()?;
    (response.status < 500).then_some(())
}

/// Converts invalid JSON and panics to failures, so that one bad event can't stop the runtime.
fn call_handler(handler: &mut Handler, context: &Context, body: &[u8]) -> Result<Value, Failure> {
    let event = serde_json::from_slice(body).map_err(|error| Failure {
        kind: "Runtime.InvalidEvent".into(),
        message: error.to_string(),
    })?;

    catch_unwind(AssertUnwindSafe(|| handler(context, event))).unwrap_or_else(|_| {
        Err(Failure {
            kind: "Runtime.Panic".into(),
            message: "the handler panicked".into(),
        })
    })
}

fn error_request(path: &str, failure: &Failure) -> Request {
    let body = json!({"errorType": failure.kind, "errorMessage": failure.message});
    Request::new("POST", &format!("{path}/error"), body.to_string())
        .with("Lambda-Runtime-Function-Error-Type", &failure.kind)
}

/// `work` receives an entire record and doesn't panic.
pub fn sqs_batch(event: &Value, work: &mut dyn FnMut(&Value) -> Result<(), Failure>) -> Value {
    let mut failed = Vec::new();
    for record in event["Records"].as_array().into_iter().flatten() {
        let source = record["eventSourceARN"].as_str().unwrap_or_default();
        // In a FIFO queue, a later message must not overtake one that will be retried.
        let is_blocked = source.ends_with(".fifo") && !failed.is_empty();
        if is_blocked || work(record).is_err() {
            failed.push(json!({"itemIdentifier": record["messageId"]}));
        }
    }

    // Lambda deletes every message that isn't listed here.
    json!({"batchItemFailures": failed})
}

#[cfg(test)]
mod tests;
