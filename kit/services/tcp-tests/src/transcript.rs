//! Records what a test did, across all of its servers and clients.

use std::cell::RefCell;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::thread;
use std::time::{Duration, Instant};

use subprocess::report::Once;
use subprocess::{Log, Process, lock, replay};

use crate::launch::Setting;
use crate::{Launch, report};

/// The first field is an index into the transcript's clients or servers.
pub(crate) enum Event {
    Client(usize, Action),
    Start(usize),
    Kill(usize),
    Restart(usize, Vec<Setting>),
    /// A sentence, and the Python statement that repeats it, if a script can.
    Note(String, Option<String>),
    /// The test waited until this long after that instant.
    Sleep(Instant, Duration),
}

pub(crate) enum Action {
    Connect,
    /// The bytes, and the length of each fragment if there are several.
    Send(Vec<u8>, Vec<usize>),
    /// Like `Send`, but the client doesn't read in the meantime.
    Flood(Vec<u8>),
    /// How much the client read, and an excerpt for the report.
    Receive(Extent, String),
    /// The client repeated its next exchange for this long, which is zero if one attempt was enough.
    /// The bytes are the messages that the test finally accepted, if any.
    Poll(Duration, Vec<u8>),
    /// The client waited for this long.
    Wait(Duration),
    SeeEnd,
    HalfClose,
    Reset,
    Close,
}

pub(crate) enum Extent {
    Bytes(usize),
    /// One message of the protocol, whose length may be different in a replay.
    Message,
}

pub(crate) struct ServerRecord {
    pub(crate) name: String,
    pub(crate) address: SocketAddr,
    pub(crate) settings: Vec<Setting>,
    pub(crate) process: Weak<Process>,
    pub(crate) log: Log,
    /// The log's position when this test got the server.
    pub(crate) log_start: usize,
    pub(crate) is_reused: bool,
}

pub(crate) struct ClientRecord {
    pub(crate) name: String,
    pub(crate) server: usize,
    pub(crate) has_small_buffer: bool,
    pub(crate) uses_second_port: bool,
    pub(crate) reproduce: Option<Reproduce>,
}

/// Turns the bytes that a client sent into a shell command.
type Reproduce = fn(&[u8]) -> Option<String>;

#[derive(Default)]
pub(crate) struct Transcript {
    pub(crate) servers: Vec<ServerRecord>,
    pub(crate) clients: Vec<ClientRecord>,
    pub(crate) events: Vec<Event>,
    /// When each event was recorded.
    pub(crate) times: Vec<Instant>,
    /// Python source that the replay script needs besides its prelude.
    pub(crate) definitions: Vec<&'static str>,
    /// Whether the test failed because a read didn't return.
    pub(crate) has_failed_to_read: bool,
    /// The server that didn't respond, until its stacks have been reported.
    pub(crate) hung_server: Option<usize>,
}

impl Transcript {
    pub(crate) fn add_server(&mut self, launch: &Launch, running: Option<&Arc<Process>>) -> usize {
        let index = self.servers.len();
        self.servers.push(ServerRecord {
            name: launch.name.clone(),
            address: launch.address(),
            settings: launch.settings.clone(),
            process: running.map(Arc::downgrade).unwrap_or_default(),
            log: launch.log.clone(),
            log_start: launch.log.position(),
            is_reused: running.is_some(),
        });
        if !self.events.is_empty() {
            self.push(Event::Start(index));
        }
        index
    }

    /// Records that the test is about to fail because `client` has waited for its server in vain.
    pub(crate) fn record_hang(&mut self, client: usize) {
        self.hung_server = Some(self.clients[client].server);
    }

    pub(crate) fn define(&mut self, source: &'static str) {
        if !self.definitions.contains(&source) {
            self.definitions.push(source);
        }
    }

    /// Removes what `client` did from the event at index `start` on.
    pub(crate) fn forget(&mut self, client: usize, start: usize) {
        let (events, times) = (self.events.split_off(start), self.times.split_off(start));
        for (event, time) in events.into_iter().zip(times) {
            if !matches!(event, Event::Client(it, _) if it == client) {
                self.events.push(event);
                self.times.push(time);
            }
        }
    }

    fn push(&mut self, event: Event) {
        self.events.push(event);
        self.times.push(Instant::now());
    }
}

/// A test's transcript, which is reported at most once.
pub(crate) struct Recorder {
    test: String,
    transcript: Mutex<Transcript>,
    once: Once,
}

impl Recorder {
    pub(crate) fn for_this_test() -> Arc<Self> {
        thread_local! {
            // The reference is weak, because one thread may run several tests in a row.
            static CURRENT: RefCell<Weak<Recorder>> = const { RefCell::new(Weak::new()) };
        }
        CURRENT.with_borrow_mut(|current| {
            let recorder = current.upgrade().unwrap_or_else(|| {
                Arc::new(Self {
                    test: replay::test_name().unwrap_or_else(|| "test".into()),
                    transcript: Mutex::default(),
                    once: Once::default(),
                })
            });
            *current = Arc::downgrade(&recorder);
            recorder
        })
    }

    pub(crate) fn transcript(&self) -> MutexGuard<'_, Transcript> {
        lock(&self.transcript)
    }

    pub(crate) fn record(&self, event: Event) {
        if !thread::panicking() {
            self.transcript().push(event);
        }
    }

    /// Prints the report. `client` is the one that failed, and `details` are labeled rows about that.
    pub(crate) fn report(&self, client: Option<usize>, details: &[(&str, String)]) {
        self.once
            .print(|| report::text(&self.test, &self.transcript(), client, details));
    }

    /// Completes the report after the test's panic. Asking for the stacks any earlier could end the
    /// server, and make another thread fail first.
    pub(crate) fn report_panic(&self) {
        self.report(None, &[]);

        let mut transcript = self.transcript();
        if let Some(server) = transcript.hung_server.take()
            && let Some(process) = transcript.servers[server].process.upgrade()
        {
            subprocess::report::print("got no response", &process.stacks());
        }
    }
}
