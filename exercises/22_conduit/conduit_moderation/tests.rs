use std::collections::BTreeSet;
use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Port, Response, Service, concurrently, json, poll};
use conduit_api::{Authenticate, ExpectError, User, create_article, register};
use conduit_system::{Layout, new_comment, verdict};
use testbed::audit::Timeline;
use testbed::fake::{Call, Fake, Reply};

/// The time allowed for anything that should happen soon.
const PATIENCE: Duration = Duration::from_secs(8);

/// Timers and clocks round differently, so a wait may seem this much too short.
const TOLERANCE: Duration = Duration::from_millis(5);

const COOLDOWN: Duration = Duration::from_millis(150);

/// Conduit with one article, and the moderation service.
struct Site {
    vendor: Fake,
    service: Service,
    database: Database,
    alice: User,
    slug: String,
    timeline: Timeline,
}

/// Returns a configuration in which retries are quick, and neither a timeout nor the circuit breaker
/// gets in the way.
fn launch(database: &Database, vendor: &Fake) -> Launch {
    Launch::new()
        .database(database)
        .env("MODERATION_URL", vendor.url("/v1/checks"))
        .env("MODERATION_TIMEOUT_MS", "60000")
        .env("MODERATION_BACKOFF_MS", "2")
        .env("BREAKER_THRESHOLD", "1000")
}

fn operation(text: &str) -> String {
    format!("the comment {text:?}")
}

impl Site {
    #[track_caller]
    fn start(variables: &[(&str, &str)]) -> Self {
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
    fn start_with_open_breaker() -> Self {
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
    fn comment(&self, text: &str, about: &str, status: u16) {
        let response = self.send(text, about);
        if response.status() != status {
            self.add_calls(text);
            print!("{}", self.timeline.describe(&operation(text)));
        }
        response.expect_status(status);
        if status == 422 {
            response.expect_error(422, "body");
        } else if status == 503 {
            response.expect_error(503, "moderation");
            let seconds = response.header("Retry-After").map(str::parse::<u32>);
            let message =
                "expected a Retry-After header with a whole number of seconds, at least 1";
            response.expect(matches!(seconds, Some(Ok(1..))), message);
        }
    }

    #[track_caller]
    fn send(&self, text: &str, about: &str) -> Response {
        let request = new_comment(&self.service, &self.alice, &self.slug, text);
        self.timeline
            .record(&operation(text), "the client posts it");
        let response = request.about(about).send();
        let outcome = format!("the client gets {}", response.status());
        self.timeline.record(&operation(text), &outcome);
        response
    }

    fn attempts(&self, text: &str) -> Vec<Call> {
        let calls = self.vendor.calls().into_iter();
        calls.filter(|call| call.json()["text"] == text).collect()
    }

    #[track_caller]
    fn expect_attempts(&self, text: &str, about: &str, expected: usize) -> Vec<Call> {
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
    fn expect_stored(&self, about: &str, expected: &[&str]) {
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
    fn hold_probe(&self, text: &'static str) -> (Call, TcpStream) {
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
    fn finish_probe(&self, (call, connection): (Call, TcpStream), reply: Reply, status: u16) {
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
    fn fail(&self, text: &str, message: &str) -> ! {
        self.add_calls(text);
        self.timeline.fail(&self.service, &operation(text), message)
    }
}

#[test]
fn only_allowed_comments_are_stored() {
    let site = Site::start(&[]);
    let text = "She said \"olé\"\ntwice";
    site.vendor
        .always(Reply::json(200, json!({"score": 0.1, "allowed": true})));
    site.comment(text, "that the vendor allows", 201);
    let Some(call) = site.vendor.calls().pop() else {
        site.fail(
            text,
            "a valid comment: expected a call to MODERATION_URL, got none",
        );
    };
    if (call.method(), call.path()) != ("POST", "/v1/checks") || call.json()["text"] != text {
        println!(
            "The vendor got {} {} {}",
            call.method(),
            call.path(),
            call.body
        );
        site.service
            .fail(r#"a valid comment: expected a POST to MODERATION_URL with {"text": BODY}"#);
    }
    site.vendor.always(verdict(false));
    site.comment("Buy spam", "that the vendor rejects", 422);
    site.expect_attempts("Buy spam", "that the vendor rejects", 1);
    site.expect_stored("after an allowed and a rejected comment", &[text]);

    let Site {
        service,
        alice,
        slug,
        ..
    } = &site;
    let anonymous = service.post(&format!("/api/articles/{slug}/comments"));
    let anonymous = anonymous.json(json!({"comment": {"body": "Hi"}}));
    anonymous.about("without a token").send().expect_status(401);
    new_comment(service, alice, "missing", "Hi")
        .send()
        .expect_error(404, "article");
    site.expect_attempts("Hi", "without a token or an article", 0);
    site.comment(" ", "with a blank body", 422);
    site.expect_attempts(" ", "with a blank body", 0);
}

#[test]
fn transient_failures_are_retried_with_the_same_key() {
    let site = Site::start(&[]);
    let failures = [500, 502, 503, 429].map(|status| (status.to_string(), Reply::status(status)));
    for (name, failure) in failures
        .into_iter()
        .chain([("a closed connection".into(), Reply::Close)])
    {
        let about = format!("whose first attempt gets {name}");
        let mut failure = Some(failure);
        site.vendor
            .script(move |_| failure.take().unwrap_or(verdict(true)));
        site.comment(&name, &about, 201);
        let attempts = site.expect_attempts(&name, &about, 2);
        if attempts[0].key().is_none() || attempts[0].key() != attempts[1].key() {
            site.fail(
                &name,
                "a retried check: expected the same Idempotency-Key on both attempts",
            );
        }
    }
    site.vendor.always(Reply::status(503));
    let about = "whose attempts all fail, with the default MODERATION_ATTEMPTS";
    site.comment("moderation-down", about, 503);
    site.expect_attempts("moderation-down", about, 3);
    site.expect_stored(
        "after five retried checks and a failed one",
        &["500", "502", "503", "429", "a closed connection"],
    );
}

#[test]
fn other_failures_are_not_retried() {
    let site = Site::start(&[]);
    for (name, reply) in [
        ("400", Reply::status(400)),
        ("401", Reply::json(401, json!({"allowed": false}))),
        ("404", Reply::json(404, json!({"allowed": true}))),
        ("200 without a verdict", Reply::json(200, json!({}))),
        (
            "200 with a string as the verdict",
            Reply::json(200, json!({"allowed": "false"})),
        ),
        (
            "200 with HTML",
            Reply::Respond(200, "<h1>Maintenance</h1>".into()),
        ),
    ] {
        site.vendor.always(reply);
        let about = format!("whose check gets {name}");
        site.comment(name, &about, 503);
        site.expect_attempts(name, &about, 1);
    }
    site.expect_stored("after checks without a verdict", &[]);
}

#[test]
fn retries_back_off_exponentially() {
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "5"),
        ("MODERATION_BACKOFF_MS", "30"),
    ]);
    let (text, about) = (
        "moderation-down",
        "whose attempts all fail, with MODERATION_ATTEMPTS=5",
    );
    site.comment(text, about, 503);
    let attempts = site.expect_attempts(text, about, 5);
    for (retry, pair) in attempts.windows(2).enumerate() {
        let minimum = Duration::from_millis(15 << retry);
        if pair[1].arrived + TOLERANCE < pair[0].arrived + minimum {
            site.fail(
                text,
                "with MODERATION_BACKOFF_MS=30: \
                 expected waits of at least 15, 30, 60 and 120 ms between the attempts",
            );
        }
    }
}

#[test]
fn every_check_has_its_own_key() {
    let site = Site::start(&[]);
    let other = launch(&site.database, &site.vendor)
        .name("replica B")
        .start();
    for service in [&site.service, &site.service, &other, &other] {
        let request = new_comment(service, &site.alice, &site.slug, "Same text");
        request.send().expect_status(201);
    }
    let attempts = site.expect_attempts("Same text", "that is posted four times", 4);
    let keys: BTreeSet<&str> = attempts.iter().filter_map(Call::key).collect();
    if keys.len() != 4 {
        site.fail(
            "Same text",
            "four comments with the same text on two replicas: \
             expected four different Idempotency-Key headers",
        );
    }
}

/// Starts a vendor that allows one comment, but takes five seconds to send the response's body,
/// one byte at a time. Returns its URL.
fn start_trickling_vendor() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("127.0.0.1 should have a free port");
    let address = listener.local_addr().expect("a listener has an address");
    thread::spawn(move || -> io::Result<u64> {
        let (mut connection, _) = listener.accept()?;
        connection.set_nodelay(true)?;
        connection.read_exact(&mut [0])?;
        let body = format!("{:>500}", r#"{"allowed": true}"#);
        let head = format!(
            "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\
             Content-Length: {}\r\nConnection: close\r\n\r\n",
            body.len()
        );
        connection.write_all(head.as_bytes())?;
        for byte in body.bytes() {
            thread::sleep(Duration::from_millis(10));
            connection.write_all(&[byte])?;
        }
        // Closing a socket with unread data would reset the connection.
        io::copy(&mut connection, &mut io::sink())
    });
    format!("http://{address}/v1/checks")
}

#[test]
fn an_attempt_times_out() {
    let site = Site::start(&[
        ("MODERATION_TIMEOUT_MS", "100"),
        ("MODERATION_ATTEMPTS", "2"),
    ]);
    for (reply, about) in [
        (Reply::Hold, "while the vendor doesn't respond"),
        (
            Reply::StallBody,
            "while the vendor sends headers but no body",
        ),
    ] {
        site.vendor.always(reply);
        // On a busy machine, an attempt can time out before it has been sent.
        let mut texts = (1..=10).map(|round| format!("moderation-hang {round}, {about}"));
        let complete = texts.find(|text| {
            site.comment(text, about, 503);
            site.attempts(text).len() >= 2
        });
        let text = complete.unwrap_or(format!("moderation-hang 1, {about}"));
        site.expect_attempts(&text, about, 2);
    }

    let trickling = launch(&site.database, &site.vendor)
        .env("MODERATION_URL", start_trickling_vendor())
        .env("MODERATION_TIMEOUT_MS", "200")
        .env("MODERATION_ATTEMPTS", "1");
    site.service.restart_with(trickling);
    let about = "while the vendor's body trickles in for longer than MODERATION_TIMEOUT_MS";
    site.comment("Nice post", about, 503);
    site.expect_stored("after checks that timed out", &[]);
}

#[test]
fn an_unreachable_vendor_only_affects_new_comments() {
    let closed = Port::reserve();
    let url = format!("http://127.0.0.1:{}/v1/checks", closed.number());
    let site = Site::start(&[("MODERATION_URL", &url)]);
    site.comment("Hi", "while the vendor refuses connections", 503);
    site.expect_stored("while the vendor refuses connections", &[]);
    site.service.get("/health").send().expect_status(200);
}

#[test]
fn consecutive_failed_checks_open_the_breaker() {
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "2"),
        ("BREAKER_THRESHOLD", "3"),
        ("BREAKER_COOLDOWN_MS", "600000"),
    ]);
    let about = "after fewer than BREAKER_THRESHOLD consecutive failed checks";
    for (text, status, attempts) in [
        ("moderation-down 1", 503, 2),
        ("moderation-down 2", 503, 2),
        ("Buy spam", 422, 1),
        ("moderation-down 3", 503, 2),
        ("moderation-down 4", 503, 2),
        ("moderation-down 5", 503, 2),
    ] {
        site.comment(text, about, status);
        site.expect_attempts(text, about, attempts);
    }
    let about = "after BREAKER_THRESHOLD consecutive failed checks";
    site.comment("Nice post", about, 503);
    site.expect_attempts("Nice post", about, 0);
    site.expect_stored("while the breaker is open", &[]);
}

#[test]
fn a_single_probe_reopens_or_closes_the_breaker() {
    let site = Site::start_with_open_breaker();
    let probe = site.hold_probe("First probe");
    site.comment("Me too", "while the probe is in flight", 503);
    site.expect_attempts("Me too", "while the probe is in flight", 0);
    site.finish_probe(probe, Reply::status(503), 503);

    let probe = site.hold_probe("Second probe");
    site.finish_probe(probe, verdict(true), 201);
    site.vendor.always(Reply::status(503));
    site.comment("moderation-down 3", "while the vendor is down again", 503);
    site.vendor.always(verdict(true));
    site.comment(
        "Nice post",
        "after a successful probe and a single failure",
        201,
    );
}

#[test]
fn the_breaker_recovers_from_an_abandoned_probe() {
    let site = Site::start_with_open_breaker();
    let (probe, connection) = site.hold_probe("Probe");
    site.service
        .note("The test closed that comment's connection.");
    site.timeline
        .record(&operation("Probe"), "the client disconnects");
    drop(connection);
    // Some servers cancel the handler of a closed connection, and others let it finish.
    poll(COOLDOWN, || site.attempts("Probe")[0].abandoned);
    site.vendor.release(&probe, verdict(true));
    let start = Instant::now();
    while site.send("Nice post", "after an abandoned probe").status() != 201 {
        if start.elapsed() > PATIENCE {
            site.fail(
                "Probe",
                "after the probe's client disconnected: \
                 expected the breaker to recover, but comments keep failing",
            );
        }
        thread::sleep(COOLDOWN / 4 + start.elapsed() / 2);
    }
}

#[test]
fn waiting_for_the_vendor_holds_no_database_connection() {
    let site = Site::start(&[("DATABASE_POOL_SIZE", "1")]);
    let Site {
        service,
        vendor,
        alice,
        ..
    } = &site;
    let doomed = create_article(service, alice, "Doomed", &[]);
    let slugs = [&site.slug, &site.slug, &doomed];
    vendor.always(Reply::Hold);
    service.note("The test held the vendor's responses to the next three comments.");
    let (responses, meanwhile) = thread::scope(|scope| {
        let post =
            |index: usize| new_comment(service, alice, slugs[index], "moderation-hang").attempt();
        let clients = scope.spawn(move || concurrently(3, post));
        let all_arrived = vendor.wait_for(|calls| (calls.len() >= 3).then_some(()));
        let meanwhile = all_arrived.map(|()| {
            let about = "while three comments are being checked";
            let list = service.get(&format!("/api/articles/{}/comments", site.slug));
            let delete = service.delete(&format!("/api/articles/{doomed}")).by(alice);
            (list.about(about).send(), delete.about(about).send())
        });
        vendor.always(verdict(true));
        vendor
            .calls()
            .iter()
            .for_each(|call| vendor.release(call, verdict(true)));
        (clients.join().expect("a client failed"), meanwhile)
    });
    let Some((list, delete)) = meanwhile else {
        site.fail(
            "moderation-hang",
            "three comments with DATABASE_POOL_SIZE=1: \
             expected their checks to run at the same time",
        );
    };
    list.expect_status(200).expect_json("/comments", json!([]));
    delete.expect_status(204);
    let statuses: Vec<u16> = responses.iter().flatten().map(Response::status).collect();
    if statuses != [201, 201, 404] {
        service.fail(&format!(
            "three allowed comments, the last on an article that was deleted during its check: \
             expected the statuses [201, 201, 404], got {statuses:?}"
        ));
    }
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (database, vendor) = (Database::create(), conduit_system::moderator());
    for (name, value) in [
        ("MODERATION_URL", "127.0.0.1/checks"),
        ("MODERATION_TIMEOUT_MS", "2s"),
        ("MODERATION_ATTEMPTS", "0"),
        ("MODERATION_BACKOFF_MS", "-1"),
        ("BREAKER_THRESHOLD", "0"),
        ("BREAKER_COOLDOWN_MS", "1.5"),
    ] {
        let launch = launch(&database, &vendor).env(name, value);
        launch.expect_config_error(name, &format!("with {name}={value}"));
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithModeration);
}
