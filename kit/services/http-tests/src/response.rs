//! Checks on a response.

use std::sync::{Arc, OnceLock};

use crate::compared::{self, Operand};
use crate::http::Incoming;
use crate::layout::field;
use crate::report::Reporter;
use crate::transcript::Exchange;
use crate::wire::http;
use crate::{Value, lock};

/// A response. The `expect_` methods fail the test or return the response, so calls can be chained.
///
/// A `pointer` is a JSON Pointer into the body, such as `/user/email` or `/tags/0`.
#[derive(Clone)]
pub struct Response {
    reporter: Arc<Reporter>,
    exchange: Arc<Exchange>,
    json: Arc<OnceLock<Option<Value>>>,
}

impl Response {
    pub(crate) fn new(reporter: Arc<Reporter>, exchange: Arc<Exchange>) -> Self {
        Self {
            reporter,
            exchange,
            json: Arc::default(),
        }
    }

    /// Returns the status code.
    pub fn status(&self) -> u16 {
        self.incoming().status
    }

    /// Returns the first header called `name`, which is case-insensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        *lock(&self.exchange.checked_header) = Some(name.into());
        http::header(&self.incoming().headers, name)
    }

    /// Returns the body. Invalid UTF-8 is replaced with U+FFFD.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.incoming().body).into()
    }

    /// Returns the body as JSON. Fails the test if it isn't JSON.
    #[track_caller]
    pub fn json(&self) -> &Value {
        compared::remember_body(&self.exchange);
        self.parsed()
    }

    /// Returns the value at `pointer`. Fails the test if there is none.
    #[track_caller]
    pub fn at(&self, pointer: &str) -> &Value {
        match self.look_up(pointer) {
            Some(value) => value,
            None => self.fail(&format!("the response has no {}", field(pointer))),
        }
    }

    /// Returns the string at `pointer`. Fails the test if there is none.
    #[track_caller]
    pub fn string(&self, pointer: &str) -> &str {
        match self.at(pointer) {
            Value::String(string) => string,
            _ => self.mismatch(pointer, "a string"),
        }
    }

    /// Returns the array at `pointer`. Fails the test if there is none.
    #[track_caller]
    pub fn array(&self, pointer: &str) -> &[Value] {
        match self.at(pointer) {
            Value::Array(array) => array,
            _ => self.mismatch(pointer, "an array"),
        }
    }

    /// Returns a nonempty string or a number that the service generated, such as a token or an ID.
    ///
    /// Where a later request uses the value as a path segment or as a word in a header, failure
    /// messages show `variable` instead, and the `curl` commands use a shell variable of that name.
    #[track_caller]
    pub fn capture(&self, pointer: &str, variable: &str) -> String {
        let value = match self.at(pointer) {
            Value::String(string) if !string.is_empty() => string.clone(),
            Value::Number(number) => number.to_string(),
            _ => self.mismatch(pointer, "a nonempty string or a number"),
        };
        let mut transcript = self.reporter.transcript();
        transcript.capture(&self.exchange, key(pointer), variable, &value);
        value
    }

    /// Checks the status code.
    #[track_caller]
    pub fn expect_status(&self, expected: u16) -> Self {
        self.exchange.expected_status.get_or_init(|| expected);
        self.forget_operands();
        let status = self.status();
        if status != expected {
            self.fail(&format!("expected status {expected}, got {status}"));
        }
        self.passed()
    }

    /// Checks the media type in `Content-Type`, ignoring parameters such as `charset`.
    #[track_caller]
    pub fn expect_content_type(&self, expected: &str) -> Self {
        self.forget_operands();
        let header = self.header("Content-Type").unwrap_or("none");
        let actual = header.split(';').next().unwrap_or_default().trim();
        if !actual.eq_ignore_ascii_case(expected) {
            self.fail(&format!("expected Content-Type {expected}, got {actual}"));
        }
        self.passed()
    }

    /// Checks the value at `pointer`. `expected` appears in the failure message unless it was
    /// captured, so compare other generated values, such as timestamps, with [`Response::expect`].
    #[track_caller]
    pub fn expect_json(&self, pointer: &str, expected: impl Into<Value>) -> Self {
        let expected = expected.into();
        self.forget_operands();
        if self.look_up(pointer) != Some(&expected) {
            let variable = self
                .reporter
                .transcript()
                .variable_for(key(pointer), &expected);
            let text = expected.to_string();
            // The message doesn't quote a generated value, and a long one hides the difference.
            let is_hidden = variable.is_some() || expected.is_object() || text.len() > 40;
            if is_hidden && self.parsed().pointer(pointer).is_some() {
                compared::remember(Operand::Expected(expected));
            }
            self.mismatch(pointer, &variable.unwrap_or(text));
        }
        self.passed()
    }

    /// Calls [`Response::fail`] unless `condition` holds.
    #[track_caller]
    pub fn expect(&self, condition: bool, message: &str) -> Self {
        if !condition {
            self.fail(message);
        }
        self.passed()
    }

    /// Fails the test. `message` follows the description of the request, and should say what was
    /// expected and what came back.
    #[track_caller]
    pub fn fail(&self, message: &str) -> ! {
        let subject = self.reporter.subject(&self.exchange);
        let message = format!("{subject}: {message}");
        self.reporter.fail(Some(&self.exchange), &message)
    }

    #[track_caller]
    fn mismatch(&self, pointer: &str, expected: &str) -> ! {
        let actual = match self.parsed().pointer(pointer) {
            Some(value) => {
                let transcript = self.reporter.transcript();
                format!("got {}", transcript.describe(key(pointer), value))
            }
            None => "but it's missing".into(),
        };
        let field = field(pointer);
        self.fail(&format!("expected {field} to be {expected}, {actual}"))
    }

    #[track_caller]
    fn look_up(&self, pointer: &str) -> Option<&Value> {
        compared::remember(Operand::Field(self.exchange.clone(), pointer.into()));
        self.parsed().pointer(pointer)
    }

    #[track_caller]
    fn parsed(&self) -> &Value {
        let body = &self.incoming().body;
        match self.json.get_or_init(|| serde_json::from_slice(body).ok()) {
            Some(json) => json,
            None if body.is_empty() => self.fail("expected a JSON body, got an empty one"),
            None => self.fail("expected a JSON body, got something else"),
        }
    }

    fn passed(&self) -> Self {
        self.forget_operands();
        self.clone()
    }

    fn forget_operands(&self) {
        compared::forget();
        *lock(&self.exchange.checked_header) = None;
    }

    fn incoming(&self) -> &Incoming {
        let incoming = self.exchange.response();
        incoming.expect("a `Response` is only created once it has arrived")
    }
}

fn key(pointer: &str) -> &str {
    pointer.rsplit('/').next().unwrap_or_default()
}
