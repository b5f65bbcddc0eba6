//! The relay, which moves events from the outbox to the broker.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use lapin::options::{BasicPublishOptions, ConfirmSelectOptions};
use lapin::{BasicProperties, Channel, Confirmation};
use tokio::time::timeout;

use crate::db::Pool;
use crate::events::EventsConfig;
use crate::events::contract::EXCHANGE;
use crate::events::outbox::{self, Message};
use crate::shutdown::Shutdown;

const CONFIRM_TIMEOUT: Duration = Duration::from_secs(5);

/// The delivery mode that makes the broker write a message to disk.
const PERSISTENT: u8 = 2;

/// Runs until shutdown, or until the broker fails. A database error doesn't need a new connection.
pub async fn run(
    channel: &Channel,
    config: &EventsConfig,
    pool: &Pool,
    shutdown: &Shutdown,
) -> Result<()> {
    channel
        .confirm_select(ConfirmSelectOptions::default())
        .await?;
    while !shutdown.is_requested() {
        ensure!(channel.status().connected(), "the connection was closed");
        let claimed = claim(pool, config).await.unwrap_or_else(|error| {
            tracing::warn!("can't read the event outbox: {error:#}");
            None
        });
        let Some(message) = claimed else {
            shutdown.sleep(config.outbox_poll_interval).await;
            continue;
        };

        let published = timeout(CONFIRM_TIMEOUT, publish(channel, config, &message)).await;
        let published = published.context("the confirm timed out").flatten();
        if let Err(error) = record(pool, config, &message, published.is_ok()).await {
            tracing::warn!("the event will be published again after its lease: {error:#}");
        }
        published?;
    }
    Ok(())
}

async fn claim(pool: &Pool, config: &EventsConfig) -> Result<Option<Message>> {
    let conn = pool.get().await?;
    Ok(outbox::claim(&conn, config.outbox_lease).await?)
}

/// Only the confirm proves that the message is safe. Writing it to the socket doesn't.
async fn publish(channel: &Channel, config: &EventsConfig, message: &Message) -> Result<()> {
    // Without `mandatory`, the broker would also confirm a message that reached no queue.
    let options = BasicPublishOptions {
        mandatory: true,
        ..Default::default()
    };
    let properties = BasicProperties::default()
        .with_content_type("application/json".into())
        .with_delivery_mode(PERSISTENT);
    let (exchange, key) = (config.prefixed(EXCHANGE), message.routing_key.as_str());
    let confirm = channel
        .basic_publish(
            exchange,
            key.into(),
            options,
            message.body.as_bytes(),
            properties,
        )
        .await?;
    match confirm.await? {
        Confirmation::Ack(None) => Ok(()),
        Confirmation::Ack(Some(_)) => bail!("no queue is bound for {key}"),
        Confirmation::Nack(_) | Confirmation::NotRequested => bail!("{key} wasn't confirmed"),
    }
}

/// An unconfirmed message may still have arrived, so consumers have to expect duplicates.
async fn record(
    pool: &Pool,
    config: &EventsConfig,
    message: &Message,
    confirmed: bool,
) -> Result<()> {
    let conn = pool.get().await?;
    if confirmed {
        outbox::delete(&conn, message.id).await?;
    } else {
        outbox::retry_later(&conn, message.id, config.outbox_retry_delay).await?;
    }
    Ok(())
}
