//! Injects one fault at a time, and repairs what an operator or an orchestrator would.

use std::time::Duration;

use conduit_payments::events::{EXCHANGE, is_step};
use fault_injection::hold::Hold;
use fault_injection::{redis, tcp};
use http_tests::{Signal, lock, poll};
use rabbitmq_tests::{Event, Stall, Step};
use seeded::Rng;

use crate::clients::Clients;
use crate::cluster::Cluster;
use crate::plan::{AUTHORS, Fault, Round};

/// How long a fault waits for its trigger. It then strikes anyway, because only the audit decides
/// whether the system is stuck or just slow.
const TRIGGER_PATIENCE: Duration = Duration::from_secs(6);

/// The wait for a confirm, which a publisher that uses AMQP transactions never gets.
const CONFIRM_PATIENCE: Duration = Duration::from_secs(2);

/// The wait for an event that many designs never cause, and for any trigger after a missed one.
const SHORT_PATIENCE: Duration = Duration::from_millis(150);

/// Every poison message contains this.
pub const POISON: &str = "poison pill";

pub struct Injector<'a> {
    clients: &'a Clients<'a>,
    cluster: &'a Cluster,
    rng: Rng,
    patience: Duration,
}

impl<'a> Injector<'a> {
    pub fn new(clients: &'a Clients<'a>, rng: Rng) -> Self {
        Self {
            clients,
            cluster: clients.cluster,
            rng,
            patience: TRIGGER_PATIENCE,
        }
    }

    /// Sets up the round's fault, calls `start_clients`, and returns once the fault is over.
    #[track_caller]
    pub fn inject(&mut self, round: &Round, start_clients: impl FnOnce()) {
        let cluster = self.cluster;
        let Cluster {
            broker, payments, ..
        } = cluster;
        let announce = |text: &str| cluster.history.record_fault(text);
        let kill_payments = || {
            payments.iter().for_each(|it| it.signal(Signal::Kill));
            announce("both payments instances are killed");
        };
        match round.fault {
            Fault::KillApiAtCommit => {
                let hold = cluster.conduit_database.statements.hold_commit_response();
                start_clients();
                self.wait_for_commit(&hold);
                cluster.api[0].signal(Signal::Kill);
                announce(if hold.is_reached() {
                    "replica A is killed right after a commit"
                } else {
                    "replica A is killed"
                });
                hold.cut();
                cluster.api[0].restart();
            }
            Fault::KillPaymentsAtCommit => {
                let hold = cluster.payments_database.statements.hold_commit_response();
                start_clients();
                self.wait_for_commit(&hold);
                kill_payments();
                hold.cut();
                cluster.restart_payments();
            }
            Fault::KillPaymentsAtProvider(operation) => {
                let trap = &cluster.provider_trap;
                *lock(trap) = Some(operation);
                start_clients();
                self.wait(|limit| poll(limit, || lock(trap).is_none().then_some(())));
                *lock(trap) = None;
                kill_payments();
                cluster.restart_payments();
            }
            Fault::KillOnePaymentsInstance => {
                let (victim, seen) = (&payments[self.rng.below(2)], broker.events().len());
                victim.signal(Signal::Kill);
                announce(&format!("{} is killed", victim.name()));
                start_clients();
                self.wait_for_event(seen, Step::Publish, "payment.succeeded");
                victim.restart();
                cluster.register_payments();
            }
            Fault::KillWorker(step, key) => {
                let stall = self.stall(step, key, start_clients);
                cluster.worker.signal(Signal::Kill);
                announce("the worker is killed");
                stall.cut();
                cluster.worker.restart();
            }
            Fault::CutConnection(step, key) => {
                let stall = self.stall(step, key, start_clients);
                if stall.wait(Duration::ZERO).is_some() {
                    announce("a connection to the broker breaks");
                }
                stall.cut();
            }
            Fault::RestartBroker(step, key) => {
                let _stall = self.stall(step, key, start_clients);
                announce("the broker restarts");
                broker.restart();
            }
            Fault::BrokerOutage => {
                announce("the broker goes down");
                broker.stop();
                start_clients();
                self.wait_for_tips(round);
                broker.resume();
                announce("the broker is back");
            }
            Fault::ConduitDatabaseOutage => {
                start_clients();
                let tip = round.delayed_tip.expect("this round has a delayed tip");
                let method = &self.clients.plan.tips[tip].method;
                let find = || {
                    cluster
                        .provider
                        .books()
                        .into_iter()
                        .find(|it| it.payment_method == *method)
                };
                self.wait(|limit| poll(limit, find));
                let link = &cluster.conduit_database.link;
                let release = || self.clients.release(tip);
                self.outage("Conduit's database", link, "payment.succeeded", release);
            }
            Fault::PaymentsDatabaseOutage => {
                let link = &cluster.payments_database.link;
                self.outage(
                    "the payments database",
                    link,
                    "tip.requested",
                    start_clients,
                );
            }
            Fault::StandbyOutage => {
                announce("the standby goes down, and Redis loses its data");
                cluster.standby_link.refuse();
                if let Some(url) = cluster.conduit_database.database.redis_url() {
                    redis::flush(&url);
                }
                start_clients();
                self.wait_for_tips(round);
                cluster.standby_link.resume();
            }
            Fault::DuplicateAndPoisonMessages => {
                announce("the broker delivers poison messages and old events");
                self.publish_poison();
                start_clients();
                self.replay_events();
            }
        }
    }

    /// Publishes the events of some settled tips again, in a random order, and waits until they have
    /// been consumed. Repeating those of an unsettled tip could make up for a message that was lost.
    pub fn replay_events(&mut self) {
        let (broker, clients) = (&self.cluster.broker, self.clients);
        let tips = 0..clients.plan.tips.len();
        let chosen = tips.filter(|&tip| self.rng.chance(0.15) || tip < AUTHORS.len());
        let settled = chosen
            .map(|tip| clients.receipt(tip))
            .filter(|it| it.status.is_final());
        let ids: Vec<String> = settled.filter_map(|receipt| receipt.id).collect();
        let exchange = format!("{}{EXCHANGE}", broker.prefix());
        let mut events = broker.events();
        let seen = events.len();
        events.retain(|it| it.step == Step::Publish && it.message.exchange == exchange);
        self.rng.shuffle(&mut events);
        let mut count = 0;
        for Event { message, .. } in events {
            let (fields, key) = (message.json(), &message.routing_key);
            if let Some(id) = ids.iter().find(|id| fields["id"] == **id) {
                clients.record(id, &format!("the test repeats {key}"));
                count += usize::from(broker.publish(EXCHANGE, key, message.body));
            }
        }
        let is_consumed = |it: &&Event| matches!(it.step, Step::Ack | Step::Reject);
        let find =
            |all: &[Event]| (all[seen..].iter().filter(is_consumed).count() >= count).then_some(());
        self.wait(|limit| broker.wait_for(limit, find));
    }

    fn publish_poison(&self) {
        let invalid_id = format!(r#"{{"id": "{POISON}"}}"#);
        let messages = [
            ("tip.requested", POISON),
            ("payment.succeeded", &invalid_id),
        ];
        for (key, body) in messages {
            // If the exchange is missing, so are the tips' events, which the audit notices.
            let _ = self.cluster.broker.publish(EXCHANGE, key, body);
        }
    }

    /// Takes a database down until the consumer of the next `key` event has reacted to the failure.
    fn outage(&self, name: &str, link: &tcp::Proxy, key: &str, cause_event: impl FnOnce()) {
        let Cluster {
            broker, history, ..
        } = self.cluster;
        history.record_fault(&format!("{name} goes down"));
        link.refuse();
        let seen = broker.events().len();
        cause_event();
        let find = |limit, steps: &[Step]| {
            let is_match = |it: &Event| steps.contains(&it.step) && it.message.routing_key == key;
            broker.wait_for(limit, |all| all[seen..].iter().any(is_match).then_some(()))
        };
        // A consumer may stop consuming during the outage, or keep its message until it's over.
        find(self.patience, &[Step::Publish]);
        find(SHORT_PATIENCE, &[Step::Ack, Step::Requeue, Step::Reject]);
        link.resume();
        history.record_fault(&format!("{name} is back"));
    }

    /// Starts the clients, and loses the given step of the next event with the routing key `key`.
    fn stall(&mut self, step: Step, key: &'static str, start_clients: impl FnOnce()) -> Stall {
        let is_trigger = move |it: &Event| is_step(it, step, key);
        let stall = self.cluster.broker.stall_at(is_trigger);
        start_clients();
        if step == Step::Confirm {
            drop(stall.wait(self.patience.min(CONFIRM_PATIENCE)));
        } else {
            self.wait(|limit| stall.wait(limit));
        }
        stall
    }

    fn wait_for_commit(&mut self, hold: &Hold) {
        self.wait(|limit| hold.wait(limit).then_some(()));
    }

    /// Waits for an event after the first `seen`.
    fn wait_for_event(&mut self, seen: usize, step: Step, key: &str) {
        let is_match = |it: &Event| is_step(it, step, key);
        let find = |all: &[Event]| all[seen..].iter().any(is_match).then_some(());
        let broker = &self.cluster.broker;
        self.wait(|limit| broker.wait_for(limit, find));
    }

    /// Waits until the API has accepted the round's tips.
    fn wait_for_tips(&mut self, round: &Round) {
        let clients = self.clients;
        let check = || round.tips().all(|tip| clients.receipt(tip).id.is_some());
        self.wait(|limit| poll(limit, || check().then_some(())));
    }

    fn wait<T>(&mut self, trigger: impl FnOnce(Duration) -> Option<T>) {
        if trigger(self.patience).is_none() {
            self.patience = SHORT_PATIENCE;
        }
    }
}
