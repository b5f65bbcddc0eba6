//! The client's side of a request.

use std::cell::Cell;
use std::net::{Shutdown, TcpStream};
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use socket2::SockRef;

use crate::call::usual_body;
use crate::traffic::Cause;
use crate::{Call, Gateway, LARGE, Message, Reply, Request, interval, message};

/// No test allows this many calls for one request.
const MAX_CALLS: usize = 20;

pub(crate) const SLOW_BODY: &[u8] = b"{}";

/// A request that has been sent.
pub struct Pending<'a> {
    /// A moment just before the request was sent.
    pub sent: Instant,
    gateway: &'a Gateway,
    stream: Arc<TcpStream>,
    number: usize,
    index: usize,
    has_reached_backend: Cell<bool>,
}

/// A response, and the calls that led to it.
#[derive(Debug)]
pub struct Outcome {
    /// What the client received.
    pub response: Message,
    /// What the backends received.
    pub calls: Vec<Message>,
}

impl Gateway {
    /// Sends a request on a new connection.
    #[track_caller]
    pub fn send(&self, request: &Request) -> Pending<'_> {
        self.send_together(request, 1).remove(0)
    }

    /// Sends a request on several connections, so that the gateway gets all of them at nearly the same time.
    #[track_caller]
    pub fn send_together(&self, request: &Request, count: usize) -> Vec<Pending<'_>> {
        let address = self.address(request.is_admin);
        let mut all = Vec::new();
        for _ in 0..count {
            let stream = match TcpStream::connect_timeout(&address, interval::patience()) {
                Ok(stream) => stream,
                Err(error) => self.fail("the gateway must accept connections", error),
            };
            stream.set_nodelay(true).ok();
            let pending = Pending::new(self, request, stream.into());
            let mut bytes = request.encode(address, pending.number);
            let last = bytes.split_off(if count > 1 { bytes.len() - 1 } else { 0 });
            message::write(&pending.stream, &bytes);
            all.push((pending, last));
        }
        for (pending, last) in &all {
            message::write(&pending.stream, last);
        }
        all.into_iter().map(|(pending, _)| pending).collect()
    }
}

impl<'a> Pending<'a> {
    fn new(gateway: &'a Gateway, request: &Request, stream: Arc<TcpStream>) -> Self {
        let traffic = gateway.traffic.clone();
        traffic.state().requests += 1;
        let number = traffic.state().requests;
        let index = traffic.open("the client", &stream);
        let (cause, is_head, reader) = (
            Cause::Request(number),
            request.line.starts_with("HEAD "),
            stream.clone(),
        );
        traffic.record(&cause, format!("client sends {request}"));
        thread::spawn(move || traffic.read_response(index, &cause, is_head, &reader));
        Self {
            sent: Instant::now(),
            gateway,
            stream,
            number,
            index,
            has_reached_backend: Cell::new(false),
        }
    }

    /// Sends another request on the connection of this finished one.
    pub fn follow_with(&self, request: &Request) -> Self {
        self.gateway.note("The client reuses its connection.");
        let next = Self::new(self.gateway, request, self.stream.clone());
        message::write(
            &next.stream,
            &request.encode(self.gateway.address(false), next.number),
        );
        next
    }

    /// Waits for the request's next call. Returns `None` if its response ends first.
    #[track_caller]
    pub fn next_call(&self) -> Option<Call<'a>> {
        let cause = self.focus();
        let index = self.gateway.wait(
            "the gateway must call a backend, or finish its response",
            |state| {
                let call = state.take_call(&cause);
                (call.is_some() || state.incoming[self.index].has_ended).then_some(call)
            },
        )?;
        self.has_reached_backend.set(true);
        Some(Call::new(self.gateway, cause, index))
    }

    /// Waits for a call that the request must cause.
    #[track_caller]
    pub fn call(&self) -> Call<'a> {
        match self.next_call() {
            Some(call) => call,
            None => self
                .gateway
                .fail("the request must reach a backend", self.describe(0)),
        }
    }

    /// Like [`Pending::call`], but fails with `expected` if the gateway keeps the request waiting.
    #[track_caller]
    pub fn expect_call(&self, expected: &str) -> Call<'a> {
        let cause = self.focus();
        self.gateway.wait(expected, |state| {
            let has_call = state.calls.get(&cause).is_some_and(|it| !it.is_empty());
            (has_call || state.incoming[self.index].has_ended).then_some(())
        });
        self.call()
    }

    /// Replies to each further call with the next of `replies`, repeating the last one, until the response
    /// ends. Without any `replies`, a call gets status 200.
    #[track_caller]
    pub fn finish(&self, replies: &[Reply]) -> Outcome {
        let mut calls = Vec::new();
        while let Some(call) = self.next_call() {
            let reply = replies.get(calls.len()).or(replies.last());
            calls.push(call.reply(reply.copied().unwrap_or(crate::OK)));
            self.gateway.check(
                calls.len() < MAX_CALLS,
                "the gateway must stop retrying",
                "",
            );
        }
        Outcome {
            response: self.response(),
            calls,
        }
    }

    /// Checks that there is exactly one further call for each of `replies`, and then a complete response
    /// with `status`. If that is the last reply's status, the response must also have its body.
    #[track_caller]
    pub fn expect(&self, replies: &[Reply], status: u16) -> Outcome {
        let outcome = self.finish(replies);
        let Outcome { response, calls } = &outcome;
        // When the test has already handled the calls, mentioning further ones would only mislead.
        if self.has_reached_backend.get() && replies.is_empty() && calls.is_empty() {
            self.gateway.check(
                response.status == Some(status),
                &format!("the client must get status {status}"),
                format!(
                    "Request #{} reached a backend, but the client got {}.",
                    self.number,
                    self.describe_status()
                ),
            );
        }
        let expected = format!(
            "the client must get status {status} {}",
            after(replies.len())
        );
        let is_expected = response.status == Some(status) && calls.len() == replies.len();
        self.gateway
            .check(is_expected, &expected, self.describe(calls.len()));
        self.gateway.check(
            response.body.is_some(),
            "the response's body must be complete",
            "",
        );
        match calls.last() {
            Some(call) if replies.last() == Some(&Reply::Status(status)) => {
                self.gateway
                    .expect_body(response, &usual_body(call, status));
            }
            Some(_) => {}
            None => self.gateway.rejected.borrow_mut().push(self.focus()),
        }
        outcome
    }

    /// Waits until the response has begun, but no longer than `ms` after the request was sent. Returns
    /// whether it has begun.
    pub fn responds_within(&self, ms: u64) -> bool {
        let limit = Duration::from_millis(ms).saturating_sub(self.sent.elapsed());
        let status = self
            .gateway
            .traffic
            .wait(limit, |state| state.incoming[self.index].message.status);
        self.record(&format!(
            "has waited for {} ms",
            self.sent.elapsed().as_millis()
        ));
        status.is_some()
    }

    /// Waits until about half of [`LARGE`] has arrived.
    #[track_caller]
    pub fn expect_streaming(&self) {
        let expected = "the client must get the start of a large body before its end is sent";
        let is_streaming = self.gateway.wait_for_behavior(expected, |state| {
            let incoming = &state.incoming[self.index];
            let is_streaming = incoming.bytes_read >= LARGE / 2;
            (is_streaming || incoming.has_ended).then_some(is_streaming)
        });
        self.gateway
            .check(is_streaming, expected, "The response ended early.");
    }

    /// Sends more of the body, without adding any framing.
    pub fn write(&self, bytes: &[u8]) {
        self.record(&format!("sends {} bytes of the body", bytes.len()));
        message::write(&self.stream, bytes);
    }

    /// Sends the body after [`Gateway::begin_slow_upload`].
    pub fn end_slow_upload(&self) {
        self.write(SLOW_BODY);
    }

    /// Sends chunks until the gateway stops accepting them. Returns `false` if it accepts 128 MiB.
    pub fn flood(&self) -> bool {
        self.record("sends as much as the gateway accepts");
        message::flood(&self.stream)
    }

    /// Closes the connection.
    pub fn disconnect(self) {
        self.record("disconnects");
        if self.response().status.is_some() {
            // Without a reset, a gateway that is waiting for a full receive window may not notice.
            SockRef::from(&*self.stream)
                .set_linger(Some(Duration::ZERO))
                .ok();
        }
        self.stream.shutdown(Shutdown::Both).ok();
    }

    fn response(&self) -> Message {
        self.gateway.traffic.state().incoming[self.index]
            .message
            .clone()
    }

    fn describe(&self, calls: usize) -> String {
        let (number, status) = (self.number, self.describe_status());
        match calls {
            0 => format!("Request #{number} got {status} and caused no new call to a backend."),
            _ => format!("Request #{number} got {status} {}.", after(calls)),
        }
    }

    fn describe_status(&self) -> String {
        self.response()
            .status
            .map_or("no response".into(), |it| format!("status {it}"))
    }

    fn focus(&self) -> Cause {
        self.gateway
            .focus
            .borrow_mut()
            .insert(Cause::Request(self.number))
            .clone()
    }

    fn record(&self, action: &str) {
        self.gateway
            .traffic
            .record(&self.focus(), format!("client {action}"));
    }
}

fn after(calls: usize) -> String {
    match calls {
        0 => "without a new call to a backend".into(),
        1 => "after 1 call to a backend".into(),
        _ => format!("after {calls} calls to backends"),
    }
}
