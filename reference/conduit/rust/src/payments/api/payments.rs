//! Recording and reading payments.

use std::sync::Arc;

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::error::ApiError;
use crate::extract::Path;
use crate::payments::db::payments::Recorded;
use crate::payments::models::Terms;
use crate::payments::{Service, db};
use crate::validation::{self, Fields};

/// This only records the payment. The poller charges it, so no charge can precede its record.
pub async fn create(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let mut fields = Fields::parse(&body, "payment")?;
    fields.check("id", &id, validation::identifier);
    let terms = Terms {
        payer: fields.required("payer", validation::identifier),
        payee: fields.required("payee", validation::identifier),
        amount: fields.amount("amount"),
        payment_method: fields.required("paymentMethod", validation::identifier),
    };
    fields.finish()?;

    let conn = service.pool.get().await?;
    let (status, payment) = match db::payments::record(&conn, &id, &terms).await? {
        Recorded::New(payment) => (StatusCode::CREATED, payment),
        Recorded::Repeated(payment) => (StatusCode::OK, payment),
        Recorded::Conflict => {
            let message = "was already used for a different payment";
            return Err(ApiError::new(StatusCode::CONFLICT, "id", message));
        }
    };
    Ok((status, Json(json!({ "payment": payment }))))
}

pub async fn read(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
) -> Result<Json<Value>, ApiError> {
    let conn = service.pool.get().await?;
    let payment = db::payments::find(&conn, &id).await?;
    let payment = payment.ok_or_else(|| ApiError::not_found("payment"))?;
    Ok(Json(json!({ "payment": payment })))
}
