//! Queries on payments.

use std::collections::HashMap;
use std::error::Error;
use std::time::Duration;

use tokio_postgres::types::{FromSql, Type};
use tokio_postgres::{Client, Row};

use crate::db::{Result, can_store};
use crate::payments::models::{Payment, Status, Terms};

/// The columns that `from_row` reads. With `*`, a migration that adds a column would break the
/// statements that the previous version has prepared.
const COLUMNS: &str = "id, payer, payee, amount, payment_method, status, charge_id, refund_id";

pub enum Recorded {
    New(Payment),
    Repeated(Payment),
    /// The ID belongs to a payment with other terms.
    Conflict,
}

/// The primary key decides between concurrent calls, so exactly one of them gets `New`.
pub async fn record(conn: &Client, id: &str, terms: &Terms) -> Result<Recorded> {
    let sql = format!(
        "INSERT INTO payments (id, payer, payee, amount, payment_method)
         VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING RETURNING {COLUMNS}"
    );
    let inserted = conn
        .query_opt(
            &sql,
            &[
                &id,
                &terms.payer,
                &terms.payee,
                &terms.amount,
                &terms.payment_method,
            ],
        )
        .await?;
    if let Some(row) = inserted {
        return Ok(Recorded::New(from_row(&row)?));
    }
    Ok(match find(conn, id).await? {
        Some(payment) if payment.terms == *terms => Recorded::Repeated(payment),
        _ => Recorded::Conflict,
    })
}

pub async fn find(conn: &Client, id: &str) -> Result<Option<Payment>> {
    if !can_store(id) {
        return Ok(None);
    }
    let sql = format!("SELECT {COLUMNS} FROM payments WHERE id = $1");
    let row = conn.query_opt(&sql, &[&id]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Returns every payment by its ID.
pub async fn all(conn: &Client) -> Result<HashMap<String, Payment>> {
    let sql = format!("SELECT {COLUMNS} FROM payments");
    let rows = conn.query(&sql, &[]).await?;
    rows.iter()
        .map(|row| Ok((row.try_get("id")?, from_row(row)?)))
        .collect()
}

/// Also keeps other transactions from changing the payment until this one ends.
pub async fn lock(conn: &Client, id: &str) -> Result<Option<Payment>> {
    let sql = format!("SELECT {COLUMNS} FROM payments WHERE id = $1 FOR UPDATE");
    let row = conn.query_opt(&sql, &[&id]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Leases the payment that has been due for the longest time.
pub async fn claim(conn: &Client, lease: Duration) -> Result<Option<Payment>> {
    let sql = format!(
        "UPDATE payments SET due_at = now() + make_interval(secs => $1)
         WHERE id = (
             SELECT id FROM payments WHERE due_at <= now()
             ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
         RETURNING {COLUMNS}"
    );
    let row = conn.query_opt(&sql, &[&lease.as_secs_f64()]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Does nothing if the payment's status has changed since it was claimed.
pub async fn retry_later(conn: &Client, claimed: &Payment, delay: Duration) -> Result<()> {
    conn.execute(
        "UPDATE payments SET due_at = now() + make_interval(secs => $3)
         WHERE id = $1 AND status = $2",
        &[&claimed.id, &claimed.status.as_str(), &delay.as_secs_f64()],
    )
    .await?;
    Ok(())
}

pub async fn set_charge_id(conn: &Client, id: &str, charge_id: &str) -> Result<()> {
    let sql = "UPDATE payments SET charge_id = $2 WHERE id = $1 AND status = 'pending'";
    conn.execute(sql, &[&id, &charge_id]).await?;
    Ok(())
}

/// Returns `None` unless the payment was pending. Concurrent calls wait for the row and then check
/// the condition again, so only one of them gets the payment.
pub async fn settle(
    conn: &Client,
    id: &str,
    charge_id: &str,
    status: Status,
) -> Result<Option<Payment>> {
    let sql = format!(
        "UPDATE payments SET charge_id = $2, status = $3, due_at = NULL
         WHERE id = $1 AND status = 'pending' RETURNING {COLUMNS}"
    );
    let row = conn
        .query_opt(&sql, &[&id, &charge_id, &status.as_str()])
        .await?;
    row.as_ref().map(from_row).transpose()
}

/// Makes the payment due again, so that the poller calls the provider.
pub async fn start_refund(conn: &Client, id: &str) -> Result<()> {
    let sql = "UPDATE payments SET status = 'refunding', due_at = now()
               WHERE id = $1 AND status = 'succeeded'";
    conn.execute(sql, &[&id]).await?;
    Ok(())
}

pub async fn set_refund_id(conn: &Client, id: &str, refund_id: &str) -> Result<()> {
    let sql = "UPDATE payments SET refund_id = $2 WHERE id = $1 AND status = 'refunding'";
    conn.execute(sql, &[&id, &refund_id]).await?;
    Ok(())
}

/// Returns `None` unless the payment was being refunded.
pub async fn finish_refund(conn: &Client, id: &str, refund_id: &str) -> Result<Option<Payment>> {
    let sql = format!(
        "UPDATE payments SET refund_id = $2, status = 'refunded', due_at = NULL
         WHERE id = $1 AND status = 'refunding' RETURNING {COLUMNS}"
    );
    let row = conn.query_opt(&sql, &[&id, &refund_id]).await?;
    row.as_ref().map(from_row).transpose()
}

fn from_row(row: &Row) -> Result<Payment> {
    Ok(Payment {
        id: row.try_get("id")?,
        terms: Terms {
            payer: row.try_get("payer")?,
            payee: row.try_get("payee")?,
            amount: row.try_get("amount")?,
            payment_method: row.try_get("payment_method")?,
        },
        status: row.try_get("status")?,
        charge_id: row.try_get("charge_id")?,
        refund_id: row.try_get("refund_id")?,
    })
}

impl FromSql<'_> for Status {
    fn from_sql(ty: &Type, raw: &[u8]) -> std::result::Result<Self, Box<dyn Error + Send + Sync>> {
        match <&str>::from_sql(ty, raw)? {
            "pending" => Ok(Self::Pending),
            "succeeded" => Ok(Self::Succeeded),
            "failed" => Ok(Self::Failed),
            "refunding" => Ok(Self::Refunding),
            "refunded" => Ok(Self::Refunded),
            other => Err(format!("unknown payment status {other:?}").into()),
        }
    }

    fn accepts(ty: &Type) -> bool {
        *ty == Type::TEXT
    }
}
