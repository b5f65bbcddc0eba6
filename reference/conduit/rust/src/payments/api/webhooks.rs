//! The provider's webhooks.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use serde::Deserialize;
use serde_json::Value;

use crate::error::ApiError;
use crate::payments::provider::Transaction;
use crate::payments::{Service, secrets, settlement};

/// The response comes after the commit, so the provider resends whatever wasn't stored.
pub async fn receive(
    State(service): State<Arc<Service>>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<StatusCode, ApiError> {
    // The signature covers the exact bytes, so it is checked before they are parsed.
    let expected = secrets::signature(&service.config.webhook_secret, &body);
    let signature = headers.get("provider-signature");
    if !signature.is_some_and(|value| secrets::matches(expected.as_bytes(), value.as_bytes())) {
        return Err(ApiError::unauthorized("signature", "is invalid"));
    }

    let webhook: Value = serde_json::from_slice(&body).map_err(malformed)?;
    let data = || Transaction::deserialize(&webhook["data"]).map_err(malformed);
    let mut conn = service.pool.get().await?;
    match webhook["type"].as_str() {
        Some("charge.succeeded" | "charge.failed") => {
            settlement::apply_charge(&mut conn, &data()?, service.config.fee_bps).await?;
        }
        Some("refund.succeeded") => settlement::apply_refund(&mut conn, &data()?).await?,
        Some("chargeback.succeeded") => {
            settlement::apply_chargeback(&mut conn, &data()?).await?;
        }
        // Other types are acknowledged too, because the provider would keep resending them.
        _ => {}
    }
    Ok(StatusCode::NO_CONTENT)
}

fn malformed(_: serde_json::Error) -> ApiError {
    ApiError::invalid("body", "is not a valid webhook")
}
