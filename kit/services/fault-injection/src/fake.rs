//! A fake HTTP service whose responses a test scripts.
//!
//! ```
//! use http_tests::json;
//! use fault_injection::fake::{Fake, Reply};
//!
//! let bank = Fake::start("bank", |call| match call.number {
//!     1 => Reply::status(503),
//!     2 => Reply::Hold,
//!     _ => Reply::json(200, json!({"paid": true})),
//! });
//! let url = bank.url("/charges"); // for the service's environment
//! ```
//!
//! Each connection carries one call, so a client never has a stale connection to retry on.

use std::io::{self, BufReader, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};

use http_tests::{PATIENCE, Wait, lock, record_received};
use serde_json::Value;

use crate::audit::Timeline;
use crate::http::{self, Head};
use crate::server::Server;

/// A body that trickles in begins with this many spaces, which JSON allows.
const TRICKLE_BYTES: usize = 300;

/// The pause after each of those spaces.
const TRICKLE_PAUSE: Duration = Duration::from_millis(10);

/// What the fake does with a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// Responds with this status and body, which is labeled as JSON.
    Respond(u16, String),
    /// Closes the connection without a response.
    Close,
    /// Sends nothing until [`Fake::release`].
    Hold,
    /// Sends the headers of a 200 response and never finishes its body.
    StallBody,
}

impl Reply {
    /// Responds with `status` and an empty body.
    pub fn status(status: u16) -> Self {
        Self::Respond(status, String::new())
    }

    /// Responds with `status` and `body`.
    pub fn json(status: u16, body: Value) -> Self {
        Self::Respond(status, body.to_string())
    }

    /// Describes the reply in words that follow the fake's name.
    pub fn describe(&self) -> String {
        match self {
            Self::Respond(status, body) => format!("responds {status} {body}").trim_end().into(),
            Self::Close => "closes the connection".into(),
            Self::Hold => "doesn't respond".into(),
            Self::StallBody => "sends headers, but no body".into(),
        }
    }
}

/// A request that the fake has received.
#[derive(Clone, Debug)]
pub struct Call {
    /// Counts all calls, starting at 1.
    pub number: usize,
    /// Counts the calls with this call's `Idempotency-Key` (or its body, if it has no key), from 1.
    pub attempt: usize,
    /// The request body. Invalid UTF-8 is replaced with U+FFFD.
    pub body: String,
    /// The time when the whole request had arrived.
    pub arrived: Instant,
    /// The fake's latest reply, and the time just before it was sent. This is `None` only while the
    /// script is deciding.
    pub reply: Option<(Instant, Reply)>,
    /// The time when the caller closed the connection of a call that was held or stalled.
    pub abandoned: Option<Instant>,
    head: Head,
}

impl Call {
    /// Returns the request's method.
    pub fn method(&self) -> &str {
        &self.head.method
    }

    /// Returns the request's path, including any query string.
    pub fn path(&self) -> &str {
        &self.head.path
    }

    /// Returns the first header called `name`, which is case-insensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers(name).first().copied()
    }

    /// Returns all headers called `name`.
    pub fn headers(&self, name: &str) -> Vec<&str> {
        self.head.values(name)
    }

    /// Returns the `Idempotency-Key` header, unless it's missing or empty.
    pub fn key(&self) -> Option<&str> {
        self.header("Idempotency-Key").filter(|key| !key.is_empty())
    }

    /// Returns the body as JSON, or `null` if it isn't JSON.
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_default()
    }

    /// Returns whether the fake has responded with a 2xx status.
    pub fn succeeded(&self) -> bool {
        matches!(self.reply, Some((_, Reply::Respond(200..300, _))))
    }

    fn identity(&self) -> &str {
        self.key().unwrap_or(&self.body)
    }
}

type Script = Box<dyn FnMut(&Call) -> Reply + Send>;

/// A fake service that records its calls. On drop, it closes its port and all held calls.
pub struct Fake {
    name: String,
    shared: Arc<Shared>,
    server: Server,
}

struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

struct State {
    script: Script,
    is_trickling: bool,
    calls: Vec<Call>,
    /// The connection of each call that is still open, by index into `calls`.
    connections: Vec<Option<Arc<TcpStream>>>,
}

impl Fake {
    /// Starts a fake that passes each call to `script`, one call at a time. The script must not
    /// block or use the fake: return [`Reply::Hold`] to respond later. `name` appears in timelines.
    pub fn start(name: &str, script: impl FnMut(&Call) -> Reply + Send + 'static) -> Self {
        let shared = Arc::new(Shared {
            state: Mutex::new(State {
                script: Box::new(script),
                is_trickling: false,
                calls: Vec::new(),
                connections: Vec::new(),
            }),
            changed: Condvar::new(),
        });
        let handler = shared.clone();
        let server = Server::start(0, move |stream| drop(handler.handle(stream)));
        Self {
            name: name.into(),
            shared,
            server: server.expect("the tests can't find a free port on 127.0.0.1"),
        }
    }

    /// Returns the address that the fake listens on.
    pub fn address(&self) -> SocketAddr {
        self.server.address
    }

    /// Returns the URL of `path`, which starts with a slash. The fake accepts calls to any path.
    pub fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.address())
    }

    /// Replaces the script for future calls.
    pub fn script(&self, script: impl FnMut(&Call) -> Reply + Send + 'static) {
        self.shared.lock().script = Box::new(script);
    }

    /// Gives all future calls the same reply.
    pub fn always(&self, reply: Reply) {
        self.script(move |_| reply.clone());
    }

    /// Sets whether the bodies of future responses trickle in for at least three seconds. A deadline
    /// for the whole call ends such a response, but a timeout for each read never fires.
    pub fn set_trickling(&self, is_trickling: bool) {
        self.shared.lock().is_trickling = is_trickling;
    }

    /// Replies to a call that is being held.
    pub fn release(&self, call: &Call, reply: Reply) {
        self.shared.lock().reply(call.number - 1, reply);
        self.shared.changed.notify_all();
    }

    /// Returns the calls so far, oldest first.
    pub fn calls(&self) -> Vec<Call> {
        self.shared.lock().calls.clone()
    }

    /// Passes the calls so far to `check` until it returns a value. Returns `None` if that takes
    /// more than eight seconds.
    pub fn wait_for<T>(&self, mut check: impl FnMut(&[Call]) -> Option<T>) -> Option<T> {
        let _wait = Wait::begin(format_args!("the expected call to {}", self.name), PATIENCE);
        let mut found = None;
        let is_pending = |state: &mut State| {
            record_received(|| match state.calls.len() {
                0 => "no calls".into(),
                1 => "1 call".into(),
                count => format!("{count} calls"),
            });
            found = check(&state.calls);
            found.is_none()
        };
        let (state, changed) = (self.shared.lock(), &self.shared.changed);
        drop(changed.wait_timeout_while(state, PATIENCE, is_pending));
        found
    }

    /// Waits like [`Fake::wait_for`] for the first call that `matches`.
    pub fn wait_for_call(&self, matches: impl Fn(&Call) -> bool) -> Option<Call> {
        self.wait_for(|calls| calls.iter().find(|call| matches(call)).cloned())
    }

    /// Adds the calls that `matches` selects, and their outcomes, to `timeline`.
    pub fn add_to(&self, timeline: &Timeline, operation: &str, matches: impl Fn(&Call) -> bool) {
        let name = &self.name;
        for call in self.calls().iter().filter(|call| matches(call)) {
            let key: String = call.key().unwrap_or("none").chars().take(36).collect();
            let arrival = format!("{name} gets a call, key {key}");
            timeline.record_at(call.arrived, operation, &arrival);
            if let Some((time, reply)) = &call.reply {
                timeline.record_at(*time, operation, &format!("{name} {}", reply.describe()));
            }
            if let Some(time) = call.abandoned {
                timeline.record_at(time, operation, "the caller closes the connection");
            }
        }
    }
}

impl Drop for Fake {
    fn drop(&mut self) {
        for connection in self.shared.lock().connections.iter().flatten() {
            connection.shutdown(Shutdown::Both).ok();
        }
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    fn handle(&self, stream: TcpStream) -> io::Result<()> {
        let stream = Arc::new(stream);
        let mut reader = BufReader::new(&*stream);
        let head = Head::read(&mut reader)?;
        if !head.values("Expect").is_empty() {
            (&*stream).write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
        }
        let body = head.read_body(&mut reader)?;
        let index = self.lock().receive(head, &body, stream.clone());
        self.changed.notify_all();

        io::copy(&mut reader, &mut io::sink()).ok();
        let mut state = self.lock();
        if state.connections[index].take().is_some() {
            state.calls[index].abandoned = Some(Instant::now());
            self.changed.notify_all();
        }
        Ok(())
    }
}

impl State {
    /// Records a call and replies to it. Returns its index.
    fn receive(&mut self, head: Head, body: &[u8], connection: Arc<TcpStream>) -> usize {
        let index = self.calls.len();
        let mut call = Call {
            number: index + 1,
            attempt: 1,
            body: String::from_utf8_lossy(body).into(),
            arrived: Instant::now(),
            reply: None,
            abandoned: None,
            head,
        };
        let is_same = |other: &&Call| other.identity() == call.identity();
        call.attempt += self.calls.iter().filter(is_same).count();
        let reply = (self.script)(&call);
        self.calls.push(call);
        self.connections.push(Some(connection));
        self.reply(index, reply);
        index
    }

    fn reply(&mut self, index: usize, reply: Reply) {
        self.calls[index].reply = Some((Instant::now(), reply.clone()));
        let (text, stays_open) = match reply {
            Reply::Respond(status, body) if self.is_trickling => {
                if let Some(connection) = self.connections[index].take() {
                    thread::spawn(move || {
                        trickle(&*connection, status, &body, || thread::sleep(TRICKLE_PAUSE))?;
                        connection.shutdown(Shutdown::Write)
                    });
                }
                return;
            }
            Reply::Respond(status, body) => (http::response(status, &body), false),
            Reply::Close => (String::new(), false),
            Reply::Hold => (String::new(), true),
            Reply::StallBody => (http::response(200, "{}").replace("{}", ""), true),
        };
        let Some(connection) = self.connections[index].clone() else {
            return;
        };
        (&*connection).write_all(text.as_bytes()).ok();
        if !stays_open {
            connection.shutdown(Shutdown::Write).ok();
            self.connections[index] = None;
        }
    }
}

/// Writes a response whose body begins with spaces, and pauses after each of them.
fn trickle(
    mut writer: impl Write,
    status: u16,
    body: &str,
    mut pause: impl FnMut(),
) -> io::Result<()> {
    let padded = " ".repeat(TRICKLE_BYTES) + body;
    let response = http::response(status, &padded);
    writer.write_all(&response.as_bytes()[..response.len() - padded.len()])?;
    for _ in 0..TRICKLE_BYTES {
        writer.write_all(b" ")?;
        pause();
    }
    writer.write_all(body.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::tests::{post, receive};

    #[test]
    fn attempts_are_counted_per_request() {
        let fake = Fake::start("fake", |call| Reply::status(200 + call.attempt as u16));
        let status = |body| receive(post(fake.address(), body))[9..12].to_string();
        assert_eq!(["a", "b", "a"].map(status), ["201", "201", "202"]);
        assert_eq!(fake.calls()[2].number, 3);
    }

    #[test]
    fn a_held_call_is_released_or_abandoned() {
        let fake = Fake::start("fake", |_| Reply::Hold);
        let patient = post(fake.address(), "patient");
        drop(post(fake.address(), "impatient"));
        let abandoned = fake.wait_for_call(|call| call.abandoned.is_some());
        assert_eq!(abandoned.unwrap().body, "impatient");

        let held = fake.wait_for_call(|call| call.body == "patient").unwrap();
        assert!(!held.succeeded());
        fake.release(&held, Reply::Respond(200, "done".into()));
        assert!(receive(patient).ends_with("\r\n\r\ndone"));
        assert!(fake.calls()[held.number - 1].succeeded());
    }

    #[test]
    fn a_response_that_trickles_in_is_slow_but_complete() {
        let (mut response, mut waited) = (Vec::new(), Duration::ZERO);
        trickle(&mut response, 200, "[1]", || waited += TRICKLE_PAUSE).unwrap();
        let response = String::from_utf8(response).unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        assert!(head.contains(&format!("Content-Length: {}\r\n", body.len())));
        assert_eq!((body.trim_start(), waited.as_secs()), ("[1]", 3));
    }

    #[test]
    fn dropping_the_fake_closes_held_calls() {
        let fake = Fake::start("fake", |_| Reply::StallBody);
        let caller = post(fake.address(), "");
        fake.wait_for_call(|_| true).unwrap();
        drop(fake);
        assert!(receive(caller).ends_with("Content-Length: 2\r\nConnection: close\r\n\r\n"));
    }
}
