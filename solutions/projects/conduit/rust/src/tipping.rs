//! Conduit's part of the tipping saga. Each step only applies to a tip in one particular status, so
//! a duplicate or late event changes nothing.
//!
//! ```text
//! pending --> succeeded
//!         --> failed
//!         --> refunding --> refunded
//! ```

use anyhow::Result;
use tokio_postgres::Client;

use crate::db::{self, Pool};
use crate::events::{Event, Handled, outbox};
use crate::models::TipStatus::{Failed, Pending, Refunded, Refunding, Succeeded};

pub async fn handle(pool: &Pool, event: &Event) -> Result<Handled> {
    let mut conn = pool.get().await?;
    match event {
        Event::PaymentSucceeded { id } => complete_or_compensate(&mut conn, id).await?,
        Event::PaymentFailed { id } => {
            db::tips::advance(&conn, id, Pending, Failed).await?;
        }
        Event::PaymentRefunded { id } => {
            db::tips::advance(&conn, id, Refunding, Refunded).await?;
        }
        _ => {
            return Ok(Handled::Poison(
                "the event is for the payments service".into(),
            ));
        }
    }
    Ok(Handled::Done)
}

/// The new status and the refund request are committed together, so they always agree.
async fn complete_or_compensate(conn: &mut Client, id: &str) -> db::Result<()> {
    let tx = conn.transaction().await?;
    if db::tips::lock_and_check_article(tx.client(), id).await? {
        db::tips::advance(tx.client(), id, Pending, Succeeded).await?;
    } else if db::tips::advance(tx.client(), id, Pending, Refunding).await? {
        outbox::insert(tx.client(), &Event::RefundRequested { id: id.to_string() }).await?;
    }
    tx.commit().await
}
