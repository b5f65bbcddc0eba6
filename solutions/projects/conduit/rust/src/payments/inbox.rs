//! Handles the events that Conduit sends to the payments service.

use anyhow::Result;

use crate::db::Pool;
use crate::events::{Event, Handled, TipRequest};
use crate::payments::db::payments::Recorded;
use crate::payments::models::{Status, Terms};
use crate::payments::{db, ledger};

pub async fn handle(pool: &Pool, event: &Event) -> Result<Handled> {
    match event {
        Event::TipRequested(tip) => record_payment(pool, tip).await,
        Event::RefundRequested { id } => request_refund(pool, id).await,
        _ => Ok(Handled::Poison("the event is for Conduit".into())),
    }
}

/// The payment's ID makes this idempotent, so there is no need to remember message IDs.
async fn record_payment(pool: &Pool, tip: &TipRequest) -> Result<Handled> {
    let terms = Terms {
        payer: tip.payer.clone(),
        payee: tip.payee.clone(),
        amount: tip.amount,
        payment_method: tip.payment_method.clone(),
    };
    let conn = pool.get().await?;
    Ok(match db::payments::record(&conn, &tip.id, &terms).await? {
        Recorded::New(_) | Recorded::Repeated(_) => Handled::Done,
        Recorded::Conflict => Handled::Poison(format!("payment {} has other terms", tip.id)),
    })
}

/// This only records the request, so that a slow provider doesn't hold up the queue.
async fn request_refund(pool: &Pool, id: &str) -> Result<Handled> {
    let mut conn = pool.get().await?;
    let tx = conn.transaction().await?;
    let payment = db::payments::lock(tx.client(), id).await?;
    // The bank has already returned the money, so a refund would pay the reader twice.
    if ledger::is_charged_back(tx.client(), id).await? {
        return Ok(Handled::Poison(format!("payment {id} was charged back")));
    }
    match payment.map(|payment| payment.status) {
        Some(Status::Succeeded) => db::payments::start_refund(tx.client(), id).await?,
        Some(Status::Refunding | Status::Refunded) => {}
        Some(Status::Pending | Status::Failed) | None => {
            return Ok(Handled::Poison(format!(
                "payment {id} has no charge to refund"
            )));
        }
    }
    tx.commit().await?;
    Ok(Handled::Done)
}
