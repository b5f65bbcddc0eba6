//! The HTTP/1.1 messages that pass through the proxy. Each one has a connection of its own.

use std::io::{self, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use http_tests::wire::Timed;
use http_tests::wire::http::{
    Headers, MAX_RESPONSE_BYTES, header, read_any_request_head, read_body, read_response_head,
};
use serde_json::Value;

/// How long a client may pause in a body before the proxy concludes that the rest won't come.
const BODY_TIMEOUT: Duration = Duration::from_secs(3);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(60);

/// A request from the learner's tests.
#[derive(Clone, Debug)]
pub struct Request {
    /// The method, such as `GET`.
    pub method: String,
    /// The path and the query string.
    pub target: String,
    content: Content,
    service: SocketAddr,
}

/// A response from the learner's service.
#[derive(Clone, Debug)]
pub struct Response {
    /// The status code.
    pub status: u16,
    content: Content,
}

#[derive(Clone, Debug)]
struct Content {
    headers: Headers,
    /// If this is `None`, the headers that announce a body are passed on unchanged.
    body: Option<Vec<u8>>,
}

impl Request {
    pub(crate) fn read(mut client: &TcpStream, service: SocketAddr) -> io::Result<Self> {
        let mut reader = BufReader::new(client);
        let (method, target, headers) = read_any_request_head(&mut reader)?;
        let mut content = Content {
            headers,
            body: None,
        };
        if header(&content.headers, "Expect").is_some() {
            client.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
        }
        content.remove("Expect");
        // The proxy couldn't edit a compressed response.
        content.remove("Accept-Encoding");
        // A test of a size limit may announce a body that it never sends.
        client.set_read_timeout(Some(BODY_TIMEOUT))?;
        content.body = read_body(&mut reader, &content.headers).unwrap_or(None);
        Ok(Self {
            method,
            target,
            content,
            service,
        })
    }

    /// Returns the body as JSON, or `null` if it isn't JSON.
    pub fn json(&self) -> Value {
        self.content.json()
    }

    /// Returns a request with the same headers, such as the credentials, and an empty body.
    pub fn to(&self, method: &str, target: &str) -> Self {
        let mut request = self.clone();
        (request.method, request.target) = (method.into(), target.into());
        request.content.body = Some(Vec::new());
        request
    }

    /// Returns a copy with another body.
    pub fn with_json(&self, body: &Value) -> Self {
        let mut request = self.clone();
        request.content.set_json(body);
        request
    }

    /// Returns a copy in which a header has been added or replaced.
    pub fn with_header(&self, name: &str, value: &str) -> Self {
        let mut request = self.clone();
        request.content.set(name, value);
        request
    }

    /// Sends the request to the service.
    pub fn send(&self) -> io::Result<Response> {
        let stream = TcpStream::connect(self.service)?;
        stream.set_write_timeout(Some(BODY_TIMEOUT))?;
        let line = format!("{} {} HTTP/1.1", self.method, self.target);
        // A service may reject a large body without reading it, so look for a response either way.
        self.content.clone().write(&line, &stream).ok();

        let mut reader =
            BufReader::new(Timed::new(&stream, RESPONSE_TIMEOUT).take(MAX_RESPONSE_BYTES));
        let (status, headers) = read_response_head(&mut reader)?;
        let mut content = Content {
            headers,
            body: None,
        };
        if self.method != "HEAD" && ![204, 304].contains(&status) {
            content.body = read_body(&mut reader, &content.headers)?;
            if content.body.is_none() {
                reader.read_to_end(content.body.insert(Vec::new()))?;
            }
        }
        Ok(Response { status, content })
    }
}

impl Response {
    /// Returns the body as JSON, or `null` if it isn't JSON.
    pub fn json(&self) -> Value {
        self.content.json()
    }

    /// Replaces the body.
    pub fn with_json(mut self, body: &Value) -> Self {
        self.content.set_json(body);
        self
    }

    /// Turns the response into a 204, and keeps headers such as a request ID.
    pub fn into_no_content(mut self) -> Self {
        for name in ["Content-Type", "Content-Length", "Transfer-Encoding"] {
            self.content.remove(name);
        }
        (self.status, self.content.body) = (204, None);
        self
    }

    pub(crate) fn write(self, client: &TcpStream) -> io::Result<()> {
        // The reason phrase is optional, and would be wrong after a change of the status.
        self.content
            .write(&format!("HTTP/1.1 {} ", self.status), client)
    }
}

impl Content {
    fn json(&self) -> Value {
        serde_json::from_slice(self.body.as_deref().unwrap_or_default()).unwrap_or_default()
    }

    fn set_json(&mut self, body: &Value) {
        if header(&self.headers, "Content-Type").is_none() {
            self.set("Content-Type", "application/json");
        }
        self.body = Some(body.to_string().into_bytes());
    }

    fn set(&mut self, name: &str, value: &str) {
        self.remove(name);
        self.headers.push((name.into(), value.into()));
    }

    fn remove(&mut self, name: &str) {
        self.headers
            .retain(|(key, _)| !key.eq_ignore_ascii_case(name));
    }

    fn write(mut self, start_line: &str, mut stream: &TcpStream) -> io::Result<()> {
        self.set("Connection", "close");
        if let Some(length) = self.body.as_ref().map(Vec::len) {
            self.remove("Transfer-Encoding");
            self.set("Content-Length", &length.to_string());
        }
        let mut head = format!("{start_line}\r\n");
        for (name, value) in &self.headers {
            head += &format!("{name}: {value}\r\n");
        }
        stream.set_nodelay(true)?;
        stream.write_all(&[head.as_bytes(), b"\r\n", &self.body.unwrap_or_default()].concat())
    }
}
