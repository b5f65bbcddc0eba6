//! Conduit and the moderation service that it calls.

use std::io::{self, Write};
use std::net::TcpStream;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{ExpectError, User, create_article, register};
use conduit_system::{InFlight, expect_unavailable, moderate, new_comment, verdict};
use fault_injection::audit::Timeline;
use fault_injection::fake::{Call, Fake, Reply};
use http_tests::{Database, Launch, PATIENCE, Request, Response, Service, json, poll};

/// Timers and clocks round differently, so a wait may seem this much too short.
pub const TOLERANCE: Duration = Duration::from_millis(5);

pub const COOLDOWN: Duration = Duration::from_millis(150);

/// Conduit with one article, and the moderation service.
pub struct Site {
    pub vendor: Fake,
    pub service: Service,
    pub database: Database,
    pub alice: User,
    pub slug: String,
    pub timeline: Timeline,
}

/// Returns a configuration in which retries are quick, and neither a timeout nor the circuit breaker
/// gets in the way.
pub fn launch(database: &Database, vendor: &Fake) -> Launch {
    Launch::new()
        .database(database)
        .env("MODERATION_URL", vendor.url("/v1/checks"))
        .env("MODERATION_TIMEOUT_MS", "60000")
        .env("MODERATION_BACKOFF_MS", "2")
        .env("BREAKER_THRESHOLD", "1000")
}

pub fn operation(text: &str) -> String {
    format!("the comment {text:?}")
}

impl Site {
    #[track_caller]
    pub fn start(variables: &[(&str, &str)]) -> Self {
        let (database, vendor) = (Database::create(), conduit_system::moderator());
        let set = |launch: Launch, (name, value): &(&str, &str)| launch.env(name, value);
        let service = variables
            .iter()
            .fold(launch(&database, &vendor), set)
            .start();
        let alice = register(&service, "alice");
        let slug = create_article(&service, &alice, "Hello", &[]);
        Self {
            vendor,
            service,
            database,
            alice,
            slug,
            timeline: Timeline::new(),
        }
    }

    /// Starts the site, and opens its circuit breaker for [`COOLDOWN`].
    #[track_caller]
    pub fn start_with_open_breaker() -> Self {
        let site = Self::start(&[
            ("MODERATION_ATTEMPTS", "1"),
            ("BREAKER_THRESHOLD", "2"),
            ("BREAKER_COOLDOWN_MS", &COOLDOWN.as_millis().to_string()),
        ]);
        for text in ["moderation-down 1", "moderation-down 2"] {
            site.comment(text, "while the vendor is down", 503);
        }
        site
    }

    /// Posts a comment and checks the response, including the form of an error.
    #[track_caller]
    pub fn comment(&self, text: &str, about: &str, status: u16) {
        let response = self.send(text, about);
        if response.status() != status {
            self.add_calls(text);
            print!("{}", self.timeline.describe(&operation(text)));
        }
        response.expect_status(status);
        if status == 422 {
            response.expect_error(422, "body");
        } else if status == 503 {
            expect_unavailable(&response, "moderation");
        }
    }

    #[track_caller]
    pub fn send(&self, text: &str, about: &str) -> Response {
        let request = new_comment(&self.service, &self.alice, &self.slug, text);
        self.timeline
            .record(&operation(text), "the client posts it");
        let response = request.about(about).send();
        let outcome = format!("the client gets {}", response.status());
        self.timeline.record(&operation(text), &outcome);
        response
    }

    /// Posts a comment, and gives its first attempt `first_reply`, which leaves the call open. Once
    /// `meanwhile` has returned, the call gets the reply that it returned.
    #[track_caller]
    pub fn during_check(
        &self,
        request: Request<'_>,
        first_reply: Reply,
        meanwhile: impl FnOnce() -> Reply,
    ) -> Response {
        let number = self.vendor.calls().len() + 1;
        self.vendor.script(move |call| {
            if call.number == number {
                first_reply.clone()
            } else {
                moderate(call)
            }
        });
        thread::scope(|scope| {
            let comment = InFlight::send(scope, request);
            let Some(call) = self.vendor.wait_for_call(|call| call.number == number) else {
                comment
                    .response()
                    .fail("expected a call to MODERATION_URL, got none");
            };
            self.service
                .note("The vendor kept that comment's call open.");
            let reply = meanwhile();
            self.service
                .note(&format!("Only now, the vendor {}.", reply.describe()));
            self.vendor.release(&call, reply);
            comment.response()
        })
    }

    pub fn attempts(&self, text: &str) -> Vec<Call> {
        let calls = self.vendor.calls().into_iter();
        calls.filter(|call| call.json()["text"] == text).collect()
    }

    #[track_caller]
    pub fn expect_attempts(&self, text: &str, about: &str, expected: usize) -> Vec<Call> {
        let attempts = self.attempts(text);
        let actual = attempts.len();
        if actual != expected {
            let calls = if expected == 1 { "call" } else { "calls" };
            let problem = format!("expected {expected} {calls} to the vendor, got {actual}");
            self.fail(text, &format!("a comment {about}: {problem}"));
        }
        attempts
    }

    #[track_caller]
    pub fn expect_stored(&self, about: &str, expected: &[&str]) {
        let request = self
            .service
            .get(&format!("/api/articles/{}/comments", self.slug));
        let response = request.about(about).send().expect_status(200);
        let comments = response.array("/comments").iter();
        let actual: Vec<&str> = comments.filter_map(|it| it["body"].as_str()).collect();
        let message = format!("expected the comments {expected:?}, got {actual:?}");
        response.expect(actual == expected, &message);
    }

    /// Posts `text` until the open breaker lets it through, and holds that call. Returns the call and
    /// the client's connection.
    #[track_caller]
    pub fn hold_probe(&self, text: &'static str) -> (Call, TcpStream) {
        let failure = self.vendor.calls().pop().and_then(|call| call.reply);
        let failed_at = failure.map_or_else(Instant::now, |(time, _)| time);
        self.timeline.record_at(
            failed_at,
            &operation(text),
            "a failed check opens the breaker",
        );
        self.vendor.script(move |call| {
            let is_probe = call.json()["text"] == text;
            if is_probe { Reply::Hold } else { verdict(true) }
        });
        self.service
            .note("The test repeated a comment until the vendor got it, and held that call.");
        let mut connection = self.begin_comment(text);
        let probe = poll(PATIENCE, || {
            let probe = self.attempts(text).pop();
            if probe.is_none() && connection.peek(&mut [0]).is_ok() {
                thread::sleep(COOLDOWN / 8);
                connection = self.begin_comment(text);
            }
            probe
        });
        let Some(probe) = probe else {
            self.fail(
                text,
                "after BREAKER_COOLDOWN_MS: expected a probe, but the breaker stayed open",
            );
        };
        if probe.arrived + TOLERANCE < failed_at + COOLDOWN {
            self.fail(
                text,
                "after a failed check: the vendor was called before BREAKER_COOLDOWN_MS had passed",
            );
        }
        (probe, connection)
    }

    /// Sends a comment on a nonblocking connection that the test can close at any time.
    fn begin_comment(&self, text: &str) -> TcpStream {
        let body = json!({"comment": {"body": text}}).to_string();
        let (slug, token, length) = (&self.slug, &self.alice.token, body.len());
        let request = format!(
            "POST /api/articles/{slug}/comments HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
             Authorization: Token {token}\r\nContent-Type: application/json\r\n\
             Content-Length: {length}\r\n\r\n{body}"
        );
        let connection = self.service.connect().and_then(|mut connection| {
            connection.write_all(request.as_bytes())?;
            connection.set_nonblocking(true)?;
            Ok(connection)
        });
        connection.unwrap_or_else(|_| self.service.fail("the service refused a connection"))
    }

    /// Replies to a held probe, and checks the status that its client gets.
    #[track_caller]
    pub fn finish_probe(&self, (call, connection): (Call, TcpStream), reply: Reply, status: u16) {
        self.vendor.release(&call, reply);
        connection.set_nonblocking(false).ok();
        let response = io::read_to_string(connection).unwrap_or_default();
        if response.split(' ').nth(1) != Some(&status.to_string()) {
            let message = format!("a comment that was the probe: expected status {status}");
            self.fail(call.json()["text"].as_str().unwrap_or_default(), &message);
        }
    }

    fn add_calls(&self, text: &str) {
        let is_about_text = |call: &Call| call.json()["text"] == text;
        self.vendor
            .add_to(&self.timeline, &operation(text), is_about_text);
    }

    #[track_caller]
    pub fn fail(&self, text: &str, message: &str) -> ! {
        self.add_calls(text);
        self.timeline.fail(&self.service, &operation(text), message)
    }
}
