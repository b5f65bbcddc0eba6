//! Requests that arrive at the same time.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use conduit_api::{Authenticate, ExpectError, User, unique_user};
use http_tests::{Database, Request, Response, Service, Value, json};

/// The number of requests that are released at the same moment.
pub const CLIENTS: usize = 8;

/// The number of times that each race is run.
pub const ROUNDS: usize = 4;

/// Returns the rounds of a race whose window may be only microseconds long. A slow service gets
/// fewer, because its windows are longer.
pub fn many_rounds() -> impl Iterator<Item = usize> {
    let start = Instant::now();
    // With a database server, the window is a whole round trip.
    let rounds = if Database::is_provided() { ROUNDS } else { 100 };
    (0..rounds).take_while(move |&round| round < 20 || start.elapsed() < Duration::from_secs(1))
}

/// Sends `request(0)` to `request(CLIENTS - 1)` at the same moment.
pub fn race<'a>(
    service: &'a Service,
    about: &str,
    request: impl Fn(usize) -> Request<'a>,
) -> Vec<Response> {
    service.checkpoint();
    Request::send_together(
        (0..CLIENTS)
            .map(|client| request(client).about(about))
            .collect(),
    )
}

/// Returns the different slugs in the responses, all of which must be 201.
#[track_caller]
pub fn slugs(responses: &[Response]) -> BTreeSet<String> {
    let slug = |response: &Response| response.expect_status(201).string("/article/slug").into();
    responses.iter().map(slug).collect()
}

/// Checks that one response has the status `success`, and that all others are this error.
#[track_caller]
pub fn expect_one_winner(
    service: &Service,
    responses: &[Response],
    success: u16,
    (status, key): (u16, &str),
) {
    let (winners, losers): (Vec<_>, Vec<_>) = responses
        .iter()
        .partition(|response| response.status() == success);
    for response in losers {
        response.expect_error(status, key);
    }
    if winners.len() != 1 {
        service.fail(&format!(
            "expected exactly one of the concurrent requests to get {success}"
        ));
    }
}

#[track_caller]
pub fn expect_all(responses: &[Response], status: u16) {
    for response in responses {
        response.expect_status(status);
    }
}

/// Returns the username or email that the clients compete for. Half of them use uppercase.
pub fn contested(service: &Service, field: &str, round: usize, client: usize) -> Value {
    let name = ["shared", "SHARED"][client % 2];
    unique_user(service, &format!("{name}{round}"))[field].clone()
}

pub fn edit<'a>(service: &'a Service, author: &User, slug: &str, fields: Value) -> Request<'a> {
    service
        .put(&format!("/api/articles/{slug}"))
        .by(author)
        .json(json!({"article": fields}))
}

pub fn comment<'a>(service: &'a Service, author: &User, slug: &str) -> Request<'a> {
    service
        .post(&format!("/api/articles/{slug}/comments"))
        .by(author)
        .json(json!({"comment": {"body": "Hi"}}))
}
