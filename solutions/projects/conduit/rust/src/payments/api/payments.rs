//! Recording and reading payments.

use std::sync::Arc;

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::error::ApiError;
use crate::extract::Path;
use crate::payments::db::payments::Recorded;
use crate::payments::models::Terms;
use crate::payments::{Service, db};
use crate::request::{self, Field};
use crate::validation::{self, Validator};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct PaymentInput {
    payer: Field<String>,
    payee: Field<String>,
    amount: Field<i64>,
    payment_method: Field<String>,
}

/// This only records the payment. The poller charges it, so no charge can precede its record.
pub async fn create(
    State(service): State<Arc<Service>>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let input: PaymentInput = request::parse(&body, "payment")?;
    let mut check = Validator::default();
    check.parameter("id", &id, validation::identifier);
    let terms = Terms {
        payer: check.required("payer", input.payer, validation::identifier),
        payee: check.required("payee", input.payee, validation::identifier),
        amount: check.amount("amount", input.amount),
        payment_method: check.required(
            "paymentMethod",
            input.payment_method,
            validation::identifier,
        ),
    };
    check.finish()?;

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
