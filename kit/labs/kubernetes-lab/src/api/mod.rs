//! A client for the API server. It is much faster than running kubectl for each request.

mod connection;
pub(crate) mod tls;

use std::io;
use std::sync::Mutex;

use serde_json::Value;
use subprocess::lock;

use crate::kinds::Kind;
use crate::objects::text;
use connection::Connection;

pub(crate) const NOT_FOUND: u16 = 404;
pub(crate) const CONFLICT: u16 = 409;
pub(crate) const TOO_MANY_REQUESTS: u16 = 429;

/// A request that the API server rejected.
#[derive(Debug)]
pub(crate) struct Rejection {
    pub status: u16,
    pub message: String,
}

pub(crate) type Response = Result<Value, Rejection>;

/// Its methods panic if the API server can't be reached. backlings then reports that it has stopped.
pub(crate) struct Api {
    pub port: u16,
    token: String,
    idle: Mutex<Vec<Connection>>,
}

impl Api {
    /// Takes a URL of the form `https://TOKEN@127.0.0.1:PORT`.
    pub fn from_url(url: &str) -> Option<Self> {
        let (token, port) = url.strip_prefix("https://")?.split_once("@127.0.0.1:")?;
        Some(Self::new(port.parse().ok()?, token))
    }

    pub fn new(port: u16, token: &str) -> Self {
        Self {
            port,
            token: token.into(),
            idle: Mutex::default(),
        }
    }

    pub fn get(&self, path: &str) -> Response {
        self.request("GET", path, &Value::Null)
    }

    pub fn post(&self, path: &str, object: &Value) -> Response {
        self.request("POST", path, object)
    }

    /// Sends a strategic merge patch.
    pub fn patch(&self, path: &str, patch: &Value) -> Response {
        self.request("PATCH", path, patch)
    }

    pub fn delete(&self, path: &str) -> Response {
        self.request("DELETE", path, &Value::Null)
    }

    /// Returns the scenario's objects of one kind.
    pub fn list(&self, kind: Kind) -> Vec<Value> {
        let mut list = expect(self.get(&kind.path()));
        let Value::Array(mut objects) = list["items"].take() else {
            return Vec::new();
        };

        for object in &mut objects {
            object["kind"] = kind.name.into();
        }
        objects
    }

    /// Calls `on_change` at the start, and after each change to the scenario's objects of one kind.
    /// The server ends a watch after about an hour.
    pub fn watch(&self, kind: Kind, on_change: impl Fn()) -> io::Result<()> {
        let path = format!("{}?watch=true&resourceVersion=0", kind.path());
        let mut connection = Connection::open(self.port)?;
        connection.send(&self.format("GET", &path, &Value::Null))?;

        on_change();
        while connection.skip_chunk()? {
            on_change();
        }
        Ok(())
    }

    fn request(&self, method: &str, path: &str, body: &Value) -> Response {
        let request = self.format(method, path, body);

        // The server may have closed an idle connection.
        let idle = lock(&self.idle).pop();
        let reused = idle.and_then(|connection| self.exchange(connection, &request).ok());
        reused.unwrap_or_else(|| {
            Connection::open(self.port)
                .and_then(|connection| self.exchange(connection, &request))
                .unwrap_or_else(|error| panic!("the tests can't reach the API server: {error}"))
        })
    }

    fn exchange(&self, mut connection: Connection, request: &str) -> io::Result<Response> {
        let (status, headers) = connection.send(request)?;
        let body = connection.body(&headers)?;
        lock(&self.idle).push(connection);

        let body: Value = serde_json::from_slice(&body).unwrap_or_default();
        if status < 300 {
            return Ok(Ok(body));
        }
        Ok(Err(Rejection {
            status,
            message: text(&body["message"]).into(),
        }))
    }

    fn format(&self, method: &str, path: &str, body: &Value) -> String {
        let content_type = match method {
            "PATCH" => "application/strategic-merge-patch+json",
            _ => "application/json",
        };
        let body = match body {
            Value::Null => String::new(),
            _ => body.to_string(),
        };

        format!(
            "{method} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {}\r\n\
             Content-Type: {content_type}\r\nContent-Length: {}\r\n\r\n{body}",
            self.token,
            body.len()
        )
    }
}

/// Returns the response to a request that the API server has no reason to reject.
#[track_caller]
pub(crate) fn expect(response: Response) -> Value {
    match response {
        Ok(body) => body,
        Err(Rejection { status, message }) => {
            panic!("the API server rejected one of the tests' own requests ({status}): {message}")
        }
    }
}

/// Like [`expect`], for a request that can also fail harmlessly with the status `harmless`.
#[track_caller]
pub(crate) fn expect_unless(harmless: u16, response: Response) {
    if !response.as_ref().is_err_and(|it| it.status == harmless) {
        expect(response);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_loopback_url_is_accepted() {
        let port = |url| Api::from_url(url).map(|api| api.port);
        assert_eq!(port("https://token@127.0.0.1:6443"), Some(6443));
        assert_eq!(port("https://token@cluster.invalid:6443"), None);
    }
}
