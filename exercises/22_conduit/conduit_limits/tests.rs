use std::io::{Read, Write};
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Launch, Request, Response, Service, Value, concurrently, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, current_user, login,
    new_article, register, registration, user_fields, user_update, with,
};

/// A window that doesn't end during a test, however slow the machine is.
const HOUR: u64 = 3600;

fn start(limit: usize, window_seconds: u64) -> (Service, User) {
    let service = Launch::new()
        .env("LOGIN_LIMIT", limit.to_string())
        .env("LOGIN_WINDOW_SECONDS", window_seconds.to_string())
        .start();
    let alice = register(&service, "alice");
    (service, alice)
}

fn guess<'a>(service: &'a Service, email: &str) -> Request<'a> {
    login(service, email, "wrong guess")
}

fn log_in<'a>(service: &'a Service, user: &User) -> Request<'a> {
    login(service, &user.email, &user.password)
}

/// Fails to log in `count` times, all of which must be within the limit.
#[track_caller]
fn fail_logins(service: &Service, email: &str, count: usize) {
    for _ in 0..count {
        guess(service, email)
            .about("with a wrong password, within the limit")
            .send()
            .expect_error(401, "credentials");
    }
}

/// Checks for a 429, and returns its `Retry-After`.
#[track_caller]
fn expect_blocked(response: &Response) -> u64 {
    response.expect_error(429, "credentials");
    match response.header("Retry-After").map(str::parse) {
        Some(Ok(seconds)) => seconds,
        _ => response.fail("expected a Retry-After header with a whole number of seconds"),
    }
}

/// Checks `Retry-After` for a window that began after `start`.
#[track_caller]
fn expect_time_left(response: &Response, window_seconds: u64, start: Instant) {
    let least = window_seconds.saturating_sub(start.elapsed().as_secs());
    let is_right = (least..=window_seconds).contains(&expect_blocked(response));
    response.expect(
        is_right,
        "expected Retry-After to be the seconds left in the window, rounded up",
    );
}

/// Returns `value` as JSON, padded with spaces to exactly `bytes` bytes.
fn padded(value: Value, bytes: usize) -> String {
    let text = value.to_string();
    let padding = " ".repeat(bytes - text.len());
    text + &padding
}

#[test]
fn invalid_limits_are_configuration_errors() {
    for name in ["LOGIN_LIMIT", "LOGIN_WINDOW_SECONDS", "MAX_BODY_BYTES"] {
        for value in ["0", "-1", "many"] {
            Launch::new()
                .env(name, value)
                .expect_config_error(name, &format!("with {name}={value}"));
        }
    }
}

#[test]
fn user_fields_have_maximum_lengths() {
    let service = Service::start();
    let password = |length: usize| "é".repeat(length);
    let email = |length: usize| "é".repeat(length - 12) + "@example.com";
    let alice = register(&service, "alice");
    for (name, too_long) in [("password", password(129)), ("email", email(255))] {
        let about = format!("with one character too many in {name}");
        let fields = with(user_fields("bob"), name, too_long.as_str());
        registration(&service, fields)
            .about(&about)
            .send()
            .expect_error(422, name);
        user_update(&service, &alice, json!({name: too_long}))
            .about(&about)
            .send()
            .expect_error(422, name);
    }
    let about = "with the longest allowed password and email, in two-byte characters";
    let fields = json!({"username": "bob", "email": email(254), "password": password(128)});
    registration(&service, fields)
        .about(about)
        .send()
        .expect_status(201);
    let fields = json!({"email": email(254).replace(".com", ".org"), "password": password(128)});
    user_update(&service, &alice, fields)
        .about(about)
        .send()
        .expect_status(200);
}

#[test]
fn article_fields_have_maximum_lengths() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &[]);
    let edit = |fields| {
        service
            .put(&format!("/api/articles/{slug}"))
            .by(&alice)
            .json(json!({"article": fields}))
    };
    let tags = |count: usize, length: usize| -> Value {
        (0..count)
            .map(|number| format!("{number:é<length$}"))
            .collect()
    };
    for (name, value, about) in [
        (
            "title",
            json!("a".repeat(201)),
            "with a title of 201 characters",
        ),
        ("tagList", tags(11, 2), "with 11 tags"),
        (
            "tagList",
            json!(["a", "b".repeat(41), "c"]),
            "with a tag of 41 characters",
        ),
    ] {
        let fields = with(article_fields("Hello", &[]), name, value.clone());
        new_article(&service, &alice, fields)
            .about(about)
            .send()
            .expect_error(422, name);
        edit(json!({name: value}))
            .about(about)
            .send()
            .expect_error(422, name);
    }
    let about = "with the longest allowed title and tags, in multibyte characters";
    let fields = with(
        article_fields(&"🦀".repeat(200), &[]),
        "tagList",
        tags(10, 40),
    );
    for (request, status) in [
        (new_article(&service, &alice, fields.clone()), 201),
        (edit(fields), 200),
    ] {
        let response = request.about(about).send().expect_status(status);
        let is_whole = response.string("/article/title").chars().count() == 200
            && response.array("/article/tagList").len() == 10;
        response.expect(is_whole, "expected the whole title and all ten tags");
    }
}

#[test]
fn a_body_over_the_limit_is_413_on_every_endpoint() {
    let service = Launch::new().env("MAX_BODY_BYTES", "300").start();
    let alice = register(&service, "alice");
    let article = format!(
        "/api/articles/{}",
        create_article(&service, &alice, "Hello", &[])
    );
    let credentials = json!({"email": alice.email, "password": alice.password});
    for (request, body, status) in [
        (
            service.post("/api/users"),
            json!({"user": user_fields("bob")}),
            201,
        ),
        (
            service.post("/api/users/login"),
            json!({"user": credentials}),
            200,
        ),
        (
            service.put("/api/user").by(&alice),
            json!({"user": {"bio": "日本語"}}),
            200,
        ),
        (
            service.post("/api/articles").by(&alice),
            json!({"article": article_fields("Other", &[])}),
            201,
        ),
        (
            service.put(&article).by(&alice),
            json!({"article": {"body": "New"}}),
            200,
        ),
        (
            service.post(&format!("{article}/comments")).by(&alice),
            json!({"comment": {"body": "Hi"}}),
            201,
        ),
    ] {
        let send = |bytes| {
            let request = request
                .clone()
                .body("application/json", padded(body.clone(), bytes));
            request
                .about(&format!("with a body of {bytes} bytes"))
                .send()
        };
        send(301).expect_error(413, "body");
        send(300).expect_status(status);
    }
}

#[test]
fn the_default_limit_is_checked_before_the_body_arrives() {
    // A service without any limit fails here at once, instead of waiting for a body below.
    let small = Launch::new().env("MAX_BODY_BYTES", "1").start();
    registration(&small, user_fields("alice"))
        .about("with MAX_BODY_BYTES=1")
        .send()
        .expect_error(413, "body");
    drop(small);

    let service = Launch::new().env_remove("MAX_BODY_BYTES").start();
    for length in ["1048577", "2000000", "4294967297"] {
        let request = service
            .post("/api/users")
            .body("application/json", "")
            .header("Content-Length", length);
        request
            .about(&format!(
                "with Content-Length {length}, before the body is sent"
            ))
            .send()
            .expect_error(413, "body");
    }
    let fill = |username, bytes| {
        let body = padded(json!({"user": user_fields(username)}), bytes);
        let request = service.post("/api/users").body("application/json", body);
        request
            .about(&format!("with a body of {bytes} bytes, which is the limit"))
            .send()
            .expect_status(201);
    };
    fill("alice", 1_048_576);
    // A higher limit has to replace any limit that the framework has of its own.
    service.restart_with(Launch::new().env("MAX_BODY_BYTES", "2200000"));
    fill("bob", 2_200_000);
}

#[test]
fn a_chunked_body_cannot_get_around_the_limit() {
    let service = Launch::new().env("MAX_BODY_BYTES", "300").start();
    let body = " ".repeat(300) + &json!({"user": user_fields("alice")}).to_string();
    let mut request = "POST /api/users HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
        Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
        .to_string();
    for chunk in [&body[..150], &body[150..300], &body[300..], ""] {
        request += &format!("{:x}\r\n{chunk}\r\n", chunk.len());
    }
    service.note("The test sent a registration for alice of over 300 bytes, in three chunks.");
    let mut connection = service
        .connect()
        .expect("the service should accept a connection");
    // A server without support for chunks may respond with any error, or close the connection.
    connection.write_all(request.as_bytes()).ok();
    connection.read_exact(&mut [0]).ok();
    drop(connection);
    let response = registration(&service, user_fields("alice"))
        .about("after the same user was sent in an oversized chunked body")
        .send();
    response
        .expect(
            response.status() != 409,
            "expected 201, but the chunked request had been accepted",
        )
        .expect_status(201);
}

#[test]
fn too_many_failed_logins_block_only_that_address() {
    let (service, alice) = start(2, HOUR);
    let bob = register(&service, "bob");
    for _ in 0..3 {
        login(&service, &alice.email, "")
            .about("with a blank password")
            .send()
            .expect_error(422, "password");
    }
    let start = Instant::now();
    fail_logins(&service, &alice.email, 1);
    fail_logins(&service, &bob.email, 1);
    fail_logins(&service, "ALICE@Example.com", 1);
    expect_time_left(
        &log_in(&service, &alice)
            .about("with the right password, over the limit")
            .send(),
        HOUR,
        start,
    );
    log_in(&service, &bob)
        .about("as another user")
        .send()
        .expect_status(200);
    expect_blocked(
        &guess(&service, "Alice@example.COM")
            .about("with a wrong password, over the limit")
            .send(),
    );
    current_user(&service, &alice)
        .about("while logins are blocked")
        .send()
        .expect_status(200);

    fail_logins(&service, "nobody@example.com", 2);
    expect_blocked(
        &guess(&service, "nobody@example.com")
            .about("with an unknown address, over the limit")
            .send(),
    );
}

#[test]
fn the_default_is_five_failures_per_minute() {
    let service = Launch::new()
        .env_remove("LOGIN_LIMIT")
        .env_remove("LOGIN_WINDOW_SECONDS")
        .start();
    let alice = register(&service, "alice");
    let start = Instant::now();
    fail_logins(&service, &alice.email, 5);
    expect_time_left(
        &log_in(&service, &alice).about("after five failures").send(),
        60,
        start,
    );
}

#[test]
fn a_successful_login_clears_the_count() {
    let (service, alice) = start(3, HOUR);
    for failures in [2, 0, 0, 0, 2] {
        fail_logins(&service, &alice.email, failures);
        let request = login(&service, "Alice@example.com", &alice.password);
        request
            .about("with the right password, within the limit")
            .send()
            .expect_status(200);
    }
    fail_logins(&service, &alice.email, 3);
    expect_blocked(
        &log_in(&service, &alice)
            .about("with the right password, over the limit")
            .send(),
    );
}

#[test]
fn concurrent_guesses_cannot_exceed_the_limit() {
    let (service, _) = start(2, HOUR);
    for round in 0..5 {
        let user = register(&service, &format!("user{round}"));
        service.note("The test sent the next 8 requests at the same moment.");
        let responses = concurrently(8, |_| {
            guess(&service, &user.email)
                .about("from several clients")
                .send()
        });
        let (checked, blocked): (Vec<_>, Vec<_>) = responses
            .iter()
            .partition(|response| response.status() == 401);
        for response in blocked {
            expect_blocked(response);
        }
        if checked.len() != 2 {
            service
                .fail("expected exactly 2 of 8 concurrent guesses to get 401 with LOGIN_LIMIT=2");
        }
    }
}

#[test]
fn the_window_starts_at_the_first_failure() {
    let (service, alice) = start(2, HOUR);
    let start = Instant::now();
    fail_logins(&service, &alice.email, 1);
    service.note("Wait for a second.");
    thread::sleep(Duration::from_millis(1020));
    fail_logins(&service, &alice.email, 1);
    let response = log_in(&service, &alice)
        .about("a second after the first failure")
        .send();
    expect_time_left(&response, HOUR, start);
    response.expect(
        expect_blocked(&response) < HOUR,
        "expected Retry-After to count down from the first failure, not from the latest one",
    );
}

#[test]
fn a_new_window_can_start_when_the_old_one_ends() {
    let second = Duration::from_secs(1);
    let (service, alice) = start(1, 1);
    let earliest_start = Instant::now();
    fail_logins(&service, &alice.email, 1);
    let latest_start = Instant::now();
    service.note("The test then kept guessing until the window had ended.");
    // Each check allows for any delay between the test and the service.
    let next_start = loop {
        let sent = Instant::now();
        let response = guess(&service, &alice.email)
            .about("with a window of 1 s")
            .send();
        if response.status() == 401 {
            response.expect(
                earliest_start.elapsed() > second * 9 / 10,
                "expected 429 until the window ends",
            );
            break sent;
        }
        response
            .expect(
                expect_blocked(&response) <= 1,
                "expected Retry-After to be 1",
            )
            .expect(
                sent - latest_start < second * 3 / 2,
                "expected 401, because the window has ended",
            );
        thread::sleep(second / 10);
    };
    let response = log_in(&service, &alice)
        .about("after a failure in a new window")
        .send();
    if next_start.elapsed() < second * 9 / 10 {
        expect_blocked(&response);
    }
}
