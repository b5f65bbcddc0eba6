//! Sends the course's requests to a container or a pod.

use std::collections::BTreeMap;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use backlings_course::HttpCheck;
use serde_json::Value;

use super::fault::Fault;

const TIMEOUT: Duration = Duration::from_secs(30);
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
const MAX_BODY_BYTES: u64 = 16 << 10;

/// The reason phrase of the 503 response that minreq makes up if a connection is closed without a reply.
const NO_STATUS_LINE: &str = "Server did not provide a status line";

/// The API on a port of 127.0.0.1.
#[derive(Default)]
pub(super) struct Api {
    /// This changes when the container or the pod is replaced.
    pub(super) port: u16,
    /// The values that were saved from earlier responses.
    saved: BTreeMap<String, String>,
}

impl Api {
    /// Returns whether a request gets any response. A successful connection proves nothing, because
    /// the engine's port forwarder accepts it.
    pub(super) fn responds(&self, check: &HttpCheck) -> bool {
        self.send(check, PROBE_TIMEOUT).is_ok()
    }

    /// Returns the method and the path.
    pub(super) fn describe(&self, check: &HttpCheck) -> String {
        format!("{} {}", check.method, self.fill(&check.path))
    }

    /// Sends a request and checks its response.
    pub(super) fn check(&mut self, check: &HttpCheck) -> Result<(), Fault> {
        let request = self.describe(check);
        let fault = |what: String| Fault::new(what).with_request(&request);

        let response = self.send(check, TIMEOUT);
        let response = response.map_err(|why| fault(format!("There was no response: {why}.")))?;
        let status = response.status_code;

        let mut body = Vec::new();
        let read_result = io::Read::take(response, MAX_BODY_BYTES).read_to_end(&mut body);
        read_result.map_err(|error| fault(format!("The response was cut off: {error}.")))?;
        let body = String::from_utf8_lossy(&body);

        let mismatch =
            |what: String| fault(format!("Expected {what}.")).with_response(status, &body);
        if status != check.status {
            return Err(mismatch(format!(
                "status {}, but got {status}",
                check.status
            )));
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

    /// Returns the start of the response, or why there is none.
    fn send(&self, check: &HttpCheck, timeout: Duration) -> Result<minreq::ResponseLazy, String> {
        match self.request(check, timeout).send_lazy() {
            Ok(response) if response.reason_phrase == NO_STATUS_LINE => {
                Err("the connection was closed without a reply".into())
            }
            Ok(response) => Ok(response),
            Err(error) => Err(error.to_string()),
        }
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

#[cfg(test)]
mod tests {
    use std::io::{BufRead as _, BufReader};
    use std::net::TcpListener;

    use super::*;
    use crate::real_tools::container::conduit_check;

    /// Returns an API that reads each of two requests, sends `reply` and closes the connection.
    fn replying(reply: &'static str) -> Api {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten().take(2) {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                lines.take_while(|line| !line.is_empty()).for_each(drop);
                stream.write_all(reply.as_bytes()).unwrap();
            }
        });

        Api {
            port,
            ..Api::default()
        }
    }

    #[test]
    fn a_connection_that_is_closed_without_a_reply_is_no_response() {
        let health = conduit_check().health;
        let mut api = replying("");

        assert!(!api.responds(&health));
        let fault = api.check(&health).unwrap_err();
        assert!(!fault.has_response(), "{fault}");
    }

    #[test]
    fn a_real_503_is_a_response() {
        let health = conduit_check().health;
        let mut api = replying("HTTP/1.1 503 Service Unavailable\r\n\r\n");

        assert!(api.responds(&health));
        let fault = api.check(&health).unwrap_err();
        assert_eq!(fault.message, "Expected status 200, but got 503.");
    }
}
