//! The routes and the middleware that every role has.

use axum::extract::{DefaultBodyLimit, State};
use axum::http::StatusCode;
use axum::routing::get;
use axum::{Json, Router, middleware};
use serde_json::{Value, json};

use crate::error::{ApiError, catch_panic};
use crate::server::Server;
use crate::shutdown::Shutdown;
use crate::{body_limit, detach, logging, metrics};

pub fn with_common_parts(routes: Router, server: &Server) -> Router {
    routes
        .route("/health", get(health))
        .route("/ready", get(ready).with_state(server.shutdown.clone()))
        .fallback(unknown_path)
        .method_not_allowed_fallback(unknown_method)
        .layer(middleware::from_fn(catch_panic))
        // `limit_body` replaces axum's built-in limit of 2 MB.
        .layer(DefaultBodyLimit::disable())
        .layer(middleware::from_fn_with_state(
            server.config.max_body_bytes,
            body_limit::limit_body,
        ))
        // A layer only wraps what was added before it, so these three see every response.
        .layer(middleware::from_fn_with_state(
            server.metrics.clone(),
            metrics::record_request,
        ))
        .layer(middleware::from_fn(logging::log_request))
        .layer(middleware::from_fn(detach::run_to_completion))
}

async fn health() -> Json<Value> {
    Json(json!({ "status": "ok" }))
}

/// This doesn't check the database or any other dependency. All replicas share them, so an outage
/// would take every replica out of the load balancer at once.
async fn ready(State(shutdown): State<Shutdown>) -> Result<Json<Value>, ApiError> {
    if shutdown.is_requested() {
        let status = StatusCode::SERVICE_UNAVAILABLE;
        return Err(ApiError::new(status, "ready", "is shutting down"));
    }
    Ok(Json(json!({ "status": "ready" })))
}

async fn unknown_path() -> ApiError {
    ApiError::not_found("path")
}

async fn unknown_method() -> ApiError {
    ApiError::new(StatusCode::METHOD_NOT_ALLOWED, "method", "is not allowed")
}
