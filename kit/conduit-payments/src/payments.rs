//! Starts the payments service, and builds requests to its internal API.

use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Request, Service, Value, json};

use crate::provider::{Provider, WEBHOOK_SECRET};

pub const SERVICE_TOKEN: &str = "local-service-token";

/// The time allowed for anything that should happen soon.
pub const PATIENCE: Duration = Duration::from_secs(8);

/// Configures the payments service with its default durations.
pub fn default_payments(database: &Database, provider: &Provider) -> Launch {
    Launch::new()
        .database(database)
        .name("payments")
        .env_remove("REDIS_URL")
        .env("ROLE", "payments")
        .env("SERVICE_TOKEN", SERVICE_TOKEN)
        .env("PROVIDER_URL", provider.url())
        .env("PROVIDER_WEBHOOK_SECRET", WEBHOOK_SECRET)
}

/// Configures the payments service for a test. It polls and retries quickly, and a call to the
/// provider doesn't time out before the test ends.
pub fn payments(database: &Database, provider: &Provider) -> Launch {
    default_payments(database, provider)
        .env("PAYMENTS_POLL_MS", "20")
        .env("PAYMENTS_RETRY_MS", "20")
        .env("PROVIDER_TIMEOUT_MS", "60000")
}

/// Like [`payments`], but calls time out. Use it in any test that kills the service, because a
/// killed instance's payments may wait for that timeout.
pub fn impatient_payments(database: &Database, provider: &Provider) -> Launch {
    payments(database, provider).env("PROVIDER_TIMEOUT_MS", "300")
}

/// Begins a request with the service token.
pub fn internal<'a>(service: &'a Service, method: &str, path: &str) -> Request<'a> {
    let request = service.request(method, path);
    request.header("Authorization", &format!("Bearer {SERVICE_TOKEN}"))
}

/// Returns the fields of a payment from Bob.
pub fn payment_fields(payee: &str, amount: i64, method: &str) -> Value {
    json!({"payer": "bob", "payee": payee, "amount": amount, "paymentMethod": method})
}

/// Builds `PUT /payments/ID`.
pub fn put_payment<'a>(service: &'a Service, id: &str, fields: Value) -> Request<'a> {
    internal(service, "PUT", &format!("/payments/{id}")).json(json!({"payment": fields}))
}

/// Builds `GET /payments/ID`.
pub fn get_payment<'a>(service: &'a Service, id: &str) -> Request<'a> {
    internal(service, "GET", &format!("/payments/{id}"))
}

/// Builds `PUT /payouts/ID`.
pub fn put_payout<'a>(service: &'a Service, id: &str, account: &str, amount: i64) -> Request<'a> {
    let body = json!({"payout": {"account": account, "amount": amount}});
    internal(service, "PUT", &format!("/payouts/{id}")).json(body)
}

/// Returns a payment's status, or `None` if the payment is unknown or the database is unavailable.
#[track_caller]
pub fn payment_status(service: &Service, id: &str) -> Option<String> {
    let response = get_payment(service, id).send();
    if matches!(response.status(), 404 | 503) {
        return None;
    }
    Some(response.expect_status(200).string("/payment/status").into())
}

/// Returns an account's balance, which may lag behind the ledger.
#[track_caller]
pub fn balance(service: &Service, account: &str) -> i64 {
    let response = internal(service, "GET", &format!("/accounts/{account}")).send();
    match response.expect_status(200).at("/account/balance").as_i64() {
        Some(balance) => balance,
        None => response.fail("expected account.balance to be an integer"),
    }
}

/// An entry in an account's history.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    /// The entry's `type`.
    pub kind: String,
    pub reference: String,
    pub amount: i64,
}

impl Entry {
    pub fn new(kind: &str, reference: &str, amount: i64) -> Self {
        Self {
            kind: kind.into(),
            reference: reference.into(),
            amount,
        }
    }
}

/// Returns an account's entries, except for those of 0. They may lag behind the ledger.
#[track_caller]
pub fn entries(service: &Service, account: &str) -> Vec<Entry> {
    let response = internal(service, "GET", &format!("/accounts/{account}/entries")).send();
    let parse = |entry: &Value| {
        let (kind, reference) = (entry["type"].as_str()?, entry["reference"].as_str()?);
        Some(Entry::new(kind, reference, entry["amount"].as_i64()?))
    };
    let response = response.expect_status(200);
    let entries: Option<Vec<_>> = response.array("/entries").iter().map(parse).collect();
    let Some(mut entries) = entries else {
        response.fail("expected each entry to have a type, a reference and an integer amount");
    };
    entries.retain(|entry| entry.amount != 0);
    entries
}

/// Calls `check` until it returns a value, for up to [`PATIENCE`]. The pauses grow, so that a check
/// that sends requests doesn't take much CPU time from the service.
pub fn eventually<T>(mut check: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        let elapsed = start.elapsed();
        let value = check();
        if value.is_some() || elapsed >= PATIENCE {
            return value;
        }
        thread::sleep(Duration::from_millis(5) + elapsed / 8);
    }
}
