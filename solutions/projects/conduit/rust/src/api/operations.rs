//! The endpoint for Prometheus, which both the API and the worker serve.

use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::response::IntoResponse;

use crate::db;
use crate::error::ApiError;
use crate::state::AppState;

pub async fn metrics(State(state): State<AppState>) -> Result<impl IntoResponse, ApiError> {
    // Metrics matter most during an outage, so a scrape has to succeed without the database.
    let pending = pending_notifications(&state).await.ok();
    let text = state.metrics.render(pending).map_err(ApiError::internal)?;
    Ok(([(CONTENT_TYPE, prometheus::TEXT_FORMAT)], text))
}

async fn pending_notifications(state: &AppState) -> Result<i64, ApiError> {
    let conn = state.pool.get().await?;
    Ok(db::outbox::count(&conn).await?)
}
