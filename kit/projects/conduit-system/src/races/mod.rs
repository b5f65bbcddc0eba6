//! Race conditions that happen in every run, because a proxy pauses one of the two requests.

pub mod deletions;
mod independence;
pub mod uniqueness;
pub mod updates;

use std::cell::{Cell, RefCell};
use std::panic::resume_unwind;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use conduit_api::{EnvDefault, ExpectError};
use fault_injection::postgres::{Proxy, is_housekeeping};
use fault_injection::{hold, locks};
use http_tests::{Database, Launch, Request, Response, Service, Session, poll};

use crate::{InFlight, expect_tables};

/// A request is paused before each of its first statements, up to this many.
const MAX_PAUSES: usize = 16;

/// One or two processes that reach their database through a proxy.
pub struct Races {
    services: Vec<Service>,
    proxy: Proxy,
    monitor: RefCell<Session>,
    /// How long the second request gets to finish, or to block in the database.
    head_start: Cell<Duration>,
    /// The number of statements that the current race has found no reason to pause before.
    skipped: Cell<usize>,
}

impl Races {
    /// Sends both requests of each race to the same process.
    pub fn in_one_process() -> Self {
        Self::start(Launch::new(), &["the service"])
    }

    /// Sends the first request of each race to one replica, and the second to another.
    pub fn across_replicas(launch: Launch) -> Self {
        Self::start(launch, &["replica A", "replica B"])
    }

    fn start(launch: Launch, names: &[&str]) -> Self {
        let database = Database::create();
        let proxy = Proxy::start(&database.url());
        let launch = launch.database(&database).env("DATABASE_URL", proxy.url());
        let launch = launch.env_default("DATABASE_POOL_SIZE", "10");
        let races = Self {
            services: names
                .iter()
                .map(|name| launch.clone().name(name).start())
                .collect(),
            proxy,
            monitor: database.connect().into(),
            head_start: Duration::from_secs(2).into(),
            skipped: 0.into(),
        };
        expect_tables(races.services().0, &database);
        races
    }

    /// Begins a race, and returns the numbers of its pauses. Use each one for a single round.
    pub fn pauses(&self) -> impl Iterator<Item = usize> {
        self.skipped.set(0);
        (1..=MAX_PAUSES).inspect(|_| self.services().0.checkpoint())
    }

    /// Returns the processes for the first and the second request.
    pub fn services(&self) -> (&Service, &Service) {
        (&self.services[0], &self.services[self.services.len() - 1])
    }

    /// Runs a race in which both requests must get 200. Returns false if there are no more pauses.
    pub fn both_succeed(&self, pause: usize, about: &str, requests: [Request<'_>; 2]) -> bool {
        let responses = self.race(pause, about, requests);
        for response in responses.iter().flatten() {
            response.expect_status(200);
        }
        responses.is_some()
    }

    /// Stops the first request at pause number `pause`, and lets the second one overtake it.
    /// Returns `None` if the first request ends before that pause.
    pub fn race(
        &self,
        pause: usize,
        about: &str,
        requests: [Request<'_>; 2],
    ) -> Option<[Response; 2]> {
        let [first, second] = requests.map(|request| request.about(about));
        let (first, second) = self.overtake(pause, first, || second.send());
        let status = first.status();
        first.expect(
            second.is_some() || status < 300,
            &format!("expected success, got status {status}"),
        );
        Some([first, second?])
    }

    /// Stops `first` at pause number `pause`, and runs `second` until it ends or blocks. `second`
    /// doesn't run if `first` ends before that pause.
    pub fn overtake<T: Send>(
        &self,
        pause: usize,
        first: Request<'_>,
        second: impl FnOnce() -> T + Send,
    ) -> (Response, Option<T>) {
        let (sender, statement) = mpsc::channel();
        let mut is_next = hold::nth(pause + self.skipped.get());
        thread::scope(|scope| {
            let hold = self.proxy.hold_statement(move |sql| {
                !is_housekeeping(sql) && is_next(sql) && sender.send(sql.to_string()).is_ok()
            });
            let first = InFlight::send(scope, first);
            if !first.reaches(&hold) {
                return (first.response(), None);
            }
            let next = statement.try_recv().unwrap_or_default();
            self.services().0.note(&format!(
                "The test paused that request before `{next:.120}`, and sent the next one."
            ));
            let second = scope.spawn(second);
            let is_blocked = || locks::waiting(&mut self.monitor.borrow_mut()) > 0;
            let has_settled = || (second.is_finished() || is_blocked()).then_some(());
            let has_settled = poll(self.head_start.get(), has_settled).is_some();
            if !has_settled {
                // It's probably waiting for a lock inside the service, and so will the next one.
                self.head_start.set(Duration::from_millis(50));
            }
            let was_blocked = has_settled && !second.is_finished();
            let (sender, rest) = mpsc::channel();
            sender.send(next).ok();
            let _recorder = self.proxy.hold_statement(move |sql| {
                sender.send(sql.into()).ok();
                false
            });
            hold.release();
            let second = second.join().unwrap_or_else(|panic| resume_unwind(panic));
            let first = first.response();
            if was_blocked {
                self.skip_rest_of_transaction(rest.try_iter());
            }
            (first, Some(second))
        })
    }

    /// A transaction keeps its locks until it ends, so a later pause in it would only block the second
    /// request again.
    fn skip_rest_of_transaction(&self, statements: impl Iterator<Item = String>) {
        let commit = statements
            .filter(|sql| !is_housekeeping(sql))
            .position(|sql| sql.to_uppercase().starts_with("COMMIT"));
        self.skipped.update(|skipped| skipped + commit.unwrap_or(0));
    }
}

/// Checks that one request has succeeded, and that the other has been rejected.
#[track_caller]
fn expect_one_winner(mut responses: [Response; 2], success: u16, rejection: u16, key: &str) {
    responses.sort_by_key(Response::status);
    responses[0].expect_status(success);
    responses[1].expect_error(rejection, key);
}
