//! Calls the provider about each unsettled payment until its outcome is known.
//!
//! The work is in the database, so it survives a crash. Webhooks only make it finish sooner.

use std::sync::Arc;

use anyhow::Result;
use tokio::task::JoinSet;

use crate::payments::models::{Payment, Status};
use crate::payments::{Service, db, settlement};
use crate::shutdown::Shutdown;

/// Calls run concurrently, so that one that hangs doesn't hold up the other payments.
const MAX_CALLS: usize = 64;

pub async fn run(service: &Arc<Service>, shutdown: &Shutdown) {
    let mut calls = JoinSet::new();
    while !shutdown.is_requested() {
        // The set also counts finished calls until they have been joined.
        if calls.len() == MAX_CALLS {
            calls.join_next().await;
            continue;
        }
        match claim(service).await {
            Ok(Some(payment)) => {
                calls.spawn(process(service.clone(), payment));
                continue;
            }
            Ok(None) => {}
            Err(error) => tracing::warn!("can't look for due payments: {error:#}"),
        }
        shutdown.sleep(service.config.poll_interval).await;
    }
    while calls.join_next().await.is_some() {}
}

async fn claim(service: &Service) -> Result<Option<Payment>> {
    // The lease only avoids needless calls. The idempotency key is what prevents a second charge.
    let lease = service.config.provider_timeout * 2;
    let conn = service.pool.get().await?;
    Ok(db::payments::claim(&conn, lease).await?)
}

async fn process(service: Arc<Service>, payment: Payment) {
    if let Err(error) = call_provider(&service, &payment).await {
        tracing::warn!(payment = payment.id, "the outcome is unknown: {error:#}");
    }
    // If this fails too, the payment is due again when its lease ends.
    if let Err(error) = retry_later(&service, &payment).await {
        tracing::warn!(payment = payment.id, "can't schedule a retry: {error:#}");
    }
}

/// No database connection is held during the call, so a slow provider can't exhaust the pool.
async fn call_provider(service: &Service, payment: &Payment) -> Result<()> {
    if payment.status == Status::Refunding {
        let refund = service.provider.refund(payment).await?;
        let mut conn = service.pool.get().await?;
        Ok(settlement::apply_refund(&mut conn, &refund).await?)
    } else {
        let charge = service.provider.charge(payment).await?;
        let mut conn = service.pool.get().await?;
        Ok(settlement::apply_charge(&mut conn, &charge, service.config.fee_bps).await?)
    }
}

async fn retry_later(service: &Service, payment: &Payment) -> Result<()> {
    let conn = service.pool.get().await?;
    Ok(db::payments::retry_later(&conn, payment, service.config.retry_delay).await?)
}
