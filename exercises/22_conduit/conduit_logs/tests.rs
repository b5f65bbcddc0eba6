use std::collections::HashSet;
use std::time::Instant;

use blackbox::{Response, Service, Value, concurrently, json};
use conduit_api::{
    Authenticate, current_user, login, register, registration, user_fields, user_update, with,
};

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
    let ada = || Some(json!({"user": user_fields("ada")}));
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
    responses
}

#[track_caller]
fn expect_not_logged(service: &Service, secrets: &[(&str, &str)]) {
    let logs = settled_logs(service);
    for (secret, what) in secrets {
        if let Some(line) = logs.iter().find(|line| line.contains(secret)) {
            println!("Logged:   {}", line.chars().take(300).collect::<String>());
            service.fail(&format!("the log contains {what}"));
        }
    }
}

#[test]
fn every_response_has_a_request_id() {
    let service = Service::start();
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
fn every_request_is_logged_with_its_method_path_and_status() {
    let service = Service::start();
    for (response, method, path) in mixed_requests(&service) {
        expect_logged(&service, &response, method, &[path]);
    }
}

#[test]
fn a_request_has_exactly_one_request_line() {
    let service = Service::start();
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
    let service = Service::start();
    let response = service.get("/api/user?from=menu").send().expect_status(401);
    expect_logged(&service, &response, "GET", &["/api/user"]);
}

#[test]
fn the_duration_is_a_number_of_milliseconds() {
    let service = Service::start();
    for request in [
        registration(&service, user_fields("ada")),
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
    }
}

#[test]
fn passwords_are_never_logged() {
    let service = Service::start();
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
        with(user_fields("bob"), "email", ""),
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
    expect_not_logged(
        &service,
        &[
            (&ada.password, "a user's password"),
            ("mistyped-secret", "the password of a failed login"),
            ("changed-secret", "the new password from an update"),
            ("rejected-secret", "the password of a rejected registration"),
            ("truncated-secret", "a password from a malformed body"),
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
    let secret = std::env::var("TOKEN_SECRET").expect("backlings sets TOKEN_SECRET");
    expect_not_logged(
        &service,
        &[
            (&ada.token, "a user's token"),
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
fn secrets_in_the_query_string_are_never_logged() {
    let service = Service::start();
    let response = service
        .get("/api/user?token=query-token&password=query-secret")
        .send();
    wait_for_line(&service, &response);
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
    let service = Service::start();
    for paths in [
        ["/a%0Ab", "/a\nb"],
        ["/a%22b%5C", "/a\"b\\"],
        [
            r#"/a","status":200,"b":""#,
            "/a%22,%22status%22:200,%22b%22:%22",
        ],
        [r"/a\x", "/a%5Cx"],
    ] {
        let response = service.get(paths[0]).send();
        // An HTTP library may reject an unescaped quote or backslash before the service sees it.
        if response.status() != 400 || paths[0].contains('%') {
            expect_logged(&service, &response.expect_status(404), "GET", &paths);
        }
    }
}

#[test]
fn concurrent_requests_each_get_their_own_line() {
    let service = Service::start();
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
