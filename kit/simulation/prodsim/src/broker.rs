//! Partitioned topics, like Kafka's. Each topic has one consumer group with one member.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::watch;
use tracing::{Instrument, info_span};

use crate::cluster::Process;
use crate::context::Context;
use crate::lock;

/// A message in a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The partition, which is determined by the key.
    pub partition: usize,
    /// The record's position in its partition.
    pub offset: usize,
    /// When the record was produced, measured from the start of the simulation.
    pub timestamp: Duration,
    /// The key.
    pub key: String,
    /// The payload, which the broker doesn't validate.
    pub payload: String,
}

#[derive(Clone, Default)]
struct Partition {
    records: Vec<Record>,
    /// The offset at which a new consumer starts.
    committed: usize,
}

/// A test's handle on a topic.
#[derive(Clone)]
pub struct Topic(Arc<Inner>);

struct Inner {
    context: Arc<Context>,
    name: String,
    partitions: Mutex<Vec<Partition>>,
    appended: watch::Sender<()>,
}

impl Topic {
    pub(crate) fn new(context: &Arc<Context>, name: &str, partitions: usize) -> Self {
        Self(Arc::new(Inner {
            context: Arc::clone(context),
            name: name.into(),
            partitions: Mutex::new(vec![Partition::default(); partitions.max(1)]),
            appended: watch::Sender::new(()),
        }))
    }

    /// Appends a record to the partition for its key, and returns the record.
    pub fn produce(&self, key: &str, payload: &str) -> Record {
        let Inner { context, name, .. } = &*self.0;
        let mut partitions = lock(&self.0.partitions);
        let partition = key.bytes().map(usize::from).sum::<usize>() % partitions.len();
        let records = &mut partitions[partition].records;
        let record = Record {
            partition,
            offset: records.len(),
            timestamp: context.start.elapsed(),
            key: key.into(),
            payload: payload.into(),
        };
        records.push(record.clone());
        context.count("kafka_records_produced_total", &[("topic", name)], 1.0);
        self.0.appended.send_replace(());
        record
    }

    /// Returns every record, ordered by partition and offset.
    pub fn records(&self) -> Vec<Record> {
        let partitions = lock(&self.0.partitions);
        let records = partitions.iter().flat_map(|it| &it.records);
        records.cloned().collect()
    }

    /// Returns the number of records that haven't been committed.
    pub fn lag(&self) -> usize {
        let partitions = lock(&self.0.partitions);
        let lags = partitions.iter().map(|it| it.records.len() - it.committed);
        lags.sum()
    }

    pub(crate) fn update_gauges(&self) {
        let Inner { context, name, .. } = &*self.0;
        context.count("kafka_records_produced_total", &[("topic", name)], 0.0);
        for (index, partition) in lock(&self.0.partitions).iter().enumerate() {
            let labels = [("topic", name.as_str()), ("partition", &index.to_string())];
            let (end, committed) = (partition.records.len() as f64, partition.committed as f64);
            context.gauge("kafka_committed_offset", &labels, committed);
            context.gauge("kafka_consumer_lag", &labels, end - committed);
        }
    }
}

/// A service's consumer. Offsets are only committed when it calls [`Consumer::commit`].
pub struct Consumer {
    topic: Topic,
    process: Arc<Process>,
    /// The next offset to read from each partition.
    positions: Vec<usize>,
}

impl Consumer {
    pub(crate) fn new(topic: Topic, process: &Arc<Process>) -> Self {
        let committed = |partition: &Partition| partition.committed;
        let positions = lock(&topic.0.partitions).iter().map(committed).collect();
        Self {
            topic,
            process: Arc::clone(process),
            positions,
        }
    }

    /// Waits for records, and returns up to `max` of them from each partition. It is safe to
    /// cancel.
    pub async fn poll(&mut self, max: usize) -> Vec<Record> {
        let mut appended = self.topic.0.appended.subscribe();
        loop {
            self.process.round_trip(|| ()).await;
            let mut batch = Vec::new();
            let positions = self.positions.iter_mut();
            for (partition, position) in lock(&self.topic.0.partitions).iter().zip(positions) {
                for record in partition.records.iter().skip(*position).take(max) {
                    batch.push(record.clone());
                    *position += 1;
                }
            }
            if !batch.is_empty() {
                return batch;
            }
            let _ = appended.changed().await;
        }
    }

    /// Makes the next poll read a partition from `offset`.
    pub fn seek(&mut self, partition: usize, offset: usize) {
        self.positions[partition] = offset;
    }

    /// Commits a record, and with it all earlier records in its partition.
    pub async fn commit(&self, record: &Record) {
        let partitions = &self.topic.0.partitions;
        let commit = || {
            let partition = &mut lock(partitions)[record.partition];
            partition.committed = partition.records.len().min(record.offset + 1);
        };
        self.process.round_trip(commit).await;
    }
}

/// A service's producer.
#[derive(Clone)]
pub struct Producer {
    topic: Topic,
    process: Arc<Process>,
}

impl Producer {
    pub(crate) fn new(topic: Topic, process: &Arc<Process>) -> Self {
        let process = Arc::clone(process);
        Self { topic, process }
    }

    /// Sends a record and waits for the broker's acknowledgment.
    pub async fn send(&self, key: &str, payload: &str) {
        let span = info_span!("kafka produce", topic = self.topic.0.name, key);
        let produce = self.process.round_trip(|| self.topic.produce(key, payload));
        produce.instrument(span).await;
    }
}
