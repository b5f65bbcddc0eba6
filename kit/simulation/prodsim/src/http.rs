//! HTTP requests and responses with JSON bodies.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};

/// An HTTP method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Method {
    Get,
    Post,
    Put,
    Delete,
}

impl fmt::Display for Method {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Get => "GET",
            Self::Post => "POST",
            Self::Put => "PUT",
            Self::Delete => "DELETE",
        })
    }
}

/// An HTTP request.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// The method.
    pub method: Method,
    /// The path and the query string, as in `/books?page=2`.
    pub uri: String,
    /// The headers, by lowercase name.
    pub headers: BTreeMap<String, String>,
    /// The body, or `null` if there is none.
    pub body: Value,
}

impl Request {
    /// Creates a request without headers.
    pub fn new(method: Method, uri: impl Into<String>, body: Value) -> Self {
        Self {
            method,
            uri: uri.into(),
            headers: BTreeMap::new(),
            body,
        }
    }

    /// Creates a GET request.
    pub fn get(uri: impl Into<String>) -> Self {
        Self::new(Method::Get, uri, Value::Null)
    }

    /// Creates a POST request.
    pub fn post(uri: impl Into<String>, body: Value) -> Self {
        Self::new(Method::Post, uri, body)
    }

    /// Sets a header.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: impl ToString) -> Self {
        self.headers.insert(name.to_lowercase(), value.to_string());
        self
    }

    /// Returns a header's value. The name is case-insensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(&name.to_lowercase()).map(String::as_str)
    }

    /// Returns the path without the query string.
    pub fn path(&self) -> &str {
        self.uri.split_once('?').map_or(&self.uri, |(path, _)| path)
    }

    /// Splits the path at its slashes: `/books/7` is `["books", "7"]`.
    pub fn segments(&self) -> Vec<&str> {
        self.path().split('/').skip(1).collect()
    }

    /// Returns a parameter of the query string, without decoding it.
    pub fn query(&self, name: &str) -> Option<&str> {
        let (_, query) = self.uri.split_once('?')?;
        let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
    }

    /// Returns the label that the platform's telemetry uses, as in `GET /books/:id`. Any segment
    /// with a digit counts as an ID, except for a version such as `v2`.
    pub(crate) fn route(&self) -> String {
        let mut route = format!("{} ", self.method);
        for segment in self.segments() {
            let is_version = matches!(segment.as_bytes(), [b'v', _]);
            let is_id = !is_version && segment.contains(|c: char| c.is_ascii_digit());
            route += "/";
            route += if is_id { ":id" } else { segment };
        }
        route
    }
}

/// An HTTP response.
#[derive(Clone, Debug, PartialEq)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The headers, by lowercase name.
    pub headers: BTreeMap<String, String>,
    /// The body, or `null` if there is none.
    pub body: Value,
}

impl Response {
    /// Creates a response without headers.
    pub fn new(status: u16, body: impl Into<Value>) -> Self {
        Self {
            status,
            headers: BTreeMap::new(),
            body: body.into(),
        }
    }

    /// Creates a response with status 200.
    pub fn ok(body: impl Into<Value>) -> Self {
        Self::new(200, body)
    }

    /// Creates a response with the body `{"error": message}`.
    pub fn error(status: u16, message: impl ToString) -> Self {
        Self::new(status, json!({ "error": message.to_string() }))
    }

    /// Sets a header.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: impl ToString) -> Self {
        self.headers.insert(name.to_lowercase(), value.to_string());
        self
    }

    /// Returns a header's value. The name is case-insensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(&name.to_lowercase()).map(String::as_str)
    }

    /// Returns whether the status is in the 2xx range.
    pub fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }
}
