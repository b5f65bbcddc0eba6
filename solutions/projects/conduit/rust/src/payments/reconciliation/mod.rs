//! Compares the provider's books with ours. It records missed chargebacks, where the right entries
//! are certain, and leaves every other difference to a person.
//!
//! Both sets of books are held in memory. With millions of payments, you would compare one day at a
//! time.

mod compare;

use std::collections::HashMap;

use axum::http::StatusCode;
use serde::Serialize;

use crate::error::ApiError;
use crate::payments::models::{Payment, Status};
use crate::payments::provider::{Kind, Listed, Outcome};
use crate::payments::{Service, db, settlement};
use compare::{Mismatch, compare};

#[derive(Default, Serialize)]
pub struct Report {
    /// The IDs of the payments that this run reversed.
    repaired: Vec<String>,
    discrepancies: Vec<Discrepancy>,
}

#[derive(Serialize)]
struct Discrepancy {
    kind: Mismatch,
    reference: String,
}

pub async fn run(service: &Service) -> Result<Report, ApiError> {
    // No snapshot covers both sets of books, so ours is read before and after the provider's.
    let before = load_payments(service).await?;
    let mut transactions = load_transactions(service).await?;
    let after = load_payments(service).await?;

    let mut report = Report::default();
    for (reference, payment) in after {
        let rows = transactions.remove(&reference).unwrap_or_default();
        if !was_settled_throughout(before.get(&reference), &payment) {
            continue;
        }
        if let Some(kind) = compare(&payment, &rows) {
            report.discrepancies.push(Discrepancy { kind, reference });
        } else if let Some(row) = rows.iter().find(|row| row.kind == Kind::Chargeback) {
            let mut conn = service.pool.get().await?;
            if settlement::apply_chargeback(&mut conn, &row.transaction).await? {
                report.repaired.push(reference);
            }
        }
    }
    // A payment is recorded before it is charged, so what is left can't be a timing difference.
    for reference in transactions.into_keys() {
        let kind = Mismatch::UnknownPayment;
        report.discrepancies.push(Discrepancy { kind, reference });
    }
    Ok(report)
}

/// A status never moves backward, so if it was the same at both ends, it was the same in between.
fn was_settled_throughout(before: Option<&Payment>, after: &Payment) -> bool {
    let is_settled = !matches!(after.status, Status::Pending | Status::Refunding);
    is_settled && before.is_some_and(|before| before.status == after.status)
}

async fn load_payments(service: &Service) -> Result<HashMap<String, Payment>, ApiError> {
    let conn = service.pool.get().await?;
    Ok(db::payments::all(&conn).await?)
}

/// Returns the transactions that have moved money, grouped by their reference.
async fn load_transactions(service: &Service) -> Result<HashMap<String, Vec<Listed>>, ApiError> {
    let rows = service.provider.transactions().await.map_err(|error| {
        tracing::warn!("can't list the provider's transactions: {error:#}");
        ApiError::new(StatusCode::BAD_GATEWAY, "provider", "is unavailable")
    })?;
    let mut groups: HashMap<String, Vec<Listed>> = HashMap::new();
    for row in rows {
        if row.transaction.status == Outcome::Succeeded {
            let reference = row.transaction.reference.clone();
            groups.entry(reference).or_default().push(row);
        }
    }
    Ok(groups)
}
