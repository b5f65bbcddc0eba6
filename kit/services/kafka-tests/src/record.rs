//! Records and their positions.

use std::collections::BTreeMap;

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

/// A record whose headers are a list, as they are in Kafka.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RawRecord {
    /// The key, unless it's null.
    pub key: Option<Vec<u8>>,
    /// The value, unless it's null.
    pub value: Option<Vec<u8>>,
    /// The names and values of the headers. A name may be repeated, and needn't be UTF-8.
    pub headers: Vec<(Vec<u8>, Vec<u8>)>,
}

impl RawRecord {
    /// Adds a header after the existing ones.
    #[must_use]
    pub fn with_header(mut self, name: impl Into<Vec<u8>>, value: impl Into<Vec<u8>>) -> Self {
        self.headers.push((name.into(), value.into()));
        self
    }
}

impl From<Record> for RawRecord {
    fn from(record: Record) -> Self {
        let headers = record.headers.into_iter();
        Self {
            key: record.key,
            value: record.value,
            headers: headers.map(|(name, value)| (name.into(), value)).collect(),
        }
    }
}

impl From<RawRecord> for Record {
    /// Keeps the last value of a repeated header.
    fn from(raw: RawRecord) -> Self {
        let headers = raw.headers.into_iter();
        Self {
            key: raw.key,
            value: raw.value,
            headers: headers
                .map(|(name, value)| (String::from_utf8_lossy(&name).into(), value))
                .collect(),
        }
    }
}
