use lapin::{
    BasicProperties, Channel, Confirmation, Connection, ExchangeKind, Result,
    options::{BasicPublishOptions, ExchangeDeclareOptions, QueueDeclareOptions},
    types::{AMQPValue, FieldTable},
};

pub const BILLING_LIMIT: i32 = 3;
/// The delivery mode that makes a durable queue write the message to disk.
const PERSISTENT: u8 = 2;

#[derive(Clone, Debug)]
pub struct Names {
    pub exchange: String,
    pub audit: String,
    pub billing: String,
}

#[derive(Clone, Copy, Debug)]
pub struct Event<'a> {
    pub id: &'a str,
    pub routing_key: &'a str,
    pub body: &'a [u8],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Confirmed,
    Unroutable,
    Rejected,
}

pub async fn declare(channel: &Channel, names: &Names) -> Result<()> {
    let exchange = names.exchange.as_str();
    let durable = ExchangeDeclareOptions {
        durable: true,
        ..Default::default()
    };
    channel
        .exchange_declare(
            exchange.into(),
            ExchangeKind::Topic,
            durable,
            FieldTable::default(),
        )
        .await?;

    // By default, a full queue silently drops its oldest message. With `reject-publish`, the
    // publisher gets a nack instead.
    let mut bounded = FieldTable::default();
    bounded.insert("x-max-length".into(), AMQPValue::LongInt(BILLING_LIMIT));
    bounded.insert(
        "x-overflow".into(),
        AMQPValue::LongString("reject-publish".into()),
    );

    // In a binding, `#` matches any number of words, and `*` matches exactly one.
    for (queue, pattern, arguments) in [
        (names.audit.as_str(), "order.#", FieldTable::default()),
        (names.billing.as_str(), "order.*.paid", bounded),
    ] {
        channel
            .queue_declare(queue.into(), QueueDeclareOptions::durable(), arguments)
            .await?;
        channel
            .queue_bind(
                queue.into(),
                exchange.into(),
                pattern.into(),
                Default::default(),
                FieldTable::default(),
            )
            .await?;
    }
    Ok(())
}

async fn confirm_channel(connection: &Connection) -> Result<Channel> {
    let channel = connection.create_channel().await?;
    channel.confirm_select(Default::default()).await?;
    Ok(channel)
}

#[derive(Debug)]
pub struct Publisher<'a> {
    connection: &'a Connection,
    channel: Channel,
}

impl<'a> Publisher<'a> {
    pub async fn new(connection: &'a Connection) -> Result<Self> {
        let channel = confirm_channel(connection).await?;
        Ok(Self {
            connection,
            channel,
        })
    }

    pub async fn publish(&mut self, exchange: &str, event: Event<'_>) -> Result<Outcome> {
        // After a channel error, such as a missing exchange, the broker closes the channel.
        if !self.channel.status().connected() {
            self.channel = confirm_channel(self.connection).await?;
        }

        // Without `mandatory`, the broker would drop an unroutable message and still confirm it.
        let options = BasicPublishOptions {
            mandatory: true,
            ..Default::default()
        };
        let properties = BasicProperties::default()
            .with_delivery_mode(PERSISTENT)
            .with_message_id(event.id.into());
        let confirm = self
            .channel
            .basic_publish(
                exchange.into(),
                event.routing_key.into(),
                options,
                event.body,
                properties,
            )
            .await?;

        Ok(match confirm.await? {
            Confirmation::Ack(None) => Outcome::Confirmed,
            // The broker returns an unroutable message first, and then acknowledges it.
            Confirmation::Ack(Some(_)) => Outcome::Unroutable,
            Confirmation::Nack(_) => Outcome::Rejected,
            Confirmation::NotRequested => unreachable!("the channel is in confirm mode"),
        })
    }
}

#[cfg(test)]
mod tests;
