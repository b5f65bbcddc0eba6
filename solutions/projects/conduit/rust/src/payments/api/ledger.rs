//! Accounts, payouts, rebuilds and reconciliations.

use std::sync::Arc;

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::error::ApiError;
use crate::extract::Path;
use crate::payments::ledger::{self, Withdrawal};
use crate::payments::models::Payout;
use crate::payments::reconciliation::{self, Report};
use crate::payments::{Service, db};
use crate::request::{self, Field};
use crate::validation::{self, Validator};

#[derive(Default, Deserialize)]
#[serde(default)]
struct PayoutInput {
    account: Field<String>,
    amount: Field<i64>,
}

pub async fn account(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let conn = service.pool.get().await?;
    let balance = db::balances::find(&conn, &id).await?;
    Ok(Json(json!({ "account": { "id": id, "balance": balance } })))
}

pub async fn entries(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let conn = service.pool.get().await?;
    let entries = db::entries::history(&conn, &id).await?;
    Ok(Json(json!({ "entries": entries })))
}

pub async fn payout(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let input: PayoutInput = request::parse(&body, "payout")?;
    let mut check = Validator::default();
    check.parameter("id", &id, validation::identifier);
    let payout = Payout {
        id,
        account: check.required("account", input.account, validation::identifier),
        amount: check.amount("amount", input.amount),
    };
    check.finish()?;

    let mut conn = service.pool.get().await?;
    let tx = conn.transaction().await?;
    let status = match ledger::withdraw(tx.client(), &payout).await? {
        Withdrawal::New => StatusCode::CREATED,
        Withdrawal::Repeated => StatusCode::OK,
        Withdrawal::Conflict => {
            let message = "was already used for a different payout";
            return Err(ApiError::new(StatusCode::CONFLICT, "id", message));
        }
        Withdrawal::InsufficientFunds => {
            return Err(ApiError::invalid("amount", "exceeds the balance"));
        }
    };
    tx.commit().await?;
    Ok((status, Json(json!({ "payout": payout }))))
}

/// Once the request is stored, some instance is certain to carry it out.
pub async fn rebuild(State(service): State<Arc<Service>>) -> Result<StatusCode, ApiError> {
    let conn = service.pool.get().await?;
    db::balances::request_rebuild(&conn).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub async fn reconcile(State(service): State<Arc<Service>>) -> Result<Json<Report>, ApiError> {
    Ok(Json(reconciliation::run(&service).await?))
}
