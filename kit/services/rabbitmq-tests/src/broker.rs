//! One test's view of the shared broker.

use std::hash::{BuildHasher, RandomState};
use std::sync::Mutex;
use std::time::Duration;
use std::{env, io};

use fault_injection::tcp;
use http_tests::{PATIENCE, ServerUrl, Wait, lock, poll_for};

use crate::client::Client;
use crate::event::{Event, Message};
use crate::proxy::{EXPECTED_TRAFFIC, Proxy, Stall};
use crate::session::Durability;

const URL_VARIABLE: &str = "BACKLINGS_RABBITMQ_URL";

/// A proxy for the services, and a direct connection for the test. Threads can share it.
///
/// Dropping it deletes the exchanges and queues that were declared through the proxy.
pub struct Broker {
    url: String,
    prefix: String,
    /// Clients connect to this. It can refuse connections without giving up its port.
    entrance: tcp::Proxy,
    proxy: Proxy,
    client: Mutex<Client>,
}

impl Broker {
    /// Returns whether backlings provides RabbitMQ.
    pub fn is_provided() -> bool {
        env::var_os(URL_VARIABLE).is_some()
    }

    /// Connects to the shared broker, and starts a proxy for it.
    #[track_caller]
    pub fn start() -> Self {
        let url = env::var(URL_VARIABLE).ok();
        let Some(url) = url.as_deref().and_then(ServerUrl::parse) else {
            panic!("{URL_VARIABLE} is not set or invalid. Run these tests with backlings.");
        };
        let client = require(Client::connect(&url));
        let proxy = Proxy::start(url.address);
        let entrance = tcp::Proxy::start(proxy.address());
        Self {
            url: url.via(entrance.address()),
            // A test that was killed leaves its queues behind, so names are never reused.
            prefix: format!("test-{:016x}.", RandomState::new().hash_one(())),
            entrance,
            proxy,
            client: Mutex::new(client),
        }
    }

    /// Returns the URL that leads through the proxy. It contains a password, so keep it out of
    /// messages.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Returns the prefix for this test's exchanges and queues. The other methods add it to the
    /// names that they are given.
    pub fn prefix(&self) -> &str {
        &self.prefix
    }

    /// Publishes a persistent message without properties, and waits for the confirm. It bypasses the
    /// proxy, so it works during an outage. Returns false if no queue got the message.
    #[must_use]
    #[track_caller]
    pub fn publish(&self, exchange: &str, routing_key: &str, body: impl Into<Vec<u8>>) -> bool {
        require(lock(&self.client).publish(&Message {
            exchange: self.qualify(exchange),
            routing_key: routing_key.into(),
            body: body.into(),
            is_persistent: true,
        }))
    }

    /// Returns the number of a queue's consumers, or `None` if the queue doesn't exist.
    #[track_caller]
    pub fn consumers(&self, queue: &str) -> Option<u32> {
        require(lock(&self.client).consumers(&self.qualify(queue)))
    }

    /// Removes and returns the messages that are waiting in a queue. A missing queue has none.
    #[track_caller]
    pub fn take(&self, queue: &str) -> Vec<Message> {
        require(lock(&self.client).take(&self.qualify(queue), |_| true))
    }

    /// Deletes a queue with its bindings and messages, as an operator might.
    #[track_caller]
    pub fn delete_queue(&self, queue: &str) {
        require(lock(&self.client).delete_queue(&self.qualify(queue)));
    }

    /// Returns the events that the proxy has seen so far, in order.
    pub fn events(&self) -> Vec<Event> {
        self.proxy.state().events.clone()
    }

    /// Waits until `find` returns something for the events so far, or `limit` has passed. The proxy
    /// is paused while `find` runs.
    pub fn wait_for<T>(
        &self,
        limit: Duration,
        mut find: impl FnMut(&[Event]) -> Option<T>,
    ) -> Option<T> {
        let _wait = Wait::begin(EXPECTED_TRAFFIC, limit);
        self.proxy.wait_for(limit, |state| find(&state.events))
    }

    /// Loses the next event that `matches`, and stalls its connection.
    pub fn stall_at(&self, matches: impl FnMut(&Event) -> bool + Send + 'static) -> Stall {
        self.proxy.stall_at(matches)
    }

    /// Closes all connections. New ones are still accepted.
    pub fn cut(&self) {
        self.entrance.cut();
    }

    /// Simulates a crash. Closes all connections, refuses new ones, and discards what a broker keeps
    /// only in memory: non-durable exchanges and queues, and transient messages in classic queues.
    #[track_caller]
    pub fn stop(&self) {
        self.disconnect_clients();
        require(self.discard_transient_state());
    }

    /// Accepts connections again after [`Broker::stop`].
    pub fn resume(&self) {
        self.entrance.resume();
    }

    /// Stops the broker, and resumes it right away.
    #[track_caller]
    pub fn restart(&self) {
        self.stop();
        self.resume();
    }

    fn qualify(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    fn disconnect_clients(&self) {
        self.entrance.refuse();
        let _wait = Wait::begin("the connections to RabbitMQ to close", PATIENCE);
        self.proxy
            .wait_for(PATIENCE, |state| (state.connections == 0).then_some(()));
    }

    fn discard_transient_state(&self) -> io::Result<()> {
        let (queues, exchanges) = {
            let state = self.proxy.state();
            (state.queues.clone(), state.exchanges.clone())
        };
        let mut client = lock(&self.client);
        for (queue, durability) in &queues {
            match durability {
                Durability::Transient => client.delete_queue(queue)?,
                Durability::Durable => {
                    // A consumer's unacknowledged messages are back in the queue once it's gone.
                    let mut has_consumers = || matches!(client.consumers(queue), Ok(Some(1..)));
                    poll_for("RabbitMQ to remove a consumer", PATIENCE, || {
                        (!has_consumers()).then_some(())
                    });
                    client.take(queue, |message| !message.is_persistent)?;
                }
                Durability::Quorum => {}
            }
        }
        let mut transient = exchanges.iter().filter(|it| *it.1 == Durability::Transient);
        transient.try_for_each(|(exchange, _)| client.delete_exchange(exchange))
    }
}

impl Drop for Broker {
    fn drop(&mut self) {
        self.disconnect_clients();
        let (state, mut client) = (self.proxy.state(), lock(&self.client));
        // If the broker is gone, there is nothing left to delete.
        let mut queues = state.queues.keys();
        queues.try_for_each(|it| client.delete_queue(it)).ok();
        let mut exchanges = state.exchanges.keys();
        exchanges.try_for_each(|it| client.delete_exchange(it)).ok();
    }
}

#[track_caller]
fn require<T>(result: io::Result<T>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("the tests can't use RabbitMQ: {error}"),
    }
}
