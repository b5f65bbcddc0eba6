//! A router's response, with assertion helpers.

use std::fmt;

use axum::http::HeaderMap;
use serde_json::Value;
use test_events::Kind;

/// A complete response. Its `Display` output includes the request: `GET /a returned 200 text`.
#[derive(Clone, Debug)]
pub struct Answer {
    /// A summary of the request for failure messages: the method, the target and the start of the
    /// body.
    pub asked: String,
    /// The status code.
    pub status: u16,
    /// The response headers.
    pub headers: HeaderMap,
    /// The complete body.
    pub body: Vec<u8>,
}

impl Answer {
    /// Asserts that the response has this status code.
    #[track_caller]
    pub fn expect_status(self, status: u16) -> Self {
        assert!(
            self.status == status,
            "{}",
            Kind::WrongStatus.of(format!("expected status {status}, but {self}"))
        );
        self
    }

    /// Returns the first header with this name, if its value is text.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// Returns the body as a string.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into_owned()
    }

    /// Parses the body as JSON. Panics if it is not valid JSON.
    #[track_caller]
    pub fn json(&self) -> Value {
        match serde_json::from_slice(&self.body) {
            Ok(value) => value,
            Err(_) => panic!("expected JSON, but {self}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} returned {} {}",
            self.asked,
            self.status,
            shown(&self.body)
        )
    }
}

/// Formats a body for a failure message, truncating it if necessary.
pub(crate) fn shown(bytes: &[u8]) -> String {
    const ROOM: usize = 200;
    let text = String::from_utf8_lossy(&bytes[..bytes.len().min(ROOM)]);
    match bytes.len() {
        0 => "with an empty body".into(),
        1..=ROOM => text.into_owned(),
        all => format!("{text}... ({all} bytes)"),
    }
}
