use std::collections::HashSet;
use std::io::{Read, Write};
use std::sync::mpsc;
use std::time::Instant;

use conduit_api::{
    Authenticate, current_user, login, register, registration, unique_user, user_fields,
    user_update, with,
};
use http_tests::{Launch, Response, Service, Value, concurrently, json};

const FIELDS: [&str; 5] = ["request_id", "method", "path", "status", "duration_ms"];

/// Returns every value of the field `name`, at the top level or in a nested object.
fn values<'a>(json: &'a Value, name: &str) -> Vec<&'a Value> {
    let Some(object) = json.as_object() else {
        return Vec::new();
    };
    let nested = object.values().flat_map(|value| values(value, name));
    object.get(name).into_iter().chain(nested).collect()
}

/// Parses `line` if it's JSON with this `request_id`.
fn entry(line: &str, id: &str) -> Option<Value> {
    let json = serde_json::from_str(line).ok()?;
    values(&json, "request_id")
        .contains(&&json!(id))
        .then_some(json)
}

fn missing_field(entry: &Value) -> Option<&'static str> {
    FIELDS
        .into_iter()
        .find(|name| values(entry, name).is_empty())
}

/// Parses `line` if it's the request line for this ID.
fn request_line(line: &str, id: &str) -> Option<Value> {
    entry(line, id).filter(|entry| missing_field(entry).is_none())
}

#[track_caller]
fn request_id(response: &Response) -> &str {
    match response.header("X-Request-Id") {
        Some(id) if !id.is_empty() => id,
        _ => response.fail("expected an X-Request-Id header, but there is none"),
    }
}

/// Waits for the response's request line, and returns it.
#[track_caller]
fn wait_for_line(service: &Service, response: &Response) -> Value {
    let id = request_id(response);
    if let Some(line) = service.wait_for_log(|line| request_line(line, id).is_some()) {
        return serde_json::from_str(&line).unwrap();
    }
    let logs = service.logs();
    let partial = logs.iter().rev().find_map(|line| entry(line, id));
    if let Some(name) = partial.as_ref().and_then(missing_field) {
        response.fail(&format!(
            "expected the request line to have the field {name}"
        ));
    }
    if logs.iter().any(|line| line.contains(id)) {
        response.fail(
            "the response's ID is in the log, but not as the request_id of a valid line of JSON",
        );
    }
    response.fail("expected a log line with the response's X-Request-Id, but there is none")
}

/// Checks the response's request line. `paths` are the acceptable spellings of the path.
#[track_caller]
fn expect_logged(service: &Service, response: &Response, method: &str, paths: &[&str]) {
    let line = wait_for_line(service, response);
    let paths = paths.iter().map(|path| json!(path)).collect();
    let fields = [
        ("method", vec![json!(method)]),
        ("path", paths),
        ("status", vec![json!(response.status())]),
    ];
    for (name, expected) in fields {
        let actual = values(&line, name);
        if !actual.iter().any(|value| expected.contains(value)) {
            response.fail(&format!(
                "expected the logged {name} to be {}, got {}",
                expected[0], actual[0]
            ));
        }
    }
}

/// Returns the log once the lines of all earlier requests have had time to arrive.
#[track_caller]
fn settled_logs(service: &Service) -> Vec<String> {
    wait_for_line(service, &service.get("/health").send());
    service.logs()
}

/// Sends requests with various outcomes, and returns each response with its method and path.
#[track_caller]
fn mixed_requests(service: &Service) -> Vec<(Response, &'static str, &'static str)> {
    let ada = || Some(json!({"user": unique_user(service, "ada")}));
    let mut responses = Vec::new();
    for (method, path, body, status) in [
        ("GET", "/health", None, 200),
        ("POST", "/api/users", ada(), 201),
        ("POST", "/api/users", ada(), 409),
        ("POST", "/api/users/login", Some(json!([])), 422),
        ("PUT", "/api/user", None, 401),
        ("GET", "/nowhere", None, 404),
        ("DELETE", "/no/such/path", None, 404),
    ] {
        let about = if status == 409 {
            "for the second time"
        } else {
            ""
        };
        let mut request = service.request(method, path).about(about);
        if let Some(body) = body {
            request = request.json(body);
        }
        responses.push((request.send().expect_status(status), method, path));
    }
    // A framework may respond to these by itself, with any status.
    for (method, path) in [("DELETE", "/health"), ("PATCH", "/api/user")] {
        responses.push((service.request(method, path).send(), method, path));
    }
    responses
}

#[track_caller]
fn expect_not_logged(service: &Service, secrets: &[(&str, &str)]) {
    let logs = settled_logs(service);
    for (secret, what) in secrets {
        if let Some(line) = logs.iter().find(|line| line.contains(secret)) {
            let start: String = line.chars().take(300).collect();
            print!("{}", http_tests::section("Logged:", &[start]));
            service.fail(&format!("the log contains {what}"));
        }
    }
}

#[test]
fn every_response_has_a_request_id() {
    let service = Service::shared();
    for (response, ..) in mixed_requests(&service) {
        request_id(&response);
    }
}

#[test]
fn request_ids_are_unique_even_across_restarts() {
    let service = Service::start();
    let mut seen = HashSet::new();
    for about in ["several times in a row", "after a restart"] {
        if !seen.is_empty() {
            service.restart();
        }
        for _ in 0..10 {
            let response = service.get("/health").about(about).send();
            let is_new = seen.insert(request_id(&response).to_string());
            response.expect(is_new, "expected a new X-Request-Id, got an earlier one");
        }
    }
}

#[test]
fn requests_on_one_connection_get_different_ids() {
    let service = Service::shared();
    service.note("Send two requests on one connection: `curl -i 127.0.0.1:8080/health 127.0.0.1:8080/health`.");
    let mut connection = service.connect().expect("the service refused a connection");
    let request = "GET /health HTTP/1.1\r\nHost: localhost\r\n";
    // The service may close the connection after its first response.
    let mut responses = String::new();
    write!(connection, "{request}\r\n")
        .and_then(|()| connection.peek(&mut [0]))
        .and_then(|_| write!(connection, "{request}Connection: close\r\n\r\n"))
        .and_then(|()| connection.read_to_string(&mut responses))
        .ok();
    let ids: Vec<_> = responses
        .split("HTTP/1.1 200")
        .filter_map(|response| {
            response
                .lines()
                .find(|line| line.to_lowercase().starts_with("x-request-id:"))
        })
        .collect();
    if matches!(ids[..], [first, second] if first == second) {
        service.fail("two requests on one connection got the same X-Request-Id");
    }
}

#[test]
fn every_request_is_logged_with_its_method_path_and_status() {
    let service = Service::shared();
    for (response, method, path) in mixed_requests(&service) {
        expect_logged(&service, &response, method, &[path]);
    }
}

#[test]
fn a_request_has_exactly_one_request_line() {
    let service = Service::shared();
    let responses = mixed_requests(&service);
    for (response, ..) in &responses {
        wait_for_line(&service, response);
    }
    let logs = settled_logs(&service);
    for (response, ..) in &responses {
        let id = request_id(response);
        let count = logs
            .iter()
            .filter_map(|line| request_line(line, id))
            .count();
        response.expect(count == 1, &format!("expected 1 request line, got {count}"));
    }
}

#[test]
fn the_logged_path_has_no_query_string() {
    let service = Service::shared();
    for path in ["/api/user?from=menu", "/api/user?next=/a?b"] {
        let response = service.get(path).send().expect_status(401);
        expect_logged(&service, &response, "GET", &["/api/user"]);
    }
}

#[test]
fn the_duration_is_a_number_of_milliseconds() {
    let service = Service::shared();
    for request in [
        registration(&service, unique_user(&service, "ada")),
        service.get("/nowhere"),
    ] {
        let start = Instant::now();
        let response = request.send();
        let line = wait_for_line(&service, &response);
        // Allow for rounding and for a coarse clock.
        let limit = start.elapsed().as_secs_f64() * 1000.0 + 10.0;
        let Some(duration) = values(&line, "duration_ms")
            .into_iter()
            .find_map(Value::as_f64)
        else {
            response.fail("expected the logged duration_ms to be a number");
        };
        response
            .expect(duration >= 0.0, "the logged duration_ms is negative")
            .expect(
                duration <= limit,
                "the logged duration_ms is longer than the request took",
            );
        // No registration takes less than three microseconds, but 0 may be the result of rounding.
        let is_too_small = response.status() == 201 && duration > 0.0 && duration < 0.003;
        response.expect(
            !is_too_small,
            "the logged duration_ms looks like a number of seconds",
        );
    }
}

#[test]
fn passwords_are_never_logged() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    login(&service, &ada.email, &ada.password)
        .send()
        .expect_status(200);
    login(&service, &ada.email, "mistyped-secret")
        .send()
        .expect_status(401);
    user_update(&service, &ada, json!({"password": "changed-secret"}))
        .send()
        .expect_status(200);
    let invalid = with(
        with(unique_user(&service, "bob"), "email", ""),
        "password",
        "rejected-secret",
    );
    registration(&service, invalid).send().expect_status(422);
    let truncated = r#"{"user":{"password":"truncated-secret","#;
    service
        .post("/api/users")
        .body("application/json", truncated)
        .send()
        .expect_status(422);
    let taken = with(user_fields(&ada.username), "password", "conflicting-secret");
    registration(&service, taken).send().expect_status(409);
    user_update(&service, &ada, json!({"password": "hunter2"}))
        .send()
        .expect_status(422);
    login(&service, "nobody@example.com", "misdirected-secret")
        .send()
        .expect_status(401);
    let unwrapped = json!({"password": "unwrapped-secret"});
    for (path, status) in [("/api/users/login", 422), ("/api/login", 404)] {
        service
            .post(path)
            .json(unwrapped.clone())
            .send()
            .expect_status(status);
    }
    expect_not_logged(
        &service,
        &[
            (&ada.password, "a user's password"),
            ("mistyped-secret", "the password of a failed login"),
            ("changed-secret", "the new password from an update"),
            ("rejected-secret", "the password of a rejected registration"),
            ("truncated-secret", "a password from a malformed body"),
            (
                "conflicting-secret",
                "the password of a conflicting registration",
            ),
            ("hunter2", "a password that was too short"),
            (
                "misdirected-secret",
                "the password of a login with an unknown email",
            ),
            (
                "unwrapped-secret",
                "a password from outside of a user object",
            ),
        ],
    );
}

#[test]
fn tokens_and_the_secret_are_never_logged() {
    let service = Service::start();
    let ada = register(&service, "ada");
    current_user(&service, &ada).send().expect_status(200);
    service
        .get("/api/user")
        .token("not-a-valid-token")
        .send()
        .expect_status(401);
    service
        .get("/api/user")
        .header("Authorization", "Bearer token-with-another-scheme")
        .send()
        .expect_status(401);
    let issued = login(&service, &ada.email, &ada.password)
        .send()
        .expect_status(200)
        .capture("/user/token", "TOKEN");
    service.get("/nowhere").by(&ada).send().expect_status(404);
    for (name, value) in [
        ("Authorization", ada.token.clone()),
        ("authorization", format!("Token {}xxxx", ada.token)),
    ] {
        service
            .get("/api/user")
            .header(name, &value)
            .send()
            .expect_status(401);
    }
    let secret = std::env::var("TOKEN_SECRET").expect("backlings sets TOKEN_SECRET");
    expect_not_logged(
        &service,
        &[
            (&ada.token, "a user's token"),
            (&issued, "the token from a login"),
            ("not-a-valid-token", "a rejected token"),
            (
                "token-with-another-scheme",
                "a token from a malformed Authorization header",
            ),
            (&secret, "TOKEN_SECRET"),
        ],
    );
}

#[test]
fn a_rejected_secret_is_not_printed() {
    let (name, secret) = ("TOKEN_SECRET", "too-short-secret");
    let (sender, lines) = mpsc::channel();
    Launch::new()
        .env(name, secret)
        .on_log(move |line| sender.send(line.to_string()).unwrap_or_default())
        .expect_config_error(name, "with a short TOKEN_SECRET");
    assert!(
        !lines.try_iter().any(|line| line.contains(secret)),
        "starting with {name}={secret}: the error message contains the secret"
    );
}

#[test]
fn secrets_in_the_query_string_are_never_logged() {
    let service = Service::shared();
    for path in ["/api/user", "/health", "/nowhere"] {
        for query in [
            "token=query-token&password=query-secret",
            "jwt=query-token&pw=query-secret",
        ] {
            for method in ["GET", "PATCH"] {
                wait_for_line(
                    &service,
                    &service.request(method, &format!("{path}?{query}")).send(),
                );
            }
        }
    }
    expect_not_logged(
        &service,
        &[
            ("query-token", "a token from a query string"),
            ("query-secret", "a password from a query string"),
        ],
    );
}

#[test]
fn a_path_cannot_break_the_line() {
    let service = Service::shared();
    for paths in [
        ["/a%0Ab", "/a\nb"],
        ["/a%22b%5C", "/a\"b\\"],
        [
            r#"/a","status":200,"b":""#,
            "/a%22,%22status%22:200,%22b%22:%22",
        ],
        [r"/a\x", "/a%5Cx"],
        ["/a%0D%09%1Bb", "/a\r\t\u{1b}b"],
        ["/caf%C3%A9%F0%9F%A6%80", "/café🦀"],
        ["/a%3Fb%25s", "/a?b%s"],
    ] {
        let response = service.get(paths[0]).send();
        // An HTTP library may reject an unescaped quote or backslash before the service sees it.
        if response.status() != 400 || paths[0].contains('%') {
            expect_logged(&service, &response.expect_status(404), "GET", &paths);
        }
    }
    let path = "/long".repeat(60);
    expect_logged(&service, &service.get(&path).send(), "GET", &[&path]);
}

#[test]
fn overlapping_requests_keep_their_own_ids_and_fields() {
    let service = Service::shared();
    let request = registration(&service, unique_user(&service, "ada"));
    let pending = request
        .about("while another request came and went")
        .send_partly(20);
    let quick = service.get("/nowhere").send();
    let slow = pending.finish().expect_status(201);
    slow.expect(
        request_id(&slow) != request_id(&quick),
        "two concurrent requests got the same X-Request-Id",
    );
    expect_logged(&service, &quick, "GET", &["/nowhere"]);
    expect_logged(&service, &slow, "POST", &["/api/users"]);
}

#[test]
fn concurrent_requests_each_get_their_own_line() {
    let service = Service::shared();
    service.note("The test sent 20 requests like this one, four at a time.");
    let batches = concurrently(4, |client| {
        let get = |_| (client, service.get(&format!("/client/{client}")).send());
        (0..5).map(get).collect::<Vec<_>>()
    });
    let mut seen = HashSet::new();
    for (client, response) in batches.concat() {
        let is_new = seen.insert(request_id(&response).to_string());
        response.expect(is_new, "two concurrent requests got the same X-Request-Id");
        expect_logged(&service, &response, "GET", &[&format!("/client/{client}")]);
    }
}
