//! What has arrived from the gateway. One thread reads each connection, and the test waits for them.

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, BufReader, Read};
use std::net::TcpStream;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, Instant};

use http_tests::wire::http::{
    MAX_RESPONSE_BYTES, header, read_any_request_head, read_body, read_response_head,
};
use subprocess::lock;

use crate::Message;
use crate::request::NUMBER;

/// Why the gateway made a call.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    /// It forwarded the request with this number.
    Request(usize),
    /// It probed the backend with this name.
    Probe(String),
}

/// A message that may still be arriving.
#[derive(Default)]
pub(crate) struct Incoming {
    pub(crate) message: Message,
    pub(crate) stream: Weak<TcpStream>,
    /// This includes the head and the framing.
    pub(crate) bytes_read: usize,
    /// Whether the message is either complete or cut off.
    pub(crate) has_ended: bool,
    /// Whether a call's connection is closed.
    pub(crate) is_closed: bool,
}

#[derive(Default)]
pub(crate) struct State {
    pub(crate) incoming: Vec<Incoming>,
    /// The calls that the test hasn't taken yet, as indexes into `incoming`.
    pub(crate) calls: BTreeMap<Cause, VecDeque<usize>>,
    /// The number of the latest request.
    pub(crate) requests: usize,
    /// Whether the clients and the backends leave bodies unread.
    pub(crate) is_stalled: bool,
    pub(crate) events: Vec<(Option<Cause>, String)>,
}

impl State {
    pub(crate) fn take_call(&mut self, cause: &Cause) -> Option<usize> {
        self.calls.get_mut(cause)?.pop_front()
    }

    pub(crate) fn discard_closed_calls(&mut self, cause: &Cause) {
        if let Some(calls) = self.calls.get_mut(cause) {
            calls.retain(|index| !self.incoming[*index].is_closed);
        }
    }
}

#[derive(Default)]
pub(crate) struct Traffic {
    state: Mutex<State>,
    changed: Condvar,
}

impl Traffic {
    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    pub(crate) fn update(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.state());
        self.changed.notify_all();
    }

    /// Calls `check` after each change, until it returns a value or `limit` has passed.
    pub(crate) fn wait<T>(
        &self,
        limit: Duration,
        mut check: impl FnMut(&mut State) -> Option<T>,
    ) -> Option<T> {
        let start = Instant::now();
        let mut state = self.state();
        loop {
            if let Some(value) = check(&mut state) {
                return Some(value);
            }
            let woken = self
                .changed
                .wait_timeout(state, limit.checked_sub(start.elapsed())?);
            state = woken.unwrap_or_else(PoisonError::into_inner).0;
        }
    }

    pub(crate) fn record(&self, cause: &Cause, event: String) {
        self.state().events.push((Some(cause.clone()), event));
    }

    /// Returns the index of a new entry in `incoming`.
    pub(crate) fn open(&self, receiver: &str, stream: &Arc<TcpStream>) -> usize {
        let mut incoming = Incoming {
            stream: Arc::downgrade(stream),
            ..Incoming::default()
        };
        incoming.message.receiver = receiver.into();
        let mut state = self.state();
        state.incoming.push(incoming);
        state.incoming.len() - 1
    }

    /// Reads a backend's connection until it's closed.
    pub(crate) fn read_call(&self, backend: &str, is_probed: bool, stream: TcpStream) {
        let stream = Arc::new(stream);
        let index = self.open(backend, &stream);
        let mut reader = self.reader(index, &stream);
        let Ok((method, target, headers)) = read_any_request_head(&mut reader) else {
            return;
        };
        let cause = match header(&headers, NUMBER).and_then(|it| it.parse().ok()) {
            Some(number) => Cause::Request(number),
            None if is_probed => Cause::Probe(backend.into()),
            // An unfinished gateway may not forward headers yet.
            None => Cause::Request(self.state().requests),
        };
        self.record(
            &cause,
            format!("  backend {backend} gets {method} {target}"),
        );
        self.update(|state| {
            let message = &mut state.incoming[index].message;
            message.line = format!("{method} {target}");
            message.headers.clone_from(&headers);
            state.calls.entry(cause).or_default().push_back(index);
        });
        self.wait_while_stalled();
        self.end(
            index,
            read_body(&mut reader, &headers)
                .ok()
                .map(Option::unwrap_or_default),
        );
        io::copy(&mut reader, &mut io::sink()).ok();
        self.update(|state| state.incoming[index].is_closed = true);
    }

    /// Reads one response from a client's connection.
    pub(crate) fn read_response(
        &self,
        index: usize,
        cause: &Cause,
        is_head: bool,
        stream: &TcpStream,
    ) {
        let mut reader = self.reader(index, stream);
        let (status, headers) = match read_response_head(&mut reader) {
            Ok(head) => head,
            Err(error) => {
                self.record(cause, format!("client gets no valid response ({error})"));
                return self.end(index, None);
            }
        };
        self.record(cause, format!("client gets {status}"));
        self.update(|state| {
            let message = &mut state.incoming[index].message;
            message.status = Some(status);
            message.headers.clone_from(&headers);
        });
        self.wait_while_stalled();
        if is_head || matches!(status, 204 | 304) {
            return self.end(index, Some(Vec::new()));
        }
        let mut rest = Vec::new();
        let body = match read_body(&mut reader, &headers) {
            Ok(Some(body)) => Some(body),
            Ok(None) => reader.read_to_end(&mut rest).ok().map(|_| rest),
            Err(_) => None,
        };
        if body.is_none() {
            self.record(cause, "client finds the body incomplete".into());
        }
        self.end(index, body);
    }

    fn wait_while_stalled(&self) {
        drop(
            self.changed
                .wait_while(self.state(), |state| state.is_stalled),
        );
    }

    fn end(&self, index: usize, body: Option<Vec<u8>>) {
        self.update(|state| {
            state.incoming[index].message.body = body;
            state.incoming[index].has_ended = true;
        });
    }

    fn reader(&self, index: usize, stream: &TcpStream) -> BufReader<impl Read> {
        BufReader::new(
            CountingReader {
                traffic: self,
                index,
                stream,
            }
            .take(MAX_RESPONSE_BYTES),
        )
    }
}

struct CountingReader<'a, R> {
    traffic: &'a Traffic,
    index: usize,
    stream: R,
}

impl<R: Read> Read for CountingReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.stream.read(buffer)?;
        self.traffic
            .update(|state| state.incoming[self.index].bytes_read += count);
        Ok(count)
    }
}
