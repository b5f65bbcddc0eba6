//! The broker, the provider and the notifier around Conduit, and checks of what they have seen.

use std::cell::RefCell;
use std::thread;
use std::time::Duration;

use fault_injection::audit::Timeline;
use fault_injection::fake::Fake;
use fault_injection::hold::Hold;
use http_tests::{Database, Launch, PATIENCE, Request, Service, Signal, Value, json, poll_for};
use rabbitmq_tests::{Broker, Event, Message, Step};

use crate::events::{DEAD_LETTERS, EXCHANGE, add_messages, is_step};
use crate::payments_api::payment_status;
use crate::processes::{impatient_payments, with_broker};
use crate::provider::{Kind, Provider};
use crate::statement_sweep::Round;
use crate::timing::eventually;
use crate::timing::wait_for;
use crate::tipping_site::Site;

/// The broker and the outside services, and the history of what they have seen.
pub struct Outside {
    pub broker: Broker,
    pub provider: Provider,
    pub notifier: Fake,
    timeline: Timeline,
    /// The messages that the test has taken from each queue.
    inbox: RefCell<Vec<(&'static str, Message)>>,
}

impl Outside {
    #[track_caller]
    pub fn start() -> Self {
        Self {
            broker: Broker::start(),
            provider: Provider::start(),
            notifier: conduit_system::notifier(),
            timeline: Timeline::new(),
            inbox: RefCell::default(),
        }
    }

    #[track_caller]
    pub fn start_site(&self) -> Site {
        Site::start_with(|launch, _| with_broker(launch, &self.broker))
    }

    pub fn worker(&self, site: &Site) -> Launch {
        with_broker(
            conduit_system::worker(&site.database, &self.notifier),
            &self.broker,
        )
    }

    pub fn payments(&self, database: &Database) -> Launch {
        with_broker(impatient_payments(database, &self.provider), &self.broker)
    }

    /// Plays the other service: publishes a message, and waits until `consumer` has handled it.
    #[track_caller]
    pub fn send(&self, consumer: &Service, routing_key: &str, body: impl ToString) {
        let body = body.to_string();
        let is_verdict = |event: &Event| {
            matches!(event.step, Step::Ack | Step::Reject)
                && event.message.routing_key == routing_key
                && event.message.text() == body
        };
        let start = self.broker.events().len();
        self.publish(consumer, routing_key, &body);
        let verdict = |events: &[Event]| events[start..].iter().any(is_verdict).then_some(());
        if self.broker.wait_for(PATIENCE, verdict).is_none() {
            println!("The message was {body}");
            let id = body.parse::<Value>().unwrap_or_default()["id"].take();
            let message = format!(
                "expected a {routing_key} message to be acknowledged or rejected, but it wasn't"
            );
            self.fail(consumer, id.as_str().unwrap_or_default(), &message);
        }
    }

    /// Publishes a message as soon as `consumer` has declared a queue for it.
    #[track_caller]
    pub fn publish(&self, consumer: &Service, routing_key: &str, body: &str) {
        consumer.note(&format!("The test published {routing_key}: {body}"));
        let publish = || {
            self.broker
                .publish(EXCHANGE, routing_key, body)
                .then_some(())
        };
        if eventually(publish).is_none() {
            consumer.fail(&format!(
                "expected a queue that is bound to P.events with the key {routing_key}"
            ));
        }
    }

    /// Plays the other service: returns the messages that have arrived in its queue so far.
    pub fn received(&self, queue: &'static str) -> Vec<Message> {
        let mut inbox = self.inbox.borrow_mut();
        inbox.extend(self.broker.take(queue).into_iter().map(|it| (queue, it)));
        let messages = inbox.iter().filter(|(name, _)| *name == queue);
        messages.map(|(_, message)| message.clone()).collect()
    }

    /// Returns the body of an event about `id`, if one has arrived in `queue`.
    pub fn find_event(&self, queue: &'static str, routing_key: &str, id: &str) -> Option<Value> {
        let messages = self.received(queue).into_iter();
        let mut bodies =
            messages.filter(|it| it.routing_key == routing_key && it.text().contains(id));
        bodies.find_map(|it| Some(it.json()).filter(|body| body["id"] == id))
    }

    /// Waits for an event about `id` in `queue`, and returns its body.
    #[track_caller]
    pub fn expect_event(
        &self,
        publisher: &Service,
        (queue, routing_key): (&'static str, &str),
        id: &str,
        about: &str,
    ) -> Value {
        let Some(body) = eventually(|| self.find_event(queue, routing_key, id)) else {
            let problem = format!("expected {routing_key} in the queue P.{queue}, but got none");
            self.fail(publisher, id, &format!("{about}: {problem}"));
        };
        body
    }

    /// Checks that the dead-letter queue has had these bodies and no others.
    #[track_caller]
    pub fn expect_dead_letters(&self, consumer: &Service, poison: &[String]) {
        let bodies = || Vec::from_iter(self.received(DEAD_LETTERS).iter().map(Message::text));
        let mut actual = Vec::new();
        let is_complete = eventually(|| {
            actual = bodies();
            poison.iter().all(|it| actual.contains(it)).then_some(())
        });
        if is_complete.is_none() {
            let missing = poison.iter().find(|it| !actual.contains(it));
            println!("The message was {}", missing.map_or("", String::as_str));
            consumer
                .fail("expected a poison message in the queue P.dead-letters, but it's missing");
        }
        if let Some(body) = actual.iter().find(|it| !poison.contains(it)) {
            println!("The message was {body}");
            consumer.fail("a message that isn't poison was moved to the queue P.dead-letters");
        }
    }

    /// Waits until one of Bob's tips has the `expected` status. A failure shows the log of `process`.
    #[track_caller]
    pub fn expect_tip(
        &self,
        site: &Site,
        process: &Service,
        id: &str,
        expected: &str,
        about: &str,
    ) {
        let read = || site.status(id);
        self.expect_status(process, id, ("tip", read), expected, about);
    }

    /// Waits until a payment has the `expected` status.
    #[track_caller]
    pub fn expect_payment(&self, payments: &Service, id: &str, expected: &str, about: &str) {
        let read = || payment_status(payments, id).unwrap_or("missing".into());
        self.expect_status(payments, id, ("payment", read), expected, about);
    }

    #[track_caller]
    fn expect_status(
        &self,
        process: &Service,
        id: &str,
        (subject, read): (&str, impl Fn() -> String),
        expected: &str,
        about: &str,
    ) {
        let mut actual = String::new();
        wait_for(format_args!("the {subject} to be {expected}"), || {
            actual = read();
            let can_get_there = matches!(&*actual, "missing" | "pending") || expected == "refunded";
            (actual == expected || !can_get_there).then_some(())
        });
        if actual != expected {
            let problem = format!("expected the {subject} to be {expected}, but it is {actual}");
            self.fail(process, id, &format!("{about}: {problem}"));
        }
    }

    /// Checks the number of a payment's charges or refunds in the provider's books.
    #[track_caller]
    pub fn expect_booked(
        &self,
        payments: &Service,
        id: &str,
        kind: Kind,
        count: usize,
        about: &str,
    ) {
        let actual = self.provider.transactions(kind, id).len();
        if actual != count {
            let problem = if actual > count { "too many" } else { "no" };
            let message = format!("{about}: the provider has made {problem} {}s", kind.name());
            self.fail(payments, id, &message);
        }
    }

    /// Sends `request`, and kills `service` when the commit that `hold` waits for has happened. If
    /// there is no such commit, kills it after the request.
    pub fn kill_at_commit(&self, service: &Service, hold: Hold, request: Request) {
        thread::scope(|scope| {
            let client = scope.spawn(|| request.attempt());
            poll_for("the service to commit or respond", PATIENCE, || {
                (hold.is_reached() || client.is_finished()).then_some(())
            });
            let moment = if hold.is_reached() {
                "right after its first commit"
            } else {
                "without having seen it commit"
            };
            self.fault(service, &format!("kills the process {moment}"));
            service.signal(Signal::Kill);
            hold.cut();
        });
    }

    /// Publishes an event about `id`, and waits until the round has paused a statement. Returns
    /// `None` if the event is handled first.
    #[track_caller]
    pub fn hold_while_handling(
        &self,
        consumer: &Service,
        round: &Round,
        routing_key: &str,
        id: &str,
    ) -> Option<Hold> {
        let hold = round.hold();
        self.publish(consumer, routing_key, &json!({"id": id}).to_string());
        poll_for(
            format_args!("the consumer to handle {routing_key}"),
            PATIENCE,
            || (hold.is_reached() || self.handled(routing_key, id) > 0).then_some(()),
        );
        hold.is_reached().then(|| {
            consumer.note("The test delayed one of the consumer's statements.");
            hold
        })
    }

    /// Returns how many messages about `id` have been acknowledged or rejected.
    pub fn handled(&self, routing_key: &str, id: &str) -> usize {
        let is_verdict = |it: &&Event| {
            (is_step(it, Step::Ack, routing_key) || is_step(it, Step::Reject, routing_key))
                && it.message.json()["id"] == id
        };
        let count = |events: &[Event]| Some(events.iter().filter(is_verdict).count());
        self.broker.wait_for(Duration::ZERO, count).unwrap_or(0)
    }

    /// Records what the test does to the system, as in "restarts the broker".
    pub fn fault(&self, process: &Service, action: &str) {
        self.timeline.record_fault(&format!("the test {action}"));
        process.note(&format!("The test {action}."));
    }

    /// Fails the test with the timeline of one tip, and the log of `process`.
    #[track_caller]
    pub fn fail(&self, process: &Service, id: &str, message: &str) -> ! {
        let operation = format!("the tip {id}");
        add_messages(&self.broker, &self.timeline, &operation, id);
        self.provider.add_to(&self.timeline, &operation, id);
        self.timeline.fail(process, &operation, message)
    }
}
