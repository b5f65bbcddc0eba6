//! Sends the course's requests to a container. An error is a sentence for the learner.

use std::collections::BTreeMap;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use backlings_course::HttpCheck;
use serde_json::Value;

const TIMEOUT: Duration = Duration::from_secs(30);
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
const MAX_BODY_BYTES: u64 = 16 << 10;

/// The API on a port of 127.0.0.1.
pub(super) struct Api {
    port: u16,
    /// The values that were saved from earlier responses.
    saved: BTreeMap<String, String>,
}

impl Api {
    pub(super) fn new(port: u16) -> Self {
        let saved = BTreeMap::new();
        Self { port, saved }
    }

    /// Returns whether a request gets any response. A successful connection proves nothing, because
    /// the engine's port forwarder accepts it.
    pub(super) fn responds(&self, check: &HttpCheck) -> bool {
        self.request(check, PROBE_TIMEOUT).send_lazy().is_ok()
    }

    /// Returns the method and the path.
    pub(super) fn describe(&self, check: &HttpCheck) -> String {
        format!("{} {}", check.method, self.fill(&check.path))
    }

    /// Sends a request and checks its response.
    pub(super) fn check(&mut self, check: &HttpCheck) -> Result<(), String> {
        let response = self.request(check, TIMEOUT).send_lazy();
        let response = response.map_err(|error| format!("There was no response: {error}."))?;
        let status = response.status_code;

        let mut body = Vec::new();
        let read_result = io::Read::take(response, MAX_BODY_BYTES).read_to_end(&mut body);
        read_result.map_err(|error| format!("The response was cut off: {error}."))?;
        let body = String::from_utf8_lossy(&body);

        let mismatch = |what: String| format!("Expected {what}, but got {status} {body}");
        if status != check.status {
            return Err(mismatch(format!("status {}", check.status)));
        }

        let json: Value = serde_json::from_str(&body).unwrap_or_default();
        let field = |pointer: &str| json.pointer(pointer).and_then(Value::as_str);
        for (pointer, value) in &check.expect {
            if field(pointer) != Some(value) {
                return Err(mismatch(format!("{value:?} at {pointer}")));
            }
        }

        for (name, pointer) in &check.save {
            let value = field(pointer).ok_or_else(|| mismatch(format!("a string at {pointer}")))?;
            self.saved.insert(name.clone(), value.into());
        }

        Ok(())
    }

    /// Sends a request's headers and the first half of its body.
    pub(super) fn begin<'c>(&self, check: &'c HttpCheck) -> io::Result<InFlight<'c>> {
        let line = self.describe(check);
        let port = self.port;
        let length = check.body.len();
        let mut head =
            format!("{line} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nContent-Length: {length}\r\n");
        for (name, value) in self.headers(check) {
            head += &format!("{name}: {value}\r\n");
        }

        let (first, rest) = check.body.as_bytes().split_at(length / 2);
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.write_all(&[head.as_bytes(), b"\r\n", first].concat())?;

        Ok(InFlight { stream, rest })
    }

    fn request(&self, check: &HttpCheck, timeout: Duration) -> minreq::Request {
        let url = format!("http://127.0.0.1:{}{}", self.port, self.fill(&check.path));
        minreq::Request::new(minreq::Method::Custom(check.method.clone()), url)
            .with_headers(self.headers(check))
            .with_body(check.body.as_str())
            .with_follow_redirects(false)
            .with_timeout(timeout.as_secs())
    }

    fn headers<'c>(&self, check: &'c HttpCheck) -> Vec<(&'c str, String)> {
        let mut headers = vec![("Connection", "close".into())];
        if !check.body.is_empty() {
            headers.push(("Content-Type", "application/json".into()));
        }
        let own = check.headers.iter();
        headers.extend(own.map(|(name, value)| (name.as_str(), self.fill(value))));
        headers
    }

    fn fill(&self, text: &str) -> String {
        self.saved.iter().fold(text.into(), |text, (name, value)| {
            text.replace(&format!("{{{name}}}"), value)
        })
    }
}

/// A request whose body is incomplete.
pub(super) struct InFlight<'c> {
    stream: TcpStream,
    rest: &'c [u8],
}

impl InFlight<'_> {
    /// Sends the rest of the body, and returns the status of the response if there is one.
    pub(super) fn finish(mut self) -> Option<u16> {
        self.stream.write_all(self.rest).ok()?;
        let mut response = Vec::new();
        // The connection may be reset after the response, when the container stops.
        let _ = self.stream.take(MAX_BODY_BYTES).read_to_end(&mut response);
        let response = String::from_utf8_lossy(&response);
        response.split_whitespace().nth(1)?.parse().ok()
    }
}
