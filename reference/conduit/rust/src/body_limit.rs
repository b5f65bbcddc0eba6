//! Limits the size of request bodies.

use axum::body::{Body, HttpBody, to_bytes};
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::middleware::Next;
use axum::response::Response;

use crate::error::ApiError;

/// Middleware that reads the body, and responds with 413 as soon as it is known to be too large.
pub async fn limit_body(
    State(max_bytes): State<usize>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let too_large = || ApiError::new(StatusCode::PAYLOAD_TOO_LARGE, "body", "is too large");
    let (parts, body) = request.into_parts();

    // The size hint comes from Content-Length, so this check doesn't wait for the body.
    if body.size_hint().lower() > max_bytes as u64 {
        return Err(too_large());
    }
    // A chunked body has no Content-Length, so its bytes are counted as they arrive.
    let bytes = to_bytes(body, max_bytes).await.map_err(|_| too_large())?;

    Ok(next
        .run(Request::from_parts(parts, Body::from(bytes)))
        .await)
}
