//! The payments service's HTTP API, which only other services and the provider call.

mod ledger;
mod payments;
mod webhooks;

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post, put};

use crate::error::ApiError;
use crate::payments::{Service, secrets};

pub fn router(service: Arc<Service>) -> Router {
    Router::new()
        .route("/payments/{id}", get(payments::read).put(payments::create))
        .route("/accounts/{id}", get(ledger::account))
        .route("/accounts/{id}/entries", get(ledger::entries))
        .route("/payouts/{id}", put(ledger::payout))
        .route("/projections/rebuild", post(ledger::rebuild))
        .route("/reconciliations", post(ledger::reconcile))
        // The layer only wraps the routes above it.
        .route_layer(middleware::from_fn_with_state(
            service.clone(),
            require_token,
        ))
        .route("/webhooks/provider", post(webhooks::receive))
        .route("/metrics", get(metrics))
        .with_state(service)
}

async fn require_token(
    State(service): State<Arc<Service>>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let Some(header) = request.headers().get(AUTHORIZATION) else {
        return Err(ApiError::unauthorized("token", "is missing"));
    };
    let has_token = |token: &str| {
        let expected = format!("Bearer {token}");
        secrets::matches(expected.as_bytes(), header.as_bytes())
    };
    let may_write = has_token(&service.config.service_token);
    let may_read = service.config.read_token.as_deref().is_some_and(has_token);
    let allowed = may_write || (may_read && request.method().is_safe());
    if !allowed {
        return Err(ApiError::unauthorized("token", "is invalid"));
    }
    Ok(next.run(request).await)
}

async fn metrics(State(service): State<Arc<Service>>) -> Result<impl IntoResponse, ApiError> {
    let text = service.metrics.render(None).map_err(ApiError::internal)?;
    Ok(([(CONTENT_TYPE, prometheus::TEXT_FORMAT)], text))
}
