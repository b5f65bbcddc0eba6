//! Records, and the batch format that stores them.

use std::collections::BTreeMap;
use std::time::UNIX_EPOCH;

use anyhow::Result;
use bytes::Bytes;
use kafka_protocol::records::{
    self, Compression, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};

/// What a producer sends.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The key, unless it's null.
    pub key: Option<Vec<u8>>,
    /// The value, unless it's null.
    pub value: Option<Vec<u8>>,
    /// The headers by name. A null value counts as empty.
    pub headers: BTreeMap<String, Vec<u8>>,
}

/// A record and its position in a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredRecord {
    /// The partition, counting from 0.
    pub partition: i32,
    /// The offset within the partition.
    pub offset: i64,
    /// The contents.
    pub record: Record,
}

impl Record {
    /// Creates a record without headers.
    pub fn new(key: impl Into<Vec<u8>>, value: impl Into<Vec<u8>>) -> Self {
        Self {
            key: Some(key.into()),
            value: Some(value.into()),
            headers: BTreeMap::new(),
        }
    }

    /// Adds a header.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: impl Into<Vec<u8>>) -> Self {
        self.headers.insert(name.into(), value.into());
        self
    }

    /// Returns a header's value as text.
    pub fn header(&self, name: &str) -> Option<String> {
        Some(String::from_utf8_lossy(self.headers.get(name)?).into())
    }
}

pub(crate) fn encode_batch(contents: &[Record]) -> Result<Bytes> {
    let timestamp = UNIX_EPOCH.elapsed()?.as_millis() as i64;

    let mut batch = Vec::new();
    for (record, index) in contents.iter().cloned().zip(0..) {
        let headers = record.headers.into_iter();
        batch.push(records::Record {
            transactional: false,
            control: false,
            delete_horizon: false,
            partition_leader_epoch: records::NO_PARTITION_LEADER_EPOCH,
            producer_id: records::NO_PRODUCER_ID,
            producer_epoch: records::NO_PRODUCER_EPOCH,
            timestamp_type: TimestampType::Creation,
            timestamp,
            // The encoder starts another batch unless these two advance together.
            offset: i64::from(index),
            sequence: records::NO_SEQUENCE + index,
            key: record.key.map(Bytes::from),
            value: record.value.map(Bytes::from),
            headers: headers
                .map(|(name, value)| (name.into(), Some(value.into())))
                .collect(),
        });
    }

    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut bytes = Vec::new();
    RecordBatchEncoder::encode(&mut bytes, &batch, &options)?;
    Ok(bytes.into())
}

/// Decodes uncompressed batches, without the control records that end transactions.
pub(crate) fn decode_batches(partition: i32, mut bytes: Bytes) -> Result<Vec<StoredRecord>> {
    let batches = RecordBatchDecoder::decode_all(&mut bytes)?;
    let all = batches.into_iter().flat_map(|batch| batch.records);

    let mut stored = Vec::new();
    for decoded in all.filter(|it| !it.control) {
        let headers = decoded.headers.into_iter();
        let record = Record {
            key: decoded.key.map(Vec::from),
            value: decoded.value.map(Vec::from),
            headers: headers
                .map(|(name, value)| (name.to_string(), value.unwrap_or_default().into()))
                .collect(),
        };
        stored.push(StoredRecord {
            partition,
            offset: decoded.offset,
            record,
        });
    }
    Ok(stored)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_form_one_batch_that_tells_null_from_empty() {
        let records = [
            Record::default(),
            Record::new("", ""),
            Record::new("key", [0xff; 300]).with_header("name", "value"),
        ];

        let mut bytes = encode_batch(&records).unwrap();
        let decoded = decode_batches(0, bytes.clone()).unwrap();

        assert!(decoded.iter().map(|it| &it.record).eq(&records));
        assert!(decoded.iter().map(|it| it.offset).eq(0..3));
        assert_eq!(RecordBatchDecoder::decode_all(&mut bytes).unwrap().len(), 1);
    }
}
