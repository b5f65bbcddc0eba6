use lapin::{
    Channel, Confirmation, Consumer, Result,
    message::Delivery,
    options::{BasicPublishOptions, BasicRejectOptions, QueueDeclareOptions},
    types::{AMQPValue, FieldTable},
};

pub const MAX_ATTEMPTS: i64 = 3;
pub const PREFETCH: u16 = 5;

/// The names of the queues.
#[derive(Clone, Debug)]
pub struct Queues {
    pub work: String,
    pub retry: String,
    pub parked: String,
}

/// The result of processing a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Processed,
    TransientFailure,
    PermanentFailure,
}

/// Returns the arguments that dead-letter to `queue`. The default exchange, whose name is empty,
/// routes a message to the queue that its routing key names.
fn dead_letter_to(queue: &str) -> FieldTable {
    let mut arguments = FieldTable::default();
    arguments.insert(
        "x-dead-letter-exchange".into(),
        AMQPValue::LongString("".into()),
    );
    arguments.insert(
        "x-dead-letter-routing-key".into(),
        AMQPValue::LongString(queue.into()),
    );
    arguments
}

/// Returns how often the message was rejected from `queue`, or `None` if it never was.
fn rejections(delivery: &Delivery, queue: &str) -> Option<i64> {
    let deaths = delivery
        .properties
        .headers()
        .as_ref()?
        .inner()
        .get("x-death")?
        .as_array()?;

    // The broker keeps one entry for each pair of queue and reason, so match both.
    let has_field = |death: &FieldTable, key: &str, value: &str| {
        death.inner().get(key) == Some(&AMQPValue::LongString(value.into()))
    };
    let mut deaths = deaths
        .as_slice()
        .iter()
        .filter_map(AMQPValue::as_field_table);
    let death = deaths
        .find(|death| has_field(death, "queue", queue) && has_field(death, "reason", "rejected"))?;
    death.inner().get("count")?.as_long_long_int()
}

/// Publishes a copy of the message, and returns whether `queue` has accepted it.
async fn park(channel: &Channel, queue: &str, delivery: &Delivery) -> Result<bool> {
    // Without `mandatory`, the broker would confirm a message that no queue received.
    let options = BasicPublishOptions {
        mandatory: true,
        ..Default::default()
    };
    let properties = delivery.properties.clone();
    let confirm = channel
        .basic_publish("".into(), queue.into(), options, &delivery.data, properties)
        .await?;

    // Only a plain ack counts. A full queue can cause a nack, and an ack that carries a returned
    // message means that the queue doesn't exist.
    Ok(matches!(confirm.await?, Confirmation::Ack(None)))
}

pub async fn declare(channel: &Channel, queues: &Queues, delay_ms: i32) -> Result<()> {
    // Nobody consumes from `retry`. Messages wait there until they expire, which is the delay.
    let mut delayed = dead_letter_to(&queues.work);
    delayed.insert("x-message-ttl".into(), AMQPValue::LongInt(delay_ms));
    for (queue, arguments) in [
        (&queues.work, dead_letter_to(&queues.retry)),
        (&queues.retry, delayed),
        (&queues.parked, FieldTable::default()),
    ] {
        channel
            .queue_declare(
                queue.as_str().into(),
                QueueDeclareOptions::durable(),
                arguments,
            )
            .await?;
    }
    Ok(())
}

pub async fn consume(channel: &Channel, queues: &Queues) -> Result<Consumer> {
    // `park` needs publisher confirms on this channel.
    channel.confirm_select(Default::default()).await?;
    channel.basic_qos(PREFETCH, Default::default()).await?;
    channel
        .basic_consume(
            queues.work.as_str().into(),
            "".into(),
            // `no_ack` defaults to false, so the broker waits for acknowledgments.
            Default::default(),
            FieldTable::default(),
        )
        .await
}

pub async fn settle(
    channel: &Channel,
    queues: &Queues,
    delivery: &Delivery,
    outcome: Outcome,
) -> Result<()> {
    let attempt = 1 + rejections(delivery, &queues.work).unwrap_or(0);
    let should_ack = match outcome {
        Outcome::Processed => true,
        Outcome::TransientFailure if attempt < MAX_ATTEMPTS => false,
        Outcome::TransientFailure | Outcome::PermanentFailure => {
            // Park before acknowledging, so that a crash in between can't lose the message. If the
            // broker doesn't accept the copy, the original goes through `retry` again.
            park(channel, &queues.parked, delivery).await?
        }
    };

    if should_ack {
        // `multiple` defaults to false, so this acknowledges only this delivery.
        delivery.ack(Default::default()).await?;
    } else {
        // A requeued message would come back immediately. This one is dead-lettered to `retry`.
        delivery
            .reject(BasicRejectOptions { requeue: false })
            .await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
