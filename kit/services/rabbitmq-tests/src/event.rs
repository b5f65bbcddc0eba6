//! What the proxy sees happen to a message.

use std::time::Instant;

use http_tests::Value;

/// A message, as it was published or delivered.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The exchange that it was published to.
    pub exchange: String,
    /// The routing key that it was published with.
    pub routing_key: String,
    /// The payload.
    pub body: Vec<u8>,
    /// Whether its delivery mode is 2.
    pub is_persistent: bool,
}

impl Message {
    /// Returns the body. Invalid UTF-8 is replaced with U+FFFD.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into()
    }

    /// Returns the body as JSON, or `null` if it isn't JSON.
    pub fn json(&self) -> Value {
        self.text().parse().unwrap_or_default()
    }
}

/// A step on a message's way from its publisher to its consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A client sends the message to the broker.
    Publish,
    /// The broker confirms the message to its publisher.
    Confirm,
    /// The broker sends the message to a consumer.
    Deliver,
    /// The consumer acknowledges the message.
    Ack,
    /// The consumer returns the message to its queue.
    Requeue,
    /// The consumer rejects the message, so the broker dead-letters or discards it.
    Reject,
}

/// One step of one message.
#[derive(Clone, Debug)]
pub struct Event {
    /// What happened.
    pub step: Step,
    /// The message that it happened to.
    pub message: Message,
    /// When the proxy saw it.
    pub time: Instant,
    /// Whether the proxy discarded it because of a [`Stall`](crate::Stall).
    pub is_lost: bool,
}

impl Event {
    /// Describes the event for a timeline, as in "order.placed is published".
    pub fn describe(&self) -> String {
        let verb = match self.step {
            Step::Publish => "published",
            Step::Confirm => "confirmed",
            Step::Deliver => "delivered",
            Step::Ack => "acknowledged",
            Step::Requeue => "requeued",
            Step::Reject => "rejected",
        };
        let is_transient = self.step == Step::Publish && !self.message.is_persistent;
        let mode = if is_transient { " (transient)" } else { "" };
        let loss = if self.is_lost {
            ", but the proxy drops that"
        } else {
            ""
        };
        format!("{} is {verb}{mode}{loss}", self.message.routing_key)
    }
}
