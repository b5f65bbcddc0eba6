//! Writes records to a Kafka topic.

use std::time::Duration;

use opentelemetry::Context;
use opentelemetry::trace::SpanKind;
use prost::Message as _;
use rdkafka::ClientConfig;
use rdkafka::error::KafkaResult;
use rdkafka::message::{BorrowedHeaders, BorrowedMessage, Header, Message as _, OwnedHeaders};
use rdkafka::producer::{FutureProducer, FutureRecord};

use crate::{config, pb, telemetry};

/// Clones share one producer.
#[derive(Clone)]
pub struct Publisher {
    producer: FutureProducer,
    topic: String,
}

impl Publisher {
    pub fn new(topic: String) -> anyhow::Result<Self> {
        let timeout_ms = config::optional("KAFKA_TIMEOUT_MS", "5000");
        let producer = ClientConfig::new()
            .set("bootstrap.servers", config::required("KAFKA_BROKERS")?)
            // librdkafka's default is CRC32, which chooses other partitions than the Java client.
            .set("partitioner", "murmur2_random")
            .set("acks", "all")
            // This numbers the records, so the broker recognizes a retry and doesn't store it again.
            .set("enable.idempotence", "true")
            // A timeout around `send` would leave the record in the queue, to be sent later.
            .set("delivery.timeout.ms", timeout_ms)
            .set("reconnect.backoff.max.ms", "1000")
            // The default is below the broker's limit, so a dead letter could exceed it.
            .set("message.max.bytes", "10000000")
            .create()?;

        Ok(Self { producer, topic })
    }

    pub async fn publish(&self, parcel_id: &str, scan: &pb::Scan) -> KafkaResult<()> {
        let event = pb::ScanEvent {
            // A counter would start again after a restart, so the ID is random.
            event_id: format!("{:032x}", rand::random::<u128>()),
            parcel_id: parcel_id.to_string(),
            scan: Some(scan.clone()),
        };
        let value = event.encode_to_vec();

        // Records with the same key go to the same partition, which keeps them in order.
        let record = FutureRecord::to(&self.topic)
            .key(parcel_id.as_bytes())
            .payload(value.as_slice());

        // Inject the new context, so that the producer span becomes the consumer's parent.
        let context = telemetry::start_span("send scans", SpanKind::Producer, &Context::current());
        let mut headers = OwnedHeaders::new();
        for (key, value) in &telemetry::trace_headers(&context) {
            headers = headers.insert(Header {
                key,
                value: Some(value),
            });
        }

        self.send(record.headers(headers))
            .await
            .inspect_err(|error| telemetry::set_error(&context, &error.to_string()))
    }

    pub async fn send_dead_letter(
        &self,
        original: &BorrowedMessage<'_>,
        reason: &str,
    ) -> KafkaResult<()> {
        let headers = original.headers().map(BorrowedHeaders::detach);
        let headers = headers.unwrap_or_default().insert(Header {
            key: "error",
            value: Some(reason),
        });

        // Copy the options, because a null key or value is different from an empty one.
        let mut record = FutureRecord::to(&self.topic).headers(headers);
        record.key = original.key();
        record.payload = original.payload();

        self.send(record).await
    }

    /// Waits until the broker has acknowledged the record.
    async fn send(&self, record: FutureRecord<'_, [u8], [u8]>) -> KafkaResult<()> {
        // This timeout only limits the wait for room in the producer's queue.
        match self.producer.send(record, Duration::ZERO).await {
            Ok(_delivery) => Ok(()),
            Err((error, _record)) => Err(error),
        }
    }
}
