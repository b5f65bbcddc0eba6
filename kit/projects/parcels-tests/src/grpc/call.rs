//! A call that a test has sent to the service.

use std::cell::Cell;
use std::marker::PhantomData;
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use h2::client::ResponseFuture;
use http::HeaderMap;
use prost::Message;
use subprocess::lock;
use tokio::sync::Notify;
use tokio::task::AbortHandle;

use super::runtime::{self, Error};
use super::status::{Code, Status};
use super::{Rpc, wire};
use crate::report::{check, fail, note, wait};

/// A stream with more messages is in an endless loop.
const MAX_MESSAGES: usize = 2000;

thread_local! {
    static CALLS_IN_TEST: Cell<usize> = const { Cell::new(0) };
}

/// A call that may still be in flight. Dropping it doesn't cancel it.
pub struct Call<R> {
    number: usize,
    response: Arc<Mutex<Response>>,
    may_read: Arc<Notify>,
    task: AbortHandle,
    method: PhantomData<R>,
}

/// What has arrived, and how much of it the test has seen.
#[derive(Default)]
struct Response {
    /// The headers and the trailers.
    metadata: HeaderMap,
    messages: Vec<Bytes>,
    status: Option<Status>,
    messages_seen: usize,
    is_status_seen: bool,
}

impl<R: Rpc> Call<R> {
    pub(super) fn start(
        description: &str,
        opening: impl Future<Output = Result<ResponseFuture, Error>> + Send + 'static,
    ) -> Self {
        let number = CALLS_IN_TEST.get() + 1;
        CALLS_IN_TEST.set(number);
        note(format!("#{number} {description}"));

        let response = Arc::<Mutex<Response>>::default();
        let may_read = Arc::<Notify>::default();
        let task = runtime::spawn({
            let response = response.clone();
            let may_read = may_read.clone();
            async move {
                let status = receive(opening, &may_read, &response).await;
                lock(&response).status = Some(status.unwrap_or_else(Status::missing));
            }
        });

        Self {
            number,
            response,
            may_read,
            task,
            method: PhantomData,
        }
    }

    /// Starts reading the response of a paused call.
    pub fn resume(&self) {
        self.may_read.notify_one();
    }

    /// Cancels the call by resetting its stream.
    pub fn cancel(&self) {
        note(format!("#{} is canceled by its client", self.number));
        self.task.abort();
    }

    /// Returns whether the call has ended.
    pub fn has_ended(&self) -> bool {
        lock(&self.response).status.is_some()
    }

    /// Waits until the call has ended. If it doesn't, the test fails with `expected`.
    #[track_caller]
    pub fn status(&self, expected: &str) -> Status {
        let status = wait(expected, || lock(&self.response).status.clone());

        let mut response = lock(&self.response);
        if !response.is_status_seen {
            response.is_status_seen = true;

            let mut line = format!("#{} -> {status}", self.number);
            for message in &response.messages[response.messages_seen..] {
                line += &format!(" {}", Self::decode(message));
            }
            note(line);
        }
        status
    }

    /// Waits for the result of a unary call.
    #[track_caller]
    pub fn outcome(&self) -> Result<R::Response, Status> {
        let status = self.status(&format!("{} must respond", R::method()));
        if status.code != Code::Ok {
            return Err(status);
        }

        match lock(&self.response).messages.as_slice() {
            [message] => Ok(Self::decode(message)),
            messages => fail("a unary call must return one message", messages.len()),
        }
    }

    /// Checks that a unary call succeeds, and returns its response.
    #[track_caller]
    pub fn ok(&self) -> R::Response {
        self.succeeds(R::method())
    }

    /// Like [`Call::ok`], but the failure message starts with `subject`.
    #[track_caller]
    pub fn succeeds(&self, subject: &str) -> R::Response {
        let expected = format!("{subject} must succeed");
        self.status(&expected);

        match self.outcome() {
            Ok(response) => response,
            Err(status) => fail(&expected, status),
        }
    }

    /// Checks that the call fails with `code`. The failure message starts with `subject`.
    #[track_caller]
    pub fn fails(&self, code: Code, subject: &str) {
        self.ends_with(code, &format!("{subject} must fail with {code}"));
    }

    /// Checks that the call ends with `code`, without another message.
    #[track_caller]
    pub fn ends_with(&self, code: Code, expected: &str) {
        let status = self.status(expected);
        check(status.code == code, expected, status);

        if let Some(message) = self.take_message() {
            fail(expected, format!("It first sent {message}"));
        }
    }

    /// Waits for the next message of a stream.
    #[track_caller]
    pub fn next_message(&self, expected: &str) -> R::Response {
        let message = wait(expected, || {
            let has_ended = self.has_ended();
            let message = self.take_message();
            (has_ended || message.is_some()).then_some(message)
        });
        let Some(message) = message else {
            fail(expected, format!("It ended with {}", self.status(expected)));
        };

        note(format!("#{} -> {message}", self.number));
        message
    }

    /// Waits until the call has ended, and returns a value from its trailers or headers.
    #[track_caller]
    pub fn metadata(&self, key: &str) -> Option<String> {
        self.status(&format!("{} must respond", R::method()));
        wire::header(&lock(&self.response).metadata, key)
    }

    fn take_message(&self) -> Option<R::Response> {
        let mut response = lock(&self.response);
        let message = Self::decode(response.messages.get(response.messages_seen)?);
        response.messages_seen += 1;
        Some(message)
    }

    fn decode(message: &[u8]) -> R::Response {
        R::Response::decode(message).unwrap_or_else(|error| {
            fail(
                "a response must have the type that parcels.proto declares",
                error,
            )
        })
    }
}

async fn receive(
    opening: impl Future<Output = Result<ResponseFuture, Error>>,
    may_read: &Notify,
    response: &Mutex<Response>,
) -> Result<Status, Error> {
    let (head, body) = opening.await?.await?.into_parts();
    let early_status = Status::parse(&head.headers);
    lock(response).metadata = head.headers;

    // A response without messages may consist of its trailers alone.
    if let Some(status) = early_status {
        return Ok(status);
    }
    if !head.status.is_success() {
        return Err(format!("the HTTP status is {}", head.status).into());
    }

    may_read.notified().await;
    let mut reader = wire::Reader::new(body);
    while let Some(message) = reader.next().await? {
        let mut response = lock(response);
        if response.messages.len() == MAX_MESSAGES {
            return Err(format!("the test stopped reading after {MAX_MESSAGES} messages").into());
        }
        response.messages.push(message);
    }

    let trailers = reader.body.trailers().await?.unwrap_or_default();
    let status = Status::parse(&trailers).ok_or("the trailers have no grpc-status")?;
    lock(response).metadata.extend(trailers);
    Ok(status)
}
