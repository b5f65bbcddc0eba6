//! Consumes a queue, one message at a time.

use std::time::Duration;

use anyhow::{Context, Result};
use futures_util::StreamExt;
use lapin::Channel;
use lapin::options::{BasicAckOptions, BasicConsumeOptions, BasicQosOptions, BasicRejectOptions};
use lapin::types::FieldTable;

use crate::events::{Event, EventsConfig, Queue};
use crate::shutdown::Shutdown;

/// Without a limit, the broker would send the whole backlog to the first instance that connects.
const PREFETCH: u16 = 10;

/// A handler returns an error instead if a later attempt could succeed.
pub enum Handled {
    /// The effect has been committed, now or by an earlier delivery.
    Done,
    /// The message can never be processed, for this reason.
    Poison(String),
}

/// Runs until shutdown, or until the broker fails.
pub async fn run(
    channel: &Channel,
    config: &EventsConfig,
    queue: Queue,
    shutdown: &Shutdown,
    handle: &impl AsyncFn(&Event) -> Result<Handled>,
) -> Result<()> {
    channel
        .basic_qos(PREFETCH, BasicQosOptions::default())
        .await?;
    let (name, options) = (config.prefixed(queue.name), BasicConsumeOptions::default());
    let mut deliveries = channel
        .basic_consume(name, "".into(), options, FieldTable::default())
        .await?;

    while !shutdown.is_requested() {
        let delivery = tokio::select! {
            next = deliveries.next() => next.context("the consumer was canceled")??,
            () = shutdown.clone().after(Duration::ZERO) => break,
        };
        let key = delivery.routing_key.as_str();
        let outcome = match Event::parse(key, &delivery.data) {
            Ok(event) => handle(&event).await,
            Err(error) => Ok(Handled::Poison(format!("{error:#}"))),
        };
        // The acknowledgment comes last, so a crash causes a redelivery and never a loss.
        match outcome {
            Ok(Handled::Done) => delivery.ack(BasicAckOptions::default()).await?,
            Ok(Handled::Poison(reason)) => {
                tracing::error!(key, "moving a message to the dead-letter queue: {reason}");
                delivery
                    .reject(BasicRejectOptions { requeue: false })
                    .await?
            }
            Err(error) => {
                tracing::warn!(key, "the message will be retried: {error:#}");
                // The broker redelivers at once, so an outage would otherwise cause a busy loop.
                shutdown.sleep(config.retry_delay).await;
                delivery
                    .reject(BasicRejectOptions { requeue: true })
                    .await?
            }
        };
    }
    Ok(())
}
