//! Applies what the provider reports. Responses and webhooks both end up here, in any order and any
//! number of times, so each change only applies to a payment that is still waiting for it.

use tokio_postgres::Client;

use crate::db::Result;
use crate::events::{Event, outbox};
use crate::payments::models::{EntryType, Status};
use crate::payments::provider::{Outcome, Transaction};
use crate::payments::{db, ledger};

pub async fn apply_charge(conn: &mut Client, charge: &Transaction, fee_bps: i64) -> Result<()> {
    let (id, charge_id) = (&charge.reference, &charge.id);
    let status = match charge.status {
        Outcome::Processing => return db::payments::set_charge_id(conn, id, charge_id).await,
        Outcome::Succeeded => Status::Succeeded,
        Outcome::Failed => Status::Failed,
    };

    // The status, the entries and the event are committed together, exactly once.
    let tx = conn.transaction().await?;
    let Some(payment) = db::payments::settle(tx.client(), id, charge_id, status).await? else {
        return Ok(());
    };
    let event = if status == Status::Succeeded {
        ledger::record_payment(tx.client(), &payment, fee_bps).await?;
        Event::PaymentSucceeded { id: id.clone() }
    } else {
        Event::PaymentFailed { id: id.clone() }
    };
    outbox::insert(tx.client(), &event).await?;
    tx.commit().await?;
    tracing::info!(payment = payment.id, "payment {}", status.as_str());
    Ok(())
}

pub async fn apply_refund(conn: &mut Client, refund: &Transaction) -> Result<()> {
    let (id, refund_id) = (&refund.reference, &refund.id);
    if refund.status != Outcome::Succeeded {
        return db::payments::set_refund_id(conn, id, refund_id).await;
    }

    let tx = conn.transaction().await?;
    let Some(payment) = db::payments::finish_refund(tx.client(), id, refund_id).await? else {
        return Ok(());
    };
    ledger::reverse(tx.client(), &payment, EntryType::Refund).await?;
    outbox::insert(tx.client(), &Event::PaymentRefunded { id: id.clone() }).await?;
    tx.commit().await?;
    tracing::info!(payment = payment.id, "payment refunded");
    Ok(())
}

/// Returns whether this call reversed the payment.
pub async fn apply_chargeback(conn: &mut Client, chargeback: &Transaction) -> Result<bool> {
    // The status doesn't change, so the lock is what makes webhooks and reconciliations take turns.
    let tx = conn.transaction().await?;
    let Some(payment) = db::payments::lock(tx.client(), &chargeback.reference).await? else {
        return Ok(false);
    };
    let applies = chargeback.status == Outcome::Succeeded
        && chargeback.amount == payment.terms.amount
        && payment.status == Status::Succeeded;
    if !applies || ledger::is_charged_back(tx.client(), &payment.id).await? {
        return Ok(false);
    }
    ledger::reverse(tx.client(), &payment, EntryType::Chargeback).await?;
    tx.commit().await?;
    tracing::info!(payment = payment.id, "payment charged back");
    Ok(true)
}
