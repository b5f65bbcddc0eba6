//! The worker, which delivers the notifications in the outbox, one at a time.

use reqwest::Client;

use crate::config::WorkerConfig;
use crate::db::{self, Pool};
use crate::http_client::{self, Failure};
use crate::logging;
use crate::models::Notification;
use crate::shutdown::Shutdown;

pub struct Worker {
    pool: Pool,
    client: Client,
    config: WorkerConfig,
}

impl Worker {
    pub fn new(pool: Pool, config: WorkerConfig) -> anyhow::Result<Self> {
        let client = http_client::new(config.timeout)?;
        Ok(Self {
            pool,
            client,
            config,
        })
    }

    /// A signal never interrupts a delivery. If it did, the notification would stay leased, and the
    /// next worker would have to wait for the lease to expire.
    pub async fn run(self, shutdown: Shutdown) {
        while !shutdown.is_requested() {
            match self.process_next().await {
                // There may be a backlog, so the worker only sleeps when it finds nothing to do.
                Ok(true) => continue,
                Ok(false) => {}
                Err(error) => tracing::warn!("can't use the outbox: {error:#}"),
            }
            shutdown.sleep(self.config.poll_interval).await;
        }
    }

    /// Returns `false` if no notification is due.
    async fn process_next(&self) -> anyhow::Result<bool> {
        let conn = self.pool.get().await?;
        let Some(notification) = db::outbox::claim(&conn, self.config.lease).await? else {
            return Ok(false);
        };
        drop(conn);

        // The row is only deleted after the call, which makes delivery at least once: a crash in
        // between causes a second call, and the receiver recognizes it by its key.
        let outcome = self.send(&notification).await;
        log(&notification, &outcome);

        let conn = self.pool.get().await?;
        match outcome {
            Ok(()) | Err(Failure::Permanent(_)) => {
                db::outbox::delete(&conn, notification.comment_id).await?;
            }
            Err(Failure::Transient(_)) => {
                db::outbox::retry_later(&conn, &notification, self.config.retry_delay).await?;
            }
        }
        Ok(true)
    }

    async fn send(&self, notification: &Notification) -> Result<(), Failure> {
        let request = self.client.post(&self.config.notify_url);
        let response = notification
            .trace
            .propagate(request)
            .header("idempotency-key", &notification.idempotency_key)
            .json(notification)
            .send()
            .await?;
        if !response.status().is_success() {
            return Err(Failure::from_status(response.status()));
        }
        Ok(())
    }
}

fn log(notification: &Notification, outcome: &Result<(), Failure>) {
    let _span = logging::span(&notification.trace).entered();
    let key = &notification.idempotency_key;
    let attempt = notification.attempt;
    match outcome {
        Ok(()) => tracing::info!(key, attempt, "notification delivered"),
        Err(Failure::Transient(cause)) => {
            tracing::warn!(key, attempt, "notification will be retried: {cause:#}");
        }
        Err(Failure::Permanent(cause)) => {
            tracing::error!(key, attempt, "notification rejected: {cause:#}");
        }
    }
}
