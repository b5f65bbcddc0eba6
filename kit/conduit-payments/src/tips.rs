//! Builds requests for tips, and connects the services to the broker.

use std::thread;
use std::time::Duration;

use amqpbed::{Broker, Event, Step};
use blackbox::{Launch, Request, Service, json};
use conduit_api::{Authenticate, User};
use conduit_system::print_as;
use testbed::audit::Timeline;

use crate::serve::{self, Layout};

// The names in the contract, without `AMQP_PREFIX`.
pub const EXCHANGE: &str = "events";
pub const PAYMENTS_QUEUE: &str = "payments";
pub const TIPS_QUEUE: &str = "tips";
pub const DEAD_LETTERS: &str = "dead-letters";

/// Connects a process of any role to `broker`. It polls and retries quickly, and its leases expire
/// during a test.
pub fn with_broker(launch: Launch, broker: &Broker) -> Launch {
    launch
        .env("AMQP_URL", broker.url())
        .env("AMQP_PREFIX", broker.prefix())
        .env("AMQP_RETRY_MS", "20")
        .env("OUTBOX_POLL_MS", "20")
        .env("OUTBOX_RETRY_MS", "20")
        .env("NOTIFY_TIMEOUT_MS", "300")
        .env("OUTBOX_LEASE_MS", "400")
}

/// Builds `POST /api/articles/SLUG/tips`.
pub fn new_tip<'a>(
    service: &'a Service,
    reader: &User,
    slug: &str,
    key: &str,
    amount: i64,
    method: &str,
) -> Request<'a> {
    let request = service.post(&format!("/api/articles/{slug}/tips"));
    let body = json!({"tip": {"amount": amount, "paymentMethod": method}});
    request.by(reader).header("Idempotency-Key", key).json(body)
}

/// Builds `GET /api/tips/ID`.
pub fn get_tip<'a>(service: &'a Service, reader: &User, id: &str) -> Request<'a> {
    service.get(&format!("/api/tips/{id}")).by(reader)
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

/// Runs the system with a broker for `backlings serve`, and prints every event.
pub fn serve(layout: Layout) {
    let broker = Broker::start();
    let variables = [
        ("AMQP_URL", broker.url().to_string()),
        ("AMQP_PREFIX", broker.prefix().to_string()),
    ];
    thread::spawn(move || {
        for index in 0.. {
            let next = |events: &[Event]| events.get(index).cloned();
            let event = loop {
                if let Some(event) = broker.wait_for(Duration::from_secs(60), next) {
                    break event;
                }
            };
            if matches!(event.step, Step::Publish | Step::Reject) {
                let text = format!("{}: {}", event.describe(), event.message.text());
                print_as("broker", &text);
            }
        }
    });
    serve::serve(layout, &variables);
}
