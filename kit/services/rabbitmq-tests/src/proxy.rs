//! Forwards frames between clients and the broker, records them, and loses them on request.

use std::collections::{BTreeMap, HashMap};
use std::io::{self, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, Instant};

use fault_injection::relay::{Link, Relay};
use http_tests::{Wait, lock};

use crate::event::{Event, Message, Step};
use crate::session::{Durability, Effect, Sender, Session};
use crate::wire::{Frame, PROTOCOL_HEADER};

/// A proxy on a loopback port. Dropping it closes all of its connections.
pub(crate) struct Proxy {
    relay: Relay,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

/// What the proxy has seen on all of its connections.
#[derive(Default)]
pub(crate) struct State {
    pub(crate) events: Vec<Event>,
    pub(crate) queues: BTreeMap<String, Durability>,
    pub(crate) exchanges: BTreeMap<String, Durability>,
    pub(crate) connections: usize,
    traps: Vec<Weak<Mutex<Trap>>>,
}

/// Describes a wait for an event that the test hasn't described.
pub(crate) const EXPECTED_TRAFFIC: &str = "the expected traffic between the service and RabbitMQ";

struct Trap {
    matches: Box<dyn FnMut(&Event) -> bool + Send>,
    caught: Option<(Event, TcpStream)>,
}

/// Loses the first event that matches, and everything that follows it in the same direction on that
/// connection. Neither side notices until the connection is closed.
///
/// Dropping it closes that connection, or cancels the fault if nothing has matched.
#[must_use = "dropping a stall ends it"]
pub struct Stall {
    trap: Arc<Mutex<Trap>>,
    shared: Arc<Shared>,
}

impl Stall {
    /// Waits for the event that is lost. Returns `None` if nothing has matched after `limit`.
    #[must_use]
    pub fn wait(&self, limit: Duration) -> Option<Event> {
        let _wait = Wait::begin(EXPECTED_TRAFFIC, limit);
        let caught = |_: &State| Some(lock(&self.trap).caught.as_ref()?.0.clone());
        self.shared.wait_for(limit, caught)
    }

    /// Closes the stalled connection on both sides.
    pub fn cut(self) {}
}

impl Drop for Stall {
    fn drop(&mut self) {
        let mut trap = lock(&self.trap);
        trap.matches = Box::new(|_| false);
        if let Some((_, client)) = &trap.caught {
            client.shutdown(Shutdown::Both).ok();
        }
    }
}

impl Proxy {
    pub(crate) fn start(broker: SocketAddr) -> Self {
        let shared = Arc::<Shared>::default();
        let for_links = shared.clone();
        let relay = Relay::start(broker, move |link| for_links.serve(link));
        Self { relay, shared }
    }

    pub(crate) fn address(&self) -> SocketAddr {
        self.relay.address()
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.shared.state)
    }

    pub(crate) fn wait_for<T>(
        &self,
        limit: Duration,
        find: impl FnMut(&State) -> Option<T>,
    ) -> Option<T> {
        self.shared.wait_for(limit, find)
    }

    pub(crate) fn stall_at(&self, matches: impl FnMut(&Event) -> bool + Send + 'static) -> Stall {
        let trap = Arc::new(Mutex::new(Trap {
            matches: Box::new(matches),
            caught: None,
        }));
        self.state().traps.push(Arc::downgrade(&trap));
        let shared = self.shared.clone();
        Stall { trap, shared }
    }
}

impl Shared {
    fn wait_for<T>(&self, limit: Duration, mut find: impl FnMut(&State) -> Option<T>) -> Option<T> {
        let mut found = None;
        let is_missing = |state: &mut State| {
            found = find(state);
            found.is_none()
        };
        let state = lock(&self.state);
        let waited = self.changed.wait_timeout_while(state, limit, is_missing);
        drop(waited.unwrap_or_else(PoisonError::into_inner));
        found
    }

    fn serve(&self, link: &Link) {
        lock(&self.state).connections += 1;
        let session = Mutex::default();
        let requests = || {
            let mut header = (&link.client).take(PROTOCOL_HEADER.len() as u64);
            io::copy(&mut header, &mut &link.server)?;
            self.forward(link, &session, Sender::Client)
        };
        link.run(requests, || self.forward(link, &session, Sender::Broker));
        lock(&self.state).connections -= 1;
        self.changed.notify_all();
    }

    /// Copies one direction of a connection until it is closed.
    fn forward(&self, link: &Link, session: &Mutex<Session>, sender: Sender) -> io::Result<()> {
        let (from, mut to) = match sender {
            Sender::Client => (&link.client, &link.server),
            Sender::Broker => (&link.server, &link.client),
        };
        let mut from = BufReader::new(from);
        // A message is forwarded once it is complete, so that a stall can depend on its body.
        let mut unsent = HashMap::<u16, Vec<u8>>::new();
        let mut is_stalled = false;
        loop {
            let frame = Frame::read(&mut from)?;
            let bytes = unsent.entry(frame.channel).or_default();
            bytes.extend(frame.bytes());
            let effect = lock(session).observe(sender, &frame)?;
            match effect {
                Effect::None => {}
                Effect::Partial => continue,
                Effect::Steps(step, messages) => {
                    is_stalled = self.record(link, step, messages, is_stalled);
                }
                Effect::Queue(name, durability) => {
                    lock(&self.state).queues.entry(name).or_insert(durability);
                }
                Effect::Exchange(name, durability) => {
                    let mut state = lock(&self.state);
                    state.exchanges.entry(name).or_insert(durability);
                }
            }
            if !is_stalled {
                to.write_all(bytes)?;
            }
            bytes.clear();
        }
    }

    /// Records the events of one frame, and returns whether its direction is stalled now.
    fn record(&self, link: &Link, step: Step, messages: Vec<Message>, was_stalled: bool) -> bool {
        let event = |message| Event {
            step,
            message,
            time: Instant::now(),
            is_lost: true,
        };
        let events: Vec<Event> = messages.into_iter().map(event).collect();
        let mut state = lock(&self.state);
        let is_lost = was_stalled || events.iter().any(|event| state.catch(event, link));
        let events = events.into_iter().map(|event| Event { is_lost, ..event });
        state.events.extend(events);
        self.changed.notify_all();
        is_lost
    }
}

impl State {
    fn catch(&mut self, event: &Event, link: &Link) -> bool {
        self.traps.retain(|trap| trap.strong_count() > 0);
        self.traps.iter().filter_map(Weak::upgrade).any(|trap| {
            let mut trap = lock(&trap);
            let is_match = trap.caught.is_none() && (trap.matches)(event);
            if is_match {
                let client = link.client.try_clone().expect("a socket can be duplicated");
                trap.caught = Some((event.clone(), client));
            }
            is_match
        })
    }
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, TcpListener};

    use super::*;

    const LIMIT: Duration = Duration::from_secs(60);

    fn publish(routing_key: &str) -> Vec<u8> {
        let message = Message {
            routing_key: routing_key.into(),
            body: "{}".into(),
            ..Message::default()
        };
        let frames = Frame::publish(1, &message);
        frames.iter().flat_map(Frame::bytes).collect()
    }

    #[test]
    fn a_stall_loses_its_event_and_everything_after_it() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let proxy = Proxy::start(listener.local_addr().unwrap());
        drop(proxy.stall_at(|_| true));
        let stall = proxy.stall_at(|event| event.message.routing_key == "second");

        let mut client = TcpStream::connect(proxy.address()).unwrap();
        let first = [PROTOCOL_HEADER.to_vec(), publish("first")].concat();
        let all = [first.clone(), publish("second"), publish("third")];
        client.write_all(&all.concat()).unwrap();
        assert_eq!(stall.wait(LIMIT).unwrap().message.routing_key, "second");
        proxy.wait_for(LIMIT, |state| state.events.get(2).map(drop));
        let losses: Vec<bool> = proxy.state().events.iter().map(|it| it.is_lost).collect();
        assert_eq!(losses, [false, true, true]);

        stall.cut();
        let (mut broker, mut received) = (listener.accept().unwrap().0, Vec::new());
        broker.read_to_end(&mut received).unwrap();
        assert_eq!(received, first);
    }
}
