//! A topic that belongs to one test.

use std::ops::Range;

use anyhow::Result;
use kafka_protocol::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::incremental_alter_configs_request::{
    AlterConfigsResource, AlterableConfig,
};
use kafka_protocol::messages::offset_fetch_request::OffsetFetchRequestTopic;
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{
    CreateTopicsRequest, FetchRequest, FindCoordinatorRequest, GroupId,
    IncrementalAlterConfigsRequest, OffsetFetchRequest, ProduceRequest, TopicName,
};
use kafka_protocol::protocol::StrBytes;

use crate::batch;
use crate::broker::{Broker, TIMEOUT_MS, expect_success};
use crate::record::{RawRecord, Record, StoredRecord};

const MAX_BATCH_BYTES: usize = 1024 * 1024;
const MAX_FETCH_BYTES: i32 = 16 * 1024 * 1024;

/// A topic, which backlings deletes before the next run. Its methods bypass any proxy.
pub struct Topic {
    broker: Broker,
    name: TopicName,
    partitions: i32,
}

impl Topic {
    /// Creates a topic, and waits until it can be used.
    pub fn create(broker: Broker, name: &str, partitions: i32) -> Self {
        Self::with_size_limit(broker, name, partitions, MAX_BATCH_BYTES)
    }

    /// Creates a topic that rejects every write with `MESSAGE_TOO_LARGE`, which clients don't retry.
    pub fn rejecting_writes(broker: Broker, name: &str, partitions: i32) -> Self {
        Self::with_size_limit(broker, name, partitions, 1)
    }

    fn with_size_limit(broker: Broker, name: &str, partitions: i32, bytes: usize) -> Self {
        let name = TopicName(name.to_owned().into());
        let settings = vec![
            // The broker decompresses whatever it receives, so the tests need no codecs.
            setting("compression.type", "uncompressed".into()),
            setting("max.message.bytes", bytes.to_string()),
        ];
        let topic = CreatableTopic::default()
            .with_name(name.clone())
            .with_num_partitions(partitions)
            .with_replication_factor(1)
            .with_configs(settings);

        let request = CreateTopicsRequest::default().with_topics(vec![topic]);
        let created = broker.call(&request, 7, |it| it.topics[0].error_code);
        expect_success("create a topic", created);

        // A partition can only be read once it has a leader.
        let topic = Self {
            broker,
            name,
            partitions,
        };
        topic.records();
        topic
    }

    /// Ends [`Topic::rejecting_writes`]. The broker applies the change a moment later.
    pub fn accept_writes(&self) {
        const TOPIC_RESOURCE: i8 = 2;

        let limit = AlterableConfig::default()
            .with_name("max.message.bytes".into())
            .with_value(Some(MAX_BATCH_BYTES.to_string().into()));
        let topic = AlterConfigsResource::default()
            .with_resource_type(TOPIC_RESOURCE)
            .with_resource_name(self.name.0.clone())
            .with_configs(vec![limit]);
        let request = IncrementalAlterConfigsRequest::default().with_resources(vec![topic]);

        let changed = self
            .broker
            .call(&request, 1, |it| it.responses[0].error_code);
        expect_success("configure a topic", changed);
    }

    /// Returns the name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the numbers of the partitions.
    pub fn partitions(&self) -> Range<i32> {
        0..self.partitions
    }

    /// Stores `records` as one batch, and returns the offset of the first.
    pub fn append(&self, partition: i32, records: &[Record]) -> i64 {
        let records: Vec<RawRecord> = records.iter().cloned().map(RawRecord::from).collect();
        self.append_raw(partition, &records)
    }

    /// Like [`Topic::append`], for records with unusual headers.
    pub fn append_raw(&self, partition: i32, records: &[RawRecord]) -> i64 {
        expect_success("write to a topic", self.produce(partition, records))
    }

    /// Returns all records, ordered by partition and offset.
    pub fn records(&self) -> Vec<StoredRecord> {
        let mut stored = Vec::new();
        for partition in self.partitions() {
            for (offset, record) in self.read(partition) {
                stored.push(StoredRecord {
                    partition,
                    offset,
                    record: record.into(),
                });
            }
        }
        stored
    }

    /// Like [`Topic::records`], with the headers exactly as they are stored.
    pub fn raw_records(&self) -> Vec<RawRecord> {
        let stored = self.partitions().flat_map(|it| self.read(it));
        stored.map(|(_offset, record)| record).collect()
    }

    /// Returns the offset that `group` has committed, if any.
    pub fn committed_offset(&self, group: &str, partition: i32) -> Option<i64> {
        let offset = expect_success(
            "read a committed offset",
            self.fetch_offset(group, partition),
        );
        (offset >= 0).then_some(offset)
    }

    fn read(&self, partition: i32) -> Vec<(i64, RawRecord)> {
        expect_success("read a topic", self.fetch(partition))
    }

    fn produce(&self, partition: i32, records: &[RawRecord]) -> Result<i64> {
        let partition = PartitionProduceData::default()
            .with_index(partition)
            .with_records(Some(batch::encode(records)?));
        let topic = TopicProduceData::default()
            .with_name(self.name.clone())
            .with_partition_data(vec![partition]);
        let request = ProduceRequest::default()
            .with_acks(-1)
            .with_timeout_ms(TIMEOUT_MS)
            .with_topic_data(vec![topic]);

        let response = self.broker.call(&request, 9, |it| {
            it.responses[0].partition_responses[0].error_code
        })?;
        Ok(response.responses[0].partition_responses[0].base_offset)
    }

    fn fetch(&self, partition: i32) -> Result<Vec<(i64, RawRecord)>> {
        let from_start = FetchPartition::default()
            .with_partition(partition)
            .with_partition_max_bytes(MAX_FETCH_BYTES);
        let topic = FetchTopic::default()
            .with_topic(self.name.clone())
            .with_partitions(vec![from_start]);
        let request = FetchRequest::default().with_topics(vec![topic]);

        let response = self
            .broker
            .call(&request, 12, |it| it.responses[0].partitions[0].error_code)?;
        let batches = response.responses[0].partitions[0].records.clone();
        batch::decode(&batches.unwrap_or_default())
    }

    fn fetch_offset(&self, group: &str, partition: i32) -> Result<i64> {
        let group = StrBytes::from(group.to_owned());

        // The first of these requests makes the broker create the topic that stores offsets.
        let request = FindCoordinatorRequest::default().with_key(group.clone());
        self.broker.call(&request, 3, |it| it.error_code)?;

        let topic = OffsetFetchRequestTopic::default()
            .with_name(self.name.clone())
            .with_partition_indexes(vec![partition]);
        let request = OffsetFetchRequest::default()
            .with_group_id(GroupId(group))
            .with_topics(Some(vec![topic]));

        let response = self.broker.call(&request, 7, |it| it.error_code)?;
        Ok(response.topics[0].partitions[0].committed_offset)
    }
}

fn setting(name: &'static str, value: String) -> CreatableTopicConfig {
    CreatableTopicConfig::default()
        .with_name(name.into())
        .with_value(Some(value.into()))
}
