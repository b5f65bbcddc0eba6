//! Returns the caller's request ID with the response.

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;

pub const KEY: &str = "x-request-id";

/// Metadata is sent as HTTP/2 headers. At this level, a failed call is a response like any other.
pub async fn echo(request: Request, next: Next) -> Response {
    let request_id = request.headers().get(KEY).cloned();

    let mut response = next.run(request).await;
    if let Some(request_id) = request_id {
        response.headers_mut().insert(KEY, request_id);
    }
    response
}
