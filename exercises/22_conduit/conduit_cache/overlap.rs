//! Makes reads and writes overlap, by pausing one of them at a SQL statement or a Redis command.

use std::panic::resume_unwind;
use std::sync::mpsc::{self, Receiver};
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

use conduit_system::InFlight;
use conduit_system::routes::Case;
use fault_injection::hold::{Hold, nth};
use fault_injection::redis;
use http_tests::{json, poll};

use crate::site::{Site, expect_fresh, print_list, redis_url};

/// How long a request may take while another one is paused. A design with locks makes it wait.
const OVERLAP: Duration = Duration::from_secs(1);

/// The writes that race with reads.
#[derive(Clone, Copy)]
enum Write {
    Body,
    Bio,
}

impl Write {
    fn name(self) -> &'static str {
        match self {
            Self::Body => "an edit",
            Self::Bio => "a profile update",
        }
    }

    fn send(self, site: &Site, value: &str) {
        match self {
            Self::Body => drop(site.b.edit(&site.alice, &site.slug, json!({"body": value}))),
            Self::Bio => site.b.update_user(&site.alice, json!({"bio": value})),
        }
    }

    /// Reads from replica A, and prints `timeline` if the response doesn't have `value`.
    #[track_caller]
    fn expect_visible(self, site: &Site, value: &str, about: &str, timeline: &[String]) {
        let pointer = match self {
            Self::Body => "/article/body",
            Self::Bio => "/article/author/bio",
        };
        let response = site.a.read(&site.slug, about);
        if response.at(pointer) != value {
            print_list("Timeline", timeline);
            response.fail("the response is stale");
        }
    }
}

/// Where a request is paused.
#[derive(Clone, Copy, PartialEq)]
enum Server {
    Postgres,
    Redis,
}

/// A hold on the event with a given index, and that event once it has happened.
struct Pause {
    hold: Hold,
    event: Receiver<String>,
}

type Matcher = Box<dyn FnMut(&str) -> bool + Send>;

impl Pause {
    fn at(index: usize, add_hold: impl FnOnce(Matcher) -> Hold) -> Self {
        let (sender, event) = mpsc::channel();
        let mut is_due = nth(index);
        let hold = add_hold(Box::new(move |it| {
            is_due(it) && sender.send(it.into()).is_ok()
        }));
        Self { hold, event }
    }

    /// Returns the event that `request` is paused at, or `None` if it finished without a pause.
    fn wait(&self, request: &ScopedJoinHandle<'_, ()>) -> Option<String> {
        while !self.hold.wait(Duration::from_millis(1)) && !request.is_finished() {}
        self.event.try_recv().ok()
    }
}

fn finishes_within(limit: Duration, request: &ScopedJoinHandle<'_, ()>) -> bool {
    poll(limit, || request.is_finished().then_some(())).is_some()
}

fn join(request: ScopedJoinHandle<'_, ()>) {
    request.join().unwrap_or_else(|panic| resume_unwind(panic));
}

/// Calls `round` with a new value for each write and each step of a request, until `round` returns
/// false because the request has no such step.
fn for_each_step(mut round: impl FnMut(Write, Server, usize, &str) -> bool) {
    let mut versions = (1..).map(|number| format!("Version {number}"));
    for write in [Write::Body, Write::Bio] {
        for server in [Server::Postgres, Server::Redis] {
            for (index, value) in (0..20).zip(&mut versions) {
                if !round(write, server, index, &value) {
                    break;
                }
            }
        }
    }
}

/// Pauses a read at each of its steps, and lets a write overtake it.
pub fn pause_reads(site: &Site) {
    let Site { a, slug, .. } = site;
    for_each_step(|write, server, index, value| {
        redis::flush(&redis_url(&site.database));
        let pause = Pause::at(index, |matcher| match server {
            Server::Postgres => a.postgres.hold_response(matcher),
            Server::Redis => a.redis.hold_command(matcher),
        });
        let event = thread::scope(|scope| {
            let reader = scope.spawn(|| drop(a.read(slug, "with an empty cache")));
            let event = pause.wait(&reader);
            let writer = event
                .is_some()
                .then(|| scope.spawn(|| write.send(site, value)));
            if let Some(writer) = &writer {
                finishes_within(OVERLAP, writer);
            }
            drop(pause);
            [Some(reader), writer].into_iter().flatten().for_each(join);
            event
        });
        let Some(event) = event else { return false };
        let delayed = match server {
            Server::Postgres => "the result of this statement",
            Server::Redis => "this Redis command",
        };
        let timeline = [
            format!("1. A read misses the cache on replica A, and {delayed}"),
            format!("   is delayed: {event}"),
            format!(
                "2. Replica B acknowledges {} that sets {value:?}.",
                write.name()
            ),
            "3. The read continues and finishes.".into(),
            "4. A new read gets the old value.".into(),
        ];
        let about = format!("after a slow read overlapped {}", write.name());
        write.expect_visible(site, value, &about, &timeline);
        true
    });
    for index in 0..20 {
        if !overlap_two_slow_reads(site, index) {
            break;
        }
    }
}

/// Pauses a read at the statement with this index, and resumes it after an edit, while a second
/// read is about to fill the cache. Returns false if a read has no such statement.
fn overlap_two_slow_reads(site: &Site, index: usize) -> bool {
    let Site { a, b, slug, .. } = site;
    let value = &format!("Revision {index}");
    redis::flush(&redis_url(&site.database));
    thread::scope(|scope| {
        let first_pause = Pause::at(index, |matcher| a.postgres.hold_response(matcher));
        let first = scope.spawn(|| drop(a.read(slug, "with an empty cache")));
        let Some(event) = first_pause.wait(&first) else {
            join(first);
            return false;
        };
        let writer = scope.spawn(|| Write::Body.send(site, value));
        if !finishes_within(OVERLAP, &writer) {
            drop(first_pause);
            [first, writer].into_iter().for_each(join);
            return true;
        }
        join(writer);

        // A design with locks may make any of the next requests wait for a paused one.
        let patience = OVERLAP / 4;
        let second_pause = Pause::at(0, |matcher| b.postgres.hold_response(matcher));
        let second = scope.spawn(|| drop(b.read(slug, "after an edit")));
        let _ = second_pause.hold.wait(patience);
        drop(first_pause);
        finishes_within(patience, &first);
        let timeline = [
            "1. A read misses the cache on replica A, and the result of this statement".into(),
            format!("   is delayed: {event}"),
            format!("2. Replica B acknowledges an edit that sets {value:?}."),
            "3. A second read starts on replica B, and its SQL is delayed too.".into(),
            "4. The first read continues and finishes.".into(),
            "5. A new read gets the old value.".into(),
        ];
        let about = "after a slow read overlapped an edit and a second read";
        let check = move || Write::Body.expect_visible(site, value, about, &timeline);
        let third = scope.spawn(check.clone());
        finishes_within(patience, &third);
        drop(second_pause);
        [first, second, third].into_iter().for_each(join);
        check();
        true
    })
}

/// Sends one write to replica B, and fills the cache through replica A before each of its steps.
pub fn read_at_every_step(site: &Site, slug: &str, write: Case<'_>, name: &str) {
    let Site { a, b, .. } = site;
    let about = &format!("after reads overlapped {name}");
    a.warm(slug);
    let next_statement = || b.postgres.hold_statement(|_| true);
    let next_command = || b.redis.hold_command(|_| true);
    a.service
        .note("The test read the article before each step of the next request.");
    thread::scope(|scope| {
        let mut holds = [next_statement(), next_command()];
        let writer = InFlight::send(scope, write.request);
        let reader = loop {
            while !holds.iter().any(|hold| hold.wait(Duration::from_millis(1))) && !writer.is_done()
            {
            }
            if writer.is_done() {
                // An invalidation that the write didn't wait for is still being held.
                if holds[1].is_reached() {
                    a.service
                        .note("That request responded without waiting for its Redis command.");
                }
                let reader = scope.spawn(|| expect_fresh(&a.service, slug, about));
                finishes_within(OVERLAP, &reader);
                break reader;
            }
            let reader = scope.spawn(|| (0..2).for_each(|_| drop(a.get(slug).send())));
            if !finishes_within(OVERLAP, &reader) {
                break reader;
            }
            join(reader);
            if holds[0].is_reached() {
                holds[0] = next_statement();
            } else if !writer.finishes_within(Duration::from_millis(50)) {
                holds[1] = next_command();
            }
        };
        drop(holds);
        writer.response().expect_status(write.status);
        join(reader);
    });
    expect_fresh(&a.service, slug, about);
}
