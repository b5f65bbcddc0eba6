//! Clients that keep using Conduit during a rolling deploy.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use conduit_api::{User, article_fields, new_article};
use conduit_system::new_comment;
use fault_injection::audit::Timeline;
use fault_injection::balancer::Balancer;
use http_tests::{Launch, Request, Service, Signal, lock};
use seeded::Rng;

use crate::lifecycle::{begin_shutdown, expect_ready};

/// Clients that send requests through a load balancer, and what happened to those requests.
pub struct Traffic<'a> {
    /// Only builds the requests, which go to the load balancer.
    pub builder: &'a Service,
    pub balancer: Balancer,
    pub alice: User,
    pub slug: String,
    pub timeline: Timeline,
    pub is_stopped: AtomicBool,
    pub outcomes: Mutex<Vec<Outcome>>,
}

pub struct Outcome {
    pub action: Action,
    /// The operation's name, which is also the title of its article or the body of its comment.
    pub name: String,
    pub succeeded: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Action {
    Read,
    Publish,
    Comment,
}

/// Stops the clients even if the deploy fails.
pub struct StopOnDrop<'a>(pub &'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

impl Traffic<'_> {
    pub fn run_client(&self, client: usize, mut rng: Rng) {
        for number in (1..).take_while(|_| !self.is_stopped.load(Ordering::Relaxed)) {
            let action = *rng.pick(&[Action::Read, Action::Publish, Action::Comment]);
            let name = format!("request {number} of client {client}");
            let (request, description, expected) = self.request(action, &name);
            self.timeline
                .record(&name, &format!("the client sends {description}"));
            let response = request.via(self.balancer.address()).attempt();
            let event = response.as_ref().map_or("no response".into(), |response| {
                let source = response
                    .header("X-Served-By")
                    .map(|name| format!("from {name} "));
                format!(
                    "{} {}{}",
                    response.status(),
                    source.unwrap_or_default(),
                    response.text()
                )
            });
            self.timeline.record(&name, &event);
            let succeeded = response.is_ok_and(|response| response.status() == expected);
            lock(&self.outcomes).push(Outcome {
                action,
                name,
                succeeded,
            });
            // The clients slow down, so that a slow start doesn't pile up thousands of writes.
            thread::sleep(Duration::from_millis(rng.range(2..10) + number / 2));
        }
    }

    fn request(&self, action: Action, name: &str) -> (Request<'_>, &'static str, u16) {
        let Self {
            builder,
            alice,
            slug,
            ..
        } = self;
        match action {
            Action::Read => (
                builder.get(&format!("/api/articles/{slug}")),
                "GET /api/articles/SLUG",
                200,
            ),
            Action::Publish => (
                new_article(builder, alice, article_fields(name, &[])),
                "POST /api/articles",
                201,
            ),
            Action::Comment => (
                new_comment(builder, alice, slug, name),
                "POST /api/articles/SLUG/comments",
                201,
            ),
        }
    }

    /// Starts a replica, and then retires `old`.
    #[track_caller]
    pub fn replace(&self, old: &Service, new: Launch) -> Service {
        let new = new.start();
        expect_ready(&new, "on a new replica");
        self.balancer.add(new.name(), new.address());
        let name = old.name();
        self.timeline.record_fault(&format!("{name} gets SIGTERM"));
        begin_shutdown(old);
        self.balancer.wait_for_requests(name, 3);
        if !self.balancer.check(name, "/ready") {
            self.timeline
                .record_fault(&format!("the load balancer takes {name} out of rotation"));
        }
        self.balancer.wait_until_drained(name);
        old.signal(Signal::Kill);
        new
    }

    /// Checks that no request has failed and no write is missing. Returns the comments.
    #[track_caller]
    pub fn audit(&self, replica: &Service) -> Vec<String> {
        let outcomes = lock(&self.outcomes);
        if let Some(failed) = outcomes.iter().find(|outcome| !outcome.succeeded) {
            let message =
                "during a rolling deploy: expected every request to succeed, but one failed";
            self.timeline.fail(self.builder, &failed.name, message);
        }
        let list = |path: String, pointer| {
            replica
                .get(&path)
                .send()
                .expect_status(200)
                .array(pointer)
                .to_vec()
        };
        let comments = list(format!("/api/articles/{}/comments", self.slug), "/comments");
        let pages = (0..).map(|page| {
            list(
                format!("/api/articles?limit=50&offset={}", page * 50),
                "/articles",
            )
        });
        let articles: Vec<_> = pages.take(outcomes.len() / 50 + 1).flatten().collect();
        for Outcome { action, name, .. } in outcomes.iter() {
            let copies = match action {
                Action::Read => continue,
                Action::Publish => articles.iter().filter(|it| it["title"] == *name).count(),
                Action::Comment => comments.iter().filter(|it| it["body"] == *name).count(),
            };
            if copies != 1 {
                let message = format!(
                    "after a rolling deploy: \
                     expected an acknowledged write to be stored once, not {copies} times"
                );
                self.timeline.fail(replica, name, &message);
            }
        }
        let comments = outcomes
            .iter()
            .filter(|outcome| outcome.action == Action::Comment);
        comments.map(|outcome| outcome.name.clone()).collect()
    }
}
