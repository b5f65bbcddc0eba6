//! Replies to the consumers' calls, and checks each call against the records in the topic.

use std::time::{Duration, Instant};

use kafka_tests::StoredRecord;

use super::topics::{describe, event_in};
use crate::grpc::{Code, Incoming};
use crate::proto::{NotifyRequest, NotifyResponse, ScanEvent};
use crate::report::{check, check_eq, fail, note};

/// What the notifier does with the calls for an event.
#[derive(Clone, Copy, PartialEq)]
pub enum Reply {
    /// It returns `OK`.
    Accept,
    /// It doesn't respond until the test sets another reply.
    Hold,
    /// It returns an error.
    Fail(Code),
}

/// A call to `Notify`.
#[derive(Clone)]
pub struct Delivery {
    /// The name of the consumer that made the call.
    pub consumer: String,
    /// When the test saw the call, which was before it replied.
    pub time: Instant,
    /// The call's `grpc-timeout`.
    pub timeout: Option<Duration>,
    /// The call's `traceparent`.
    pub traceparent: Option<String>,
}

/// A valid event in the topic, and what has happened to it.
pub(super) struct Notification {
    event: ScanEvent,
    pub(super) stored: StoredRecord,
    pub(super) deliveries: Vec<Delivery>,
    /// Whether a call has had a response that the consumer mustn't retry.
    pub(super) is_processed: bool,
    duplicate_offset: Option<i64>,
    key: Option<String>,
    reply: Reply,
    held: Vec<Incoming<NotifyRequest>>,
}

/// Has the notifications in the order in which their events were first written.
#[derive(Default)]
pub(super) struct Notifier(Vec<Notification>);

impl Notifier {
    /// Expects a call for a record, unless it's a duplicate or has no valid event.
    pub(super) fn expect(&mut self, stored: StoredRecord) {
        let Some(event) = event_in(&stored.record) else {
            return;
        };
        let is_valid =
            !event.event_id.is_empty() && !event.parcel_id.is_empty() && event.scan.is_some();
        if !is_valid {
            return;
        }
        if let Some(original) = self.0.iter_mut().find(|it| it.event == event) {
            original.duplicate_offset = Some(stored.offset);
            return;
        }

        self.0.push(Notification {
            event,
            stored,
            deliveries: Vec::new(),
            is_processed: false,
            duplicate_offset: None,
            key: None,
            reply: Reply::Accept,
            held: Vec::new(),
        });
    }

    pub(super) fn notification(&self, event: &ScanEvent) -> &Notification {
        &self.0[self.index_of(event)]
    }

    fn index_of(&self, event: &ScanEvent) -> usize {
        let index = self.0.iter().position(|it| it.event == *event);
        index.expect("the test has written this event")
    }

    pub(super) fn unprocessed(&self) -> impl Iterator<Item = &StoredRecord> {
        self.0
            .iter()
            .filter(|it| !it.is_processed)
            .map(|it| &it.stored)
    }

    pub(super) fn set_reply(&mut self, event: &ScanEvent, reply: Reply) {
        let index = self.index_of(event);
        self.0[index].reply = reply;
        self.0[index].respond();
    }

    pub(super) fn receive(&mut self, consumer: &str, call: Incoming<NotifyRequest>) {
        let index = self.identify(&call.request);
        note(format!(
            "{consumer} calls Notify for {}",
            self.0[index].position()
        ));
        self.check_order(index);
        self.check_key(index, &call.request);

        let notification = &mut self.0[index];
        notification.deliveries.push(Delivery {
            consumer: consumer.into(),
            time: Instant::now(),
            timeout: call.timeout(),
            traceparent: call.metadata("traceparent"),
        });
        notification.held.push(call);
        notification.respond();
    }

    fn identify(&self, request: &NotifyRequest) -> usize {
        let matches = |it: &Notification| {
            it.event.parcel_id == request.parcel_id && it.event.scan == request.scan
        };
        match self.0.iter().position(matches) {
            Some(index) => index,
            None => fail(
                "Notify must get the parcel ID and the scan of a valid event",
                request,
            ),
        }
    }

    fn check_order(&self, index: usize) {
        let current = &self.0[index].stored;
        let is_earlier =
            |it: &&StoredRecord| it.partition == current.partition && it.offset < current.offset;

        if let Some(earlier) = self.unprocessed().find(is_earlier) {
            fail(
                "a record must wait until the earlier ones in its partition are processed",
                format!(
                    "Notify was called for offset {}, but hasn't succeeded for\n{}",
                    current.offset,
                    describe(earlier)
                ),
            );
        }
    }

    fn check_key(&mut self, index: usize, request: &NotifyRequest) {
        let key = &request.idempotency_key;
        check(
            !key.is_empty(),
            "Notify must get an idempotency key",
            request,
        );

        if let Some(first_key) = &self.0[index].key {
            check_eq(
                key,
                first_key,
                "an event must have the same idempotency key every time",
            );
        } else if let Some(other) = self.0.iter().find(|it| it.key.as_ref() == Some(key)) {
            fail(
                "different events must have different idempotency keys",
                format!(
                    "Both had the key {key:?}:\n{}\n{}",
                    other.event, self.0[index].event
                ),
            );
        }
        self.0[index].key = Some(key.clone());
    }
}

impl Notification {
    fn position(&self) -> String {
        let position = format!(
            "partition {}, offset {}",
            self.stored.partition, self.stored.offset
        );
        match self.duplicate_offset {
            Some(offset) => format!("{position} or its duplicate at {offset}"),
            None => position,
        }
    }

    fn respond(&mut self) {
        let code = match self.reply {
            Reply::Hold => return,
            Reply::Accept => Code::Ok,
            Reply::Fail(code) => code,
        };

        for call in self.held.drain(..).filter(|call| !call.is_canceled()) {
            self.is_processed |= matches!(code, Code::Ok | Code::InvalidArgument);
            if code == Code::Ok {
                call.reply(NotifyResponse {});
            } else {
                call.fail(code);
            }
        }
    }
}
