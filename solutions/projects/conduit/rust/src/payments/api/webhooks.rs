//! The provider's webhooks.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use serde::Deserialize;
use serde_json::Value;
use tokio_postgres::Client;

use crate::error::ApiError;
use crate::payments::provider::Transaction;
use crate::payments::{Service, db, secrets, settlement};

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
            let charge = data()?;
            if matches_payment(&conn, &charge).await? {
                settlement::apply_charge(&mut conn, &charge, service.config.fee_bps).await?;
            }
        }
        Some("refund.succeeded") => {
            let refund = data()?;
            if matches_payment(&conn, &refund).await? {
                settlement::apply_refund(&mut conn, &refund).await?;
            }
        }
        Some("chargeback.succeeded") => {
            let chargeback = data()?;
            if matches_payment(&conn, &chargeback).await? {
                settlement::apply_chargeback(&mut conn, &chargeback).await?;
            }
        }
        // Other types are acknowledged too, because the provider would keep resending them.
        _ => {}
    }
    Ok(StatusCode::NO_CONTENT)
}

/// The signature only proves who sent the webhook. A transaction for another amount isn't the one
/// that the payment is waiting for, even if it has the same reference.
async fn matches_payment(conn: &Client, transaction: &Transaction) -> Result<bool, ApiError> {
    let Some(payment) = db::payments::find(conn, &transaction.reference).await? else {
        return Ok(false);
    };
    if transaction.amount != payment.terms.amount {
        tracing::error!(payment = payment.id, "a webhook has the wrong amount");
        return Ok(false);
    }
    Ok(true)
}

fn malformed(_: serde_json::Error) -> ApiError {
    ApiError::invalid("body", "is not a valid webhook")
}
