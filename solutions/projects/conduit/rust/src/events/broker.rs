//! Connects to RabbitMQ, and declares the exchange and the queues.

use std::time::Duration;

use anyhow::{Context, Result};
use lapin::options::{ExchangeDeclareOptions, QueueBindOptions, QueueDeclareOptions};
use lapin::types::{AMQPValue, FieldTable};
use lapin::{Channel, Connection, ConnectionProperties, ExchangeKind};
use tokio::time::timeout;

use crate::events::EventsConfig;
use crate::events::contract::{DEAD_LETTERS, EXCHANGE, Queue};
use crate::shutdown::Shutdown;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// Runs `session` on a new connection, and again whenever it fails, until shutdown.
pub async fn stay_connected(
    config: &EventsConfig,
    shutdown: &Shutdown,
    session: impl AsyncFn(&Channel) -> Result<()>,
) {
    while !shutdown.is_requested() {
        let connected = tokio::select! {
            result = timeout(CONNECT_TIMEOUT, connect(config)) => result.context("timed out"),
            () = shutdown.clone().after(Duration::ZERO) => return,
        };
        // Dropping the connection closes it, and the broker requeues what wasn't acknowledged.
        let result = match connected.flatten() {
            Ok((_connection, channel)) => session(&channel).await,
            Err(error) => Err(error),
        };
        if let Err(error) = result {
            tracing::warn!("can't use the broker: {error:#}");
            shutdown.sleep(config.retry_delay).await;
        }
    }
}

async fn connect(config: &EventsConfig) -> Result<(Connection, Channel)> {
    let properties = ConnectionProperties::default();
    let connection = Connection::connect_uri(config.url.clone(), properties).await?;
    let channel = connection.create_channel().await?;
    declare(&channel, config).await?;
    Ok((connection, channel))
}

/// Each side also declares the other's queue, because an exchange drops a message that no queue is
/// bound for. Everything is durable, so that it survives a restart of the broker.
async fn declare(channel: &Channel, config: &EventsConfig) -> Result<()> {
    let exchange = config.prefixed(EXCHANGE);
    let options = ExchangeDeclareOptions {
        durable: true,
        ..Default::default()
    };
    channel
        .exchange_declare(
            exchange.clone(),
            ExchangeKind::Topic,
            options,
            FieldTable::default(),
        )
        .await?;

    let dead_letters = config.prefixed(DEAD_LETTERS);
    let durable = QueueDeclareOptions::durable();
    channel
        .queue_declare(dead_letters.clone(), durable, FieldTable::default())
        .await?;

    // The default exchange, whose name is empty, routes to the queue that the routing key names.
    let text = |value: &str| AMQPValue::LongString(value.into());
    let mut arguments = FieldTable::default();
    arguments.insert("x-dead-letter-exchange".into(), text(""));
    arguments.insert(
        "x-dead-letter-routing-key".into(),
        text(dead_letters.as_str()),
    );

    for queue in [Queue::PAYMENTS, Queue::TIPS] {
        let name = config.prefixed(queue.name);
        channel
            .queue_declare(name.clone(), durable, arguments.clone())
            .await?;
        for &key in queue.routing_keys {
            let (options, arguments) = (QueueBindOptions::default(), FieldTable::default());
            channel
                .queue_bind(
                    name.clone(),
                    exchange.clone(),
                    key.into(),
                    options,
                    arguments,
                )
                .await?;
        }
    }
    Ok(())
}
