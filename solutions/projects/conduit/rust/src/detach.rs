//! Lets a request finish even if its client has disconnected.

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;

use crate::error::ApiError;

/// When a client disconnects, the server drops the handler's future at whichever `await` it has
/// reached, for example between a commit and the cache invalidation. A spawned task keeps running.
pub async fn run_to_completion(request: Request, next: Next) -> Result<Response, ApiError> {
    tokio::spawn(next.run(request))
        .await
        .map_err(ApiError::internal)
}
