//! Requests to Conduit's API for tips.

use conduit_api::{Authenticate, User};
use http_tests::{Request, Service, json};

/// Builds `POST /api/articles/SLUG/tips`.
pub fn new_tip<'a>(
    service: &'a Service,
    reader: &User,
    slug: &str,
    key: &str,
    amount: i64,
    method: &str,
) -> Request<'a> {
    let request = service.post(&format!("/api/articles/{slug}/tips"));
    let body = json!({"tip": {"amount": amount, "paymentMethod": method}});
    request.by(reader).header("Idempotency-Key", key).json(body)
}

/// Builds `GET /api/tips/ID`.
pub fn get_tip<'a>(service: &'a Service, reader: &User, id: &str) -> Request<'a> {
    service.get(&format!("/api/tips/{id}")).by(reader)
}
