//! Calls the notifier for each scan in the topic.

use std::time::Duration;

use rdkafka::ClientConfig;
use rdkafka::consumer::{Consumer as _, StreamConsumer};
use rdkafka::message::BorrowedMessage;
use tonic::Code;

use crate::notifier::Notifier;
use crate::publisher::Publisher;
use crate::{config, shutdown};

const RETRY_DELAY: Duration = Duration::from_millis(100);

pub async fn run() -> anyhow::Result<()> {
    let stopping = shutdown::on_sigterm()?;
    let notifier = Notifier::new()?;
    let dead_letters = Publisher::new(config::required("KAFKA_DEAD_LETTER_TOPIC")?)?;

    // Dropping it commits and leaves the group, so that nobody waits for our session to time out.
    let consumer = join_group()?;

    // SIGTERM only interrupts the wait for a record, so a call in flight can finish.
    while let Some(received) = stopping.run_until_cancelled(consumer.recv()).await {
        let record = match received {
            Ok(record) => record,
            Err(error) => {
                // The client reconnects and rejoins by itself, so this is no reason to exit.
                eprintln!("polling: {error}");
                continue;
            }
        };

        // Skipping the record would lose it, because a later commit covers the earlier offsets.
        while let Err(error) = process(&record, &notifier, &dead_letters).await {
            eprintln!("retrying: {error}");
            tokio::time::sleep(RETRY_DELAY).await;

            if stopping.is_cancelled() {
                return Ok(());
            }
        }

        // Only now may the offset be committed. A crash repeats a record, but loses none.
        if let Err(error) = consumer.store_offset_from_message(&record) {
            // The partition has moved to another member, which will repeat the record.
            eprintln!("storing an offset: {error}");
        }
    }
    Ok(())
}

async fn process(
    record: &BorrowedMessage<'_>,
    notifier: &Notifier,
    dead_letters: &Publisher,
) -> anyhow::Result<()> {
    match notifier.notify(record).await {
        // Retrying a poison message would block its partition forever.
        Err(status) if status.code() == Code::InvalidArgument => {
            // Wait for the acknowledgment, or a crash after the commit could lose the copy.
            let reason = format!("poison message: {}", status.message());
            Ok(dead_letters.send_dead_letter(record, &reason).await?)
        }
        result => Ok(result?),
    }
}

fn join_group() -> anyhow::Result<StreamConsumer> {
    let consumer: StreamConsumer = ClientConfig::new()
        .set("bootstrap.servers", config::required("KAFKA_BROKERS")?)
        .set("group.id", config::required("KAFKA_GROUP")?)
        .set("session.timeout.ms", "3000")
        .set("heartbeat.interval.ms", "500")
        // By default, a new group skips the records that are already in the topic.
        .set("auto.offset.reset", "earliest")
        // A background thread commits the stored offsets. By default, an offset is stored as soon
        // as `recv` returns its record, before it has been processed.
        .set("enable.auto.offset.store", "false")
        .set("auto.commit.interval.ms", "500")
        .set("reconnect.backoff.max.ms", "1000")
        .create()?;

    consumer.subscribe(&[&config::required("KAFKA_TOPIC")?])?;
    Ok(consumer)
}
