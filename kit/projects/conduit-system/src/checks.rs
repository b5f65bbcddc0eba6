//! Checks of how the service uses its database, and of what it does without one.

use std::thread;
use std::time::{Duration, Instant};

use conduit_api::ExpectError;
use http_tests::{Database, Request, Response, Service, Wait};

/// How long a pool may take to replace its broken connections.
const RECOVERY: Duration = Duration::from_secs(10);

/// Fails unless the service has moved to PostgreSQL, because the other checks would be misleading.
#[track_caller]
pub fn expect_tables(service: &Service, database: &Database) {
    if database.tables().is_empty() {
        service.fail("expected tables in the database at DATABASE_URL, but there are none");
    }
}

/// Checks for a 503 with the error `key` and a `Retry-After` header.
#[track_caller]
pub fn expect_unavailable(response: &Response, key: &str) {
    response.expect_error(503, key);
    let seconds = response.header("Retry-After").map(str::parse::<u32>);
    let message = "expected a Retry-After header with a whole number of seconds, at least 1";
    response.expect(matches!(seconds, Some(Ok(1..))), message);
}

/// Checks the response to a request whose database connection was closed before the statement
/// `lost`, if any, and waits for the pool to recover. Returns false if the response is a valid 503.
#[track_caller]
pub fn expect_status_despite(
    service: &Service,
    lost: Option<&str>,
    response: &Response,
    status: u16,
) -> bool {
    let Some(sql) = lost else {
        response.expect_status(status);
        return true;
    };
    service.note(&format!(
        "During that request, the test closed the database connection before `{sql:.120}`."
    ));
    expect_status_or_outage(service, response, status)
}

/// Like [`expect_status_despite`], for a request that has certainly lost its connection.
#[track_caller]
pub(crate) fn expect_status_or_outage(service: &Service, response: &Response, status: u16) -> bool {
    match response.status() {
        503 => expect_unavailable(response, "database"),
        actual if actual == status => {}
        actual => response.fail(&format!(
            "the database connection was lost, so expected status 503 (or {status} after a retry), got {actual}"
        )),
    }
    let read = service
        .get("/api/tags")
        .about("after a connection was lost");
    send_until_available(&read).expect_status(200);
    response.status() == status
}

/// Repeats a request while it gets 503, for as long as a recovery may take.
#[track_caller]
pub fn send_until_available(request: &Request<'_>) -> Response {
    let _wait = Wait::begin("the service to stop responding with 503", RECOVERY);
    let start = Instant::now();
    loop {
        let response = request.clone().send();
        if response.status() != 503 || start.elapsed() > RECOVERY {
            return response;
        }
        thread::sleep((start.elapsed() / 4).min(Duration::from_millis(100)));
    }
}
