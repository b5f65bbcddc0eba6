//! A fake HTTP service on loopback, for scripts that run curl.

use std::collections::BTreeMap;
use std::io::{self, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{fs, thread};

use http_wire::{read_any_request_head, read_body};
use subprocess::{PATIENCE, lock};

use crate::Shell;
use crate::shell::write;

/// What the service does with a request.
#[derive(Clone, Copy, Debug)]
pub enum Reply {
    /// Responds with a status and a body.
    Status(u16, &'static str),
    /// Responds with 302 and this location.
    Redirect(&'static str),
    /// Responds with 200 and a body after a delay, unless the client gives up first.
    Slow(Duration, &'static str),
    /// Closes the connection without a response.
    Close,
}

/// A request that the service has received.
#[derive(Clone, Debug)]
pub struct Request {
    /// The method, such as `GET`.
    pub method: String,
    /// The path and the query string.
    pub target: String,
    /// The headers, with their names in lowercase.
    pub headers: BTreeMap<String, String>,
    /// The body.
    pub body: String,
    /// The seconds since the service started, including those that `sleep` skipped.
    pub seconds: f64,
}

/// A running service. Dropping it stops the service.
pub struct Service {
    address: SocketAddr,
    requests: Arc<Mutex<Vec<Request>>>,
}

impl Shell {
    /// Starts a service on `port`, or on any free port if that is 0.
    ///
    /// From now on, the script's curl connects to this service whatever the URL is, and gets a 421
    /// response if it named another host. `sleep` returns at once, and advances the service's clock.
    pub fn service(
        &mut self,
        port: u16,
        mut reply: impl FnMut(&Request) -> Reply + Send + 'static,
    ) -> Service {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .unwrap_or_else(|error| panic!("the service can't listen on port {port}: {error}"));
        let address = listener.local_addr().expect("the socket is bound");
        self.label(address.port(), "port");
        write(
            &self.root.join("files/home/.curlrc"),
            format!("connect-to = \"::{address}\"\n"),
        );
        self.program("sleep", r#"echo "${1%s}" >>"$TEST_SHELL_ROOT/sleeps""#);
        let (sleeps, start) = (self.root.join("sleeps"), Instant::now());
        let requests = Arc::new(Mutex::new(Vec::new()));
        let shared = Arc::downgrade(&requests);
        thread::spawn(move || {
            let hosts = [address.to_string(), format!("localhost:{}", address.port())];
            for stream in listener.incoming().flatten() {
                let Some(requests) = shared.upgrade() else {
                    return;
                };
                let seconds = start.elapsed().as_secs_f64() + skipped_seconds(&sleeps);
                let Ok(request) = receive(&stream, seconds) else {
                    continue;
                };
                let reply = match request.headers.get("host") {
                    Some(host) if hosts.contains(host) => reply(&request),
                    _ => Reply::Status(421, "Use the URL in the script's arguments.\n"),
                };
                lock(&requests).push(request);
                thread::spawn(move || send(&stream, reply));
            }
        });
        Service { address, requests }
    }
}

impl Service {
    /// Returns the URL of a path.
    pub fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.address)
    }

    /// Returns the requests so far.
    pub fn requests(&self) -> Vec<Request> {
        lock(&self.requests).clone()
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        // The connection wakes the thread, which then finds that nobody wants its requests.
        self.requests = Arc::default();
        TcpStream::connect(self.address).ok();
    }
}

fn skipped_seconds(log: &Path) -> f64 {
    let text = fs::read_to_string(log).unwrap_or_default();
    text.lines().filter_map(|it| it.parse::<f64>().ok()).sum()
}

fn receive(stream: &TcpStream, seconds: f64) -> io::Result<Request> {
    stream.set_read_timeout(Some(PATIENCE))?;
    let mut reader = BufReader::new(stream);
    let (method, target, headers) = read_any_request_head(&mut reader)?;
    let body = read_body(&mut reader, &headers)?.unwrap_or_default();

    let lowercase = |(name, value): (String, String)| (name.to_lowercase(), value);
    Ok(Request {
        method,
        target,
        headers: headers.into_iter().map(lowercase).collect(),
        body: String::from_utf8(body).map_err(io::Error::other)?,
        seconds,
    })
}

fn send(mut stream: &TcpStream, reply: Reply) -> io::Result<()> {
    let (status, header, body) = match reply {
        Reply::Status(status, body) => (status, String::new(), body),
        Reply::Redirect(location) => (302, format!("Location: {location}\r\n"), ""),
        Reply::Slow(delay, body) => {
            stream.set_read_timeout(Some(delay))?;
            stream.peek(&mut [0]).ok();
            (200, String::new(), body)
        }
        Reply::Close => return Ok(()),
    };
    let length = body.len();
    let head =
        format!("HTTP/1.1 {status} \r\n{header}Content-Length: {length}\r\nConnection: close");
    stream.write_all(format!("{head}\r\n\r\n{body}").as_bytes())
}
