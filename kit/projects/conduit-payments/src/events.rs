//! The events that the two services exchange.

use conduit_api::{with, without};
use fault_injection::audit::Timeline;
use http_tests::{Value, json};
use rabbitmq_tests::{Broker, Event, Step};

// The names in the contract, without `AMQP_PREFIX`.
pub const EXCHANGE: &str = "events";
pub const PAYMENTS_QUEUE: &str = "payments";
pub const TIPS_QUEUE: &str = "tips";
pub const DEAD_LETTERS: &str = "dead-letters";

// The routing keys.
pub const REQUESTED: &str = "tip.requested";
pub const SUCCEEDED: &str = "payment.succeeded";
pub const FAILED: &str = "payment.failed";
pub const REFUND: &str = "refund.requested";
pub const REFUNDED: &str = "payment.refunded";

/// Returns the body of a `tip.requested` event, for 500 cents from Bob to Alice.
pub fn tip_requested(id: &str, method: &str) -> Value {
    json!({"id": id, "payer": "bob", "payee": "alice", "amount": 500, "paymentMethod": method})
}

/// Returns bodies that aren't JSON objects, and copies of `valid` with a missing or invalid field.
pub fn poison_bodies(valid: &Value) -> Vec<String> {
    let mut bodies =
        Vec::from(["<tip>", r#"{"id": "#, "", "null", "[]", r#"["tip-1"]"#].map(String::from));
    bodies.push(with(valid.clone(), "id", 7).to_string());
    for (name, _) in valid.as_object().into_iter().flatten() {
        bodies.push(without(valid.clone(), name).to_string());
        for value in ["", "a\0", "system:fees", &"a".repeat(65)] {
            bodies.push(with(valid.clone(), name, value).to_string());
        }
    }
    bodies
}

/// Returns whether `event` is the given step of a message with that routing key.
pub fn is_step(event: &Event, step: Step, routing_key: &str) -> bool {
    event.step == step && event.message.routing_key == routing_key
}

/// Adds what has happened to a tip's messages to the timeline of `operation`.
pub fn add_messages(broker: &Broker, timeline: &Timeline, operation: &str, id: &str) {
    let mut events = broker.events();
    events.retain(|event| event.message.json()["id"] == id);
    // A confirm follows nearly every publish, so it's only of interest if it is lost.
    events.retain(|event| event.step != Step::Confirm || event.is_lost);
    for event in events {
        timeline.record_at(event.time, operation, &event.describe());
    }
}
