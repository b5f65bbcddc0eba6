//! Requests that several stages send.

use conduit_api::{Authenticate, User};
use http_tests::{Request, Service, Value, json};

/// Builds `POST /api/articles/SLUG/comments`.
pub fn new_comment<'a>(service: &'a Service, author: &User, slug: &str, body: &str) -> Request<'a> {
    let request = service.post(&format!("/api/articles/{slug}/comments"));
    request.by(author).json(json!({"comment": {"body": body}}))
}

/// Builds `PUT /api/articles/SLUG`.
pub fn edit<'a>(service: &'a Service, author: &User, slug: &str, fields: Value) -> Request<'a> {
    let request = service.put(&article_path(slug));
    request.by(author).json(json!({"article": fields}))
}

/// Returns `/api/articles/SLUG`.
pub fn article_path(slug: &str) -> String {
    format!("/api/articles/{slug}")
}
