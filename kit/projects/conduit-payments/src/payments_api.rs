//! Requests to the payments service's internal API.

use conduit_system::send_until_available;
use http_tests::{Request, Service, Value, json};

pub const SERVICE_TOKEN: &str = "local-service-token";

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
    let response = send_until_available(&internal(service, "GET", &format!("/accounts/{account}")));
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
    let response = send_until_available(&internal(
        service,
        "GET",
        &format!("/accounts/{account}/entries"),
    ));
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
