//! Builds and sends requests.

use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::sync::{Arc, Condvar, Mutex};
use std::time::Duration;
use std::{fmt, thread};

use subprocess::describe_exit;
use test_events::{Facts, Kind};

use crate::http::{self, Incoming, Outgoing};
use crate::transcript::{Exchange, Step};
use crate::{
    Response, Service, Value, compared, concurrently, cpu_bound, lock, poll, record_received,
};

/// A request that hasn't been sent yet.
#[derive(Clone)]
#[must_use = "a request does nothing until it's sent"]
pub struct Request<'a> {
    service: &'a Service,
    outgoing: Outgoing,
    about: String,
    via: Option<SocketAddr>,
    is_cpu_bound: bool,
}

/// The reason why [`Request::attempt`] got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoResponse {
    /// The connection was refused, so the service never saw the request.
    Refused,
    /// The connection was closed before the response was complete.
    Closed,
    /// The response didn't arrive within 10 seconds.
    TimedOut,
}

impl fmt::Display for NoResponse {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Refused => "connection refused",
            Self::Closed => "connection closed",
            Self::TimedOut => "no response in time",
        })
    }
}

/// A request whose body has only partly been sent. Dropping it closes the connection.
pub struct Pending<'a> {
    service: &'a Service,
    exchange: Arc<Exchange>,
    stream: TcpStream,
    sent: usize,
}

impl<'a> Request<'a> {
    pub(crate) fn new(service: &'a Service, method: &str, path: &str) -> Self {
        Self {
            service,
            outgoing: Outgoing::new(method, path),
            about: String::new(),
            via: None,
            is_cpu_bound: false,
        }
    }

    /// Describes the request for failure messages, in words that follow the method and path, such as
    /// "with a blank email".
    pub fn about(mut self, about: &str) -> Self {
        self.about = about.into();
        self
    }

    /// Adds a header. `Host`, `Connection` and `Content-Length` are sent automatically unless you set
    /// them. If you set `Transfer-Encoding`, encode the body yourself.
    pub fn header(mut self, name: &str, value: &str) -> Self {
        self.outgoing.headers.push((name.into(), value.into()));
        self
    }

    /// Sets a JSON body and its `Content-Type`.
    pub fn json(self, body: Value) -> Self {
        self.body("application/json", body.to_string())
    }

    /// Sets the body and its `Content-Type`.
    pub fn body(mut self, content_type: &str, body: impl Into<Vec<u8>>) -> Self {
        self.outgoing.body = body.into();
        let headers = &mut self.outgoing.headers;
        headers.retain(|(name, _)| !name.eq_ignore_ascii_case("Content-Type"));
        self.header("Content-Type", content_type)
    }

    /// Sends the request to `address`, such as a load balancer's, instead of the service's own.
    pub fn via(mut self, address: SocketAddr) -> Self {
        self.via = Some(address);
        self
    }

    /// Marks a request that takes real computation, such as hashing a password. While the service keeps
    /// computing, the timeout applies to its CPU time, which barely grows on a busy machine.
    pub fn cpu_bound(mut self) -> Self {
        self.is_cpu_bound = true;
        self
    }

    /// Sends the request. Fails the test unless a response arrives within 10 seconds.
    #[track_caller]
    pub fn send(self) -> Response {
        let address = self.address();
        let (service, exchange) = self.record(false);
        let outcome = send(service, &exchange, address);
        conclude(service, exchange, outcome)
    }

    /// Makes requests arrive at the same moment, by holding back the last byte of each until the
    /// rest has been sent. Returns the responses in the same order.
    #[track_caller]
    pub fn send_together(requests: Vec<Self>) -> Vec<Response> {
        if let Some(first) = requests.first() {
            first
                .service
                .note("The test sent the next requests at the same moment.");
        }
        let begin = |request: Self| (request.address(), request.record(false));
        let recorded: Vec<_> = requests.into_iter().map(begin).collect();
        let waiting = (Mutex::new(recorded.len()), Condvar::new());
        let outcomes = concurrently(recorded.len(), |index| {
            let (address, (service, exchange)) = &recorded[index];
            let begun = exchange.request.send_all_but_last(*address);
            wait_for_others(&waiting);
            let (mut stream, last) = begun?;
            // If the service has closed the connection, reading reports that.
            stream.write_all(&[last]).ok();
            receive(service, exchange, &stream)
        });
        let mut responses = Vec::new();
        for ((_, (service, exchange)), outcome) in recorded.into_iter().zip(outcomes) {
            responses.push(conclude(service, exchange, outcome));
        }
        responses
    }

    /// Sends the request to a service that may be shutting down. Returns `None` if the connection is
    /// refused or closed.
    #[track_caller]
    pub fn try_send(self) -> Option<Response> {
        let address = self.address();
        let (service, exchange) = self.record(false);
        match send(service, &exchange, address) {
            Err(error @ (http::Error::Refused | http::Error::Closed | http::Error::Truncated)) => {
                service.reporter.conclude(&exchange, Err(error));
                None
            }
            outcome => Some(conclude(service, exchange, outcome)),
        }
    }

    /// Sends the request while faults are being injected. Only invalid HTTP fails the test.
    #[track_caller]
    pub fn attempt(self) -> Result<Response, NoResponse> {
        let address = self.address();
        let (service, exchange) = self.record(false);
        let (reason, error) = match send(service, &exchange, address) {
            Err(error @ http::Error::Refused) => (NoResponse::Refused, error),
            Err(error @ (http::Error::Closed | http::Error::Truncated)) => {
                (NoResponse::Closed, error)
            }
            Err(error @ (http::Error::TimedOut | http::Error::Stalled)) => {
                let quote = NoResponse::TimedOut.to_string();
                Facts::about(&quote).kind(Kind::Timeout).report();
                (NoResponse::TimedOut, error)
            }
            outcome => return Ok(conclude(service, exchange, outcome)),
        };
        service.reporter.conclude(&exchange, Err(error));
        Err(reason)
    }

    /// Sends the headers and the first `body_bytes` bytes of the body, and gives the service time to
    /// read them.
    #[track_caller]
    pub fn send_partly(self, body_bytes: usize) -> Pending<'a> {
        let sent = body_bytes.min(self.outgoing.body.len());
        let address = self.address();
        let (service, exchange) = self.record(true);
        service.note("The test held back the end of that body, which curl cannot do.");
        let stream = match exchange.request.begin(address, sent) {
            Ok(stream) => stream,
            Err(error) => fail(service, &exchange, error),
        };
        wait_until_read(service, &stream);
        Pending {
            service,
            exchange,
            stream,
            sent,
        }
    }

    fn address(&self) -> SocketAddr {
        self.via.unwrap_or_else(|| self.service.address())
    }

    fn record(self, is_held: bool) -> (&'a Service, Arc<Exchange>) {
        let exchange = Arc::new(Exchange {
            request: self.outgoing,
            about: self.about,
            service: self.service.reporter.source.clone(),
            is_indirect: self.via.is_some(),
            is_held,
            is_cpu_bound: self.is_cpu_bound,
            log_start: self.service.reporter.source.log.position(),
            ..Exchange::default()
        });
        compared::forget();
        let step = Step::Request(exchange.clone());
        self.service.reporter.record(step);
        (self.service, exchange)
    }
}

impl Pending<'_> {
    /// Sends the rest of the body and waits for the response.
    #[track_caller]
    pub fn finish(mut self) -> Response {
        // If the service has closed the connection, reading reports that.
        let rest = &self.exchange.request.body[self.sent..];
        self.stream.write_all(rest).ok();
        self.response()
    }

    /// Waits for the response without sending the rest of the body.
    #[track_caller]
    pub fn response(self) -> Response {
        let outcome = receive(self.service, &self.exchange, &self.stream);
        conclude(self.service, self.exchange, outcome)
    }
}

fn send(
    service: &Service,
    exchange: &Exchange,
    address: SocketAddr,
) -> Result<Incoming, http::Error> {
    let request = &exchange.request;
    let stream = request.begin(address, request.body.len())?;
    receive(service, exchange, &stream)
}

fn receive(
    service: &Service,
    exchange: &Exchange,
    stream: &TcpStream,
) -> Result<Incoming, http::Error> {
    let process = service.process();
    let Outgoing { method, path, .. } = &exchange.request;
    let expected = format_args!("a response to {method} {path} {}", exchange.about);
    let wait = process.begin_wait(expected, http::TIMEOUT);

    if exchange.is_cpu_bound {
        record_received(|| "nothing".into());
        cpu_bound::wait_for_response(stream, &process, &wait)?;
        wait.set_remaining(http::TIMEOUT);
    }
    exchange.request.receive(stream)
}

/// Counts this thread as ready, and waits for the others. The wait is limited, because a service with
/// a short accept queue can't take more connections until it has finished a request.
fn wait_for_others((remaining, changed): &(Mutex<usize>, Condvar)) {
    let mut remaining = lock(remaining);
    *remaining -= 1;
    if *remaining == 0 {
        changed.notify_all();
    }
    drop(changed.wait_timeout_while(remaining, Duration::from_millis(500), |it| *it > 0));
}

/// Waits until the service has accepted the connection and read what was sent, or has responded.
fn wait_until_read(service: &Service, stream: &TcpStream) {
    let (process, client) = (service.process(), stream.local_addr().ok());
    poll(Duration::from_secs(3), || {
        let Some(sockets) = process.sockets() else {
            thread::sleep(Duration::from_millis(250));
            return Some(());
        };
        let socket = sockets.iter().find(|it| Some(it.remote) == client);
        (socket.is_some_and(|it| it.unread == 0) || is_readable(stream)).then_some(())
    });
}

fn is_readable(stream: &TcpStream) -> bool {
    let peeked = stream
        .set_nonblocking(true)
        .and_then(|()| stream.peek(&mut [0]));
    stream.set_nonblocking(false).ok();
    !peeked.is_err_and(|error| error.kind() == std::io::ErrorKind::WouldBlock)
}

#[track_caller]
fn conclude(
    service: &Service,
    exchange: Arc<Exchange>,
    outcome: Result<Incoming, http::Error>,
) -> Response {
    match outcome {
        Ok(incoming) => {
            service.reporter.conclude(&exchange, Ok(incoming));
            Response::new(service.reporter.clone(), exchange)
        }
        Err(error) => fail(service, &exchange, error),
    }
}

#[track_caller]
fn fail(service: &Service, exchange: &Arc<Exchange>, error: http::Error) -> ! {
    let subject = service.reporter.subject(exchange);
    // A process closes its sockets shortly before it can be seen to have exited.
    let message = match service.wait_for_exit(Duration::from_millis(500)) {
        Some(status) => {
            let exit = describe_exit(status);
            format!("{subject}: expected a response, but the service {exit}")
        }
        None => error.message(&subject),
    };
    if error == http::Error::TimedOut {
        service.record_hang();
    }
    service.reporter.conclude(exchange, Err(error));
    service.reporter.fail(Some(exchange), &message)
}
