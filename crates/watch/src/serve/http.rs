//! A small HTTP server on loopback, which handles one request per connection.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::Arc;
use std::time::Duration;

use backlings_base::logging::LogError;

/// How long to wait for the other end of a connection.
pub(super) const TIMEOUT: Duration = Duration::from_secs(30);
pub(super) const MAX_HEADERS: usize = 100;
const MAX_HEAD_BYTES: u64 = 64 << 10;
const MAX_BODY_BYTES: usize = 32 << 20;
pub(super) const PLAIN_TEXT: &str = "Content-Type: text/plain; charset=utf-8\r\n";
/// The variable that lists the host names under which an online editor forwards a port.
const ALLOWED_HOSTS: &str = "BACKLINGS_ALLOWED_HOSTS";

pub(super) struct Request<'a> {
    pub(super) method: &'a str,
    /// The path and the query string.
    pub(super) target: &'a str,
    pub(super) headers: &'a [httparse::Header<'a>],
    pub(super) body: Vec<u8>,
}

impl Request<'_> {
    fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.headers.iter();
        let header = headers.find(|it| it.name.eq_ignore_ascii_case(name))?;
        Some(str::from_utf8(header.value).unwrap_or_default())
    }

    /// Returns the foreign host name if another website may have sent the request, either directly
    /// or through DNS rebinding. The port isn't checked, because an SSH tunnel or a container may
    /// change it.
    fn foreign_host(&self) -> Option<&str> {
        let host = self.header("Host").unwrap_or_default();
        let name = host_name(host);
        if !["127.0.0.1", "localhost"].contains(&name) && !is_allowed(name) {
            return Some(name);
        }

        // A proxy may change the scheme, and may replace the host but not the origin.
        let origin = self.header("Origin")?;
        let is_same = origin.strip_prefix("http://") == Some(host);
        Some(host_name(origin)).filter(|name| !is_same && !is_allowed(name))
    }

    fn body_length(&self) -> Option<usize> {
        let length = self.header("Content-Length").unwrap_or("0").parse().ok()?;
        (length <= MAX_BODY_BYTES && self.header("Transfer-Encoding").is_none()).then_some(length)
    }
}

/// Returns the host name in a URL or in a `Host` header.
fn host_name(address: &str) -> &str {
    let authority = address.split_once("://").map_or(address, |(_, rest)| rest);
    let authority = authority.trim().trim_end_matches('/');
    authority
        .rsplit_once(':')
        .map_or(authority, |(name, _)| name)
}

fn is_allowed(name: &str) -> bool {
    let allowed = std::env::var(ALLOWED_HOSTS).unwrap_or_default();
    let mut names = allowed.split(',').map(host_name);
    !name.is_empty() && names.any(|it| it.eq_ignore_ascii_case(name))
}

/// Listens on the `preferred` port if it is free, and otherwise on any port.
pub(super) fn listen(preferred: Option<u16>) -> io::Result<TcpListener> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    bind(preferred.unwrap_or(0)).or_else(|_| bind(0))
}

/// Handles requests in the background until the process exits. Returns the port.
pub(super) fn spawn(
    listener: TcpListener,
    handler: impl Fn(&Request<'_>, &TcpStream) -> io::Result<()> + Send + Sync + 'static,
) -> io::Result<u16> {
    let port = listener.local_addr()?.port();
    let handler = Arc::new(handler);
    backlings_base::sync::spawn("http", move || {
        for client in listener.incoming().flatten() {
            let handler = Arc::clone(&handler);
            // A failure closes this connection and affects no other.
            backlings_base::sync::spawn("http", move || receive(&client, &*handler))
                .log_error("starting a connection's thread");
        }
    })?;
    Ok(port)
}

/// Reads one request and passes it to `handler`, unless it has to be rejected.
fn receive(
    client: &TcpStream,
    handler: &dyn Fn(&Request<'_>, &TcpStream) -> io::Result<()>,
) -> io::Result<()> {
    set_timeouts(client)?;
    let reject = |status, why: &str| respond(client, status, PLAIN_TEXT, why.as_bytes());

    let mut reader = BufReader::new(client);
    let head = read_head(&mut reader)?;
    let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
    let mut parsed = httparse::Request::new(&mut headers);
    let status = parsed.parse(&head);
    if !matches!(status, Ok(httparse::Status::Complete(_))) {
        return reject("400 Bad Request", "This is not valid HTTP.\n");
    }

    let mut request = Request {
        method: parsed.method.unwrap_or_default(),
        target: parsed.path.unwrap_or_default(),
        headers: parsed.headers,
        body: Vec::new(),
    };
    if let Some(name) = request.foreign_host() {
        let why = format!(
            "Open this at 127.0.0.1 or localhost. If your editor or a proxy forwards this port \
             as \"{name}\", restart `backlings serve` with {ALLOWED_HOSTS}={name}.\n"
        );
        return reject("403 Forbidden", &why);
    }

    let Some(length) = request.body_length() else {
        let limit_mib = MAX_BODY_BYTES >> 20;
        let why = format!("A body needs a Content-Length of at most {limit_mib} MiB.\n");
        return reject("400 Bad Request", &why);
    };
    request.body.resize(length, 0);
    reader.read_exact(&mut request.body)?;
    handler(&request, client)
}

pub(super) fn set_timeouts(stream: &TcpStream) -> io::Result<()> {
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.set_write_timeout(Some(TIMEOUT))
}

/// Reads up to and including the empty line that ends the headers.
pub(super) fn read_head(reader: impl BufRead) -> io::Result<Vec<u8>> {
    let mut reader = reader.take(MAX_HEAD_BYTES);
    let mut head = Vec::new();
    while !head.ends_with(b"\n\r\n") && !head.ends_with(b"\n\n") {
        if reader.read_until(b'\n', &mut head)? == 0 {
            return Err(ErrorKind::UnexpectedEof.into());
        }
    }
    Ok(head)
}

/// Sends a response. Each line of `headers` ends with CRLF.
pub(super) fn respond(
    mut client: &TcpStream,
    status: &str,
    headers: &str,
    body: &[u8],
) -> io::Result<()> {
    let head = format!(
        "HTTP/1.1 {status}\r\n{headers}Content-Length: {}\r\nConnection: close\r\n\r\n",
        body.len()
    );
    client.write_all(&[head.as_bytes(), body].concat())
}
