use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    Authenticate, EnvDefault, ExpectError, User, article_fields, create_article, current_user,
    email_of, login, new_article, register, registration, unique_user, user_fields, user_update,
    with,
};
use http_tests::{Launch, Request, Response, Service, Value, json};

/// A window that doesn't end during a test, however slow the machine is.
const HOUR: u64 = 3600;

fn start(limit: usize, window_seconds: u64) -> (Service, User) {
    let service = Launch::new()
        .env("LOGIN_LIMIT", limit.to_string())
        .env("LOGIN_WINDOW_SECONDS", window_seconds.to_string())
        .shared();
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

/// Sets a JSON body that is sent in chunks of up to 150 bytes.
fn chunked<'a>(request: Request<'a>, body: &str) -> Request<'a> {
    let chunks = body.as_bytes().chunks(150).chain([&[][..]]);
    let encode =
        |chunk: &[u8]| [format!("{:x}\r\n", chunk.len()).as_bytes(), chunk, b"\r\n"].concat();
    request.header("Transfer-Encoding", "chunked").body(
        "application/json",
        chunks.flat_map(encode).collect::<Vec<_>>(),
    )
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
    Launch::new()
        .env("LOGIN_WINDOW_SECONDS", "1.5")
        .expect_config_error("LOGIN_WINDOW_SECONDS", "with LOGIN_WINDOW_SECONDS=1.5");
}

#[test]
fn user_fields_have_maximum_lengths() {
    let service = Service::shared();
    let password = |length: usize| "é".repeat(length);
    let email = |length: usize| "é".repeat(length - 12) + "@example.com";
    let alice = register(&service, "alice");
    for (name, too_long) in [("password", password(129)), ("email", email(255))] {
        let about = format!("with one character too many in {name}");
        let fields = with(unique_user(&service, "bob"), name, too_long.as_str());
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
    let fields =
        json!({"username": service.unique("bob"), "email": email(254), "password": password(128)});
    registration(&service, fields)
        .about(about)
        .send()
        .expect_status(201);
    let fields = json!({"email": email(254).replace(".com", ".org"), "password": password(128)});
    user_update(&service, &alice, fields)
        .about(about)
        .send()
        .expect_status(200);
    login(&service, &email(254), &password(128))
        .about(about)
        .send()
        .expect_status(200);
    let fields = json!({"username": "", "email": email(255), "password": "x".repeat(128) + " "});
    registration(&service, fields)
        .about("with a blank username and two fields that are too long")
        .send()
        .expect_errors(422, &["username", "email", "password"]);
}

#[test]
fn article_fields_have_maximum_lengths() {
    let service = Service::shared();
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
            "title",
            json!("a".repeat(200) + " "),
            "with a title of 200 letters and a space",
        ),
        (
            "tagList",
            json!(["a".repeat(40) + " "]),
            "with a tag of 40 letters and a space",
        ),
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

/// Gives `expect_rejected` a body that is one byte too large for each endpoint, and then checks
/// that the endpoint accepts a body at the limit.
fn check_every_endpoint(expect_rejected: impl Fn(Request<'_>, String)) {
    let service = Launch::new().env("MAX_BODY_BYTES", "300").shared();
    let alice = register(&service, "alice");
    let article = format!(
        "/api/articles/{}",
        create_article(&service, &alice, "Hello", &[])
    );
    let credentials = json!({"email": alice.email, "password": alice.password});
    for (request, body, status) in [
        (
            service.post("/api/users"),
            json!({"user": unique_user(&service, "bob")}),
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
        expect_rejected(request.clone(), padded(body.clone(), 301));
        request
            .body("application/json", padded(body, 300))
            .about("with a body of 300 bytes")
            .send()
            .expect_status(status);
    }
}

#[test]
fn a_body_over_the_limit_is_413_on_every_endpoint() {
    check_every_endpoint(|request, body| {
        request
            .body("application/json", body)
            .about("with a body of 301 bytes")
            .send()
            .expect_error(413, "body");
    });
}

#[test]
fn a_chunked_body_over_the_limit_is_rejected_on_every_endpoint() {
    check_every_endpoint(|request, body| {
        // Cutting this body off at the limit would leave valid JSON.
        let request = chunked(request, &body).about("with a chunked body of 301 bytes");
        if let Some(response) = request.try_send() {
            response.expect(response.status() >= 400, "expected an error status");
        }
    });
}

#[test]
fn the_default_limit_is_checked_before_the_body_arrives() {
    let service = Launch::new()
        .env_default("MAX_BODY_BYTES", "1048576")
        .shared();
    // A service without any limit fails here at once, instead of waiting for a body below.
    let small = Launch::new().env("MAX_BODY_BYTES", "1").start();
    registration(&small, user_fields("alice"))
        .about("with MAX_BODY_BYTES=1")
        .send()
        .expect_error(413, "body");
    drop(small);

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
    let fill = |service: &Service, bytes| {
        let body = padded(json!({"user": unique_user(service, "alice")}), bytes);
        let request = service.post("/api/users").body("application/json", body);
        request
            .about(&format!("with a body of {bytes} bytes, which is the limit"))
            .send()
            .expect_status(201);
    };
    fill(&service, 1_048_576);
    // A higher limit has to replace any limit that the framework has of its own.
    let large = Launch::new().env("MAX_BODY_BYTES", "2200000").start();
    fill(&large, 2_200_000);
}

#[test]
fn a_chunked_body_cannot_get_around_the_limit() {
    let service = Launch::new().env("MAX_BODY_BYTES", "300").shared();
    let body = " ".repeat(300) + &json!({"user": unique_user(&service, "alice")}).to_string();
    // A server without support for chunks may respond with any error, or close the connection.
    let send = |body: &str, about| {
        chunked(service.post("/api/users"), body)
            .about(about)
            .try_send()
    };
    let small = send(
        &padded(json!({"user": unique_user(&service, "bob")}), 300),
        "with a chunked body of 300 bytes",
    );
    let large = send(&body, "with a chunked body of over 300 bytes");
    if let (Some(small), Some(large)) = (small, large)
        && small.status() == 201
    {
        large.expect_error(413, "body");
    }
    let response = registration(&service, unique_user(&service, "alice"))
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
fn failed_logins_are_counted_per_address() {
    let (service, alice) = start(2, HOUR);
    let unknown = email_of(&service.unique("nobody"));
    login(&service, &alice.email, "")
        .about("with a blank password")
        .send()
        .expect_error(422, "password");
    fail_logins(&service, &alice.email, 1);
    fail_logins(&service, &alice.email.to_uppercase(), 1);
    fail_logins(&service, &unknown, 2);

    for email in [&alice.email, &unknown] {
        guess(&service, email)
            .about("with a wrong password, over the limit")
            .send()
            .expect_error(429, "credentials");
    }

    log_in(&service, &alice)
        .about("with the right password, over the limit")
        .send()
        .expect_error(429, "credentials");
}

#[test]
fn failures_before_a_successful_login_do_not_count() {
    let (service, alice) = start(2, HOUR);
    fail_logins(&service, &alice.email, 1);
    log_in(&service, &alice)
        .about("with the right password, within the limit")
        .send()
        .expect_status(200);

    fail_logins(&service, &alice.email, 2);
    log_in(&service, &alice)
        .about("with the right password, over the limit")
        .send()
        .expect_error(429, "credentials");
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
    fail_logins(&service, &alice.email.to_uppercase(), 1);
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
        &guess(&service, &alice.email.replace(".com", ".COM"))
            .about("with a wrong password, over the limit")
            .send(),
    );
    current_user(&service, &alice)
        .about("while logins are blocked")
        .send()
        .expect_status(200);

    fail_logins(&service, &email_of(&service.unique("nobody")), 2);
    expect_blocked(
        &guess(&service, &email_of(&service.unique("nobody")))
            .about("with an unknown address, over the limit")
            .send(),
    );
}

#[test]
fn nothing_else_clears_the_count() {
    let (service, alice) = start(2, HOUR);
    login(&service, &alice.email, "short")
        .about("with a short password")
        .send()
        .expect_error(401, "credentials");
    login(&service, &alice.email, "")
        .about("with a blank password")
        .send()
        .expect_error(422, "password");
    registration(&service, user_fields(&alice.username))
        .about("for the second time")
        .send()
        .expect_status(409);
    user_update(&service, &alice, json!({"bio": "Hello"}))
        .send()
        .expect_status(200);
    fail_logins(&service, &alice.email, 1);
    expect_blocked(
        &log_in(&service, &alice)
            .about("after two failures with other requests in between")
            .send(),
    );
    for number in 0..130 {
        fail_logins(
            &service,
            &email_of(&service.unique(&format!("other{number}"))),
            1,
        );
    }
    let request = log_in(&service, &alice).header("X-Forwarded-For", "192.0.2.1");
    expect_blocked(
        &request
            .about("from another client, after failures for many other addresses")
            .send(),
    );
}

#[test]
fn the_default_is_five_failures_per_minute() {
    let service = Launch::new()
        .env_default("LOGIN_LIMIT", "5")
        .env_default("LOGIN_WINDOW_SECONDS", "60")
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
    let (service, _) = start(3, HOUR);
    let alice = register(&service, "Alice.B");
    for failures in [2, 0, 0, 0, 2] {
        fail_logins(&service, &alice.email, failures);
        let request = login(&service, &alice.email.to_uppercase(), &alice.password);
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

/// Sends wrong passwords at the same moment to a service with `LOGIN_LIMIT=2`.
#[track_caller]
fn expect_two_guesses_checked(service: &Service, email: &str, clients: usize) {
    let responses = Request::send_together(vec![
        guess(service, email).about("from several clients");
        clients
    ]);
    let (checked, blocked): (Vec<_>, Vec<_>) = responses
        .iter()
        .partition(|response| response.status() == 401);
    for response in blocked {
        expect_blocked(response);
    }
    if checked.len() != 2 {
        service.fail("expected exactly 2 of the concurrent guesses to get 401 with LOGIN_LIMIT=2");
    }
}

#[test]
fn concurrent_guesses_cannot_exceed_the_limit() {
    let (service, _) = start(2, HOUR);
    // With production parameters, all guesses arrive before the first one has been checked.
    let slow = Launch::new()
        .env("LOGIN_LIMIT", "2")
        .env("LOGIN_WINDOW_SECONDS", HOUR.to_string())
        .env_default("PASSWORD_HASHING", "production")
        .start();
    expect_two_guesses_checked(&slow, &register(&slow, "alice").email, 4);
    drop(slow);

    for round in 0..5 {
        service.checkpoint();
        let user = register(&service, &format!("user{round}"));
        expect_two_guesses_checked(&service, &user.email, 8);
        expect_two_guesses_checked(&service, &format!("not-{}", user.email), 8);
    }
}

#[test]
fn the_window_starts_at_the_first_failure() {
    let (service, alice) = start(2, HOUR);
    let bob = register(&service, "bob");
    fail_logins(&service, &bob.email, 1);
    log_in(&service, &bob).send().expect_status(200);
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

    let start = Instant::now();
    fail_logins(&service, &bob.email, 2);
    let request =
        log_in(&service, &bob).about("in a window that began a second after a successful login");
    expect_time_left(&request.send(), HOUR, start);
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

#[test]
fn the_end_of_a_window_clears_its_whole_count_and_no_other() {
    let (service, alice) = start(2, 1);
    let bob = register(&service, "bob");
    fail_logins(&service, &alice.email, 2);
    fail_logins(&service, &bob.email, 1);
    let started = Instant::now();
    service.note("For the next 1.5 s, the test blocked another address every 0.1 s.");
    // Removing expired windows must leave the others alone, whenever it happens.
    let mut previous: Option<(String, Instant)> = None;
    for number in (0..).take_while(|_| started.elapsed() < Duration::from_millis(1500)) {
        let (email, earliest_start) = (format!("{number}-{}", bob.email), Instant::now());
        fail_logins(&service, &email, 2);
        if let Some((email, earliest_start)) = previous.replace((email, earliest_start)) {
            let response = guess(&service, &email)
                .about("within its window, after another address has failed")
                .send();
            if earliest_start.elapsed() < Duration::from_millis(900) {
                expect_blocked(&response);
            }
        }
        thread::sleep(Duration::from_millis(100));
    }
    for user in [&alice, &bob] {
        fail_logins(&service, &user.email, 1);
        log_in(&service, user)
            .about("after one failure in a new window")
            .send()
            .expect_status(200);
    }
}
