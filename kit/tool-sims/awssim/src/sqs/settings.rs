//! The configurable attributes of a queue.

use crate::input::{document, entries, not_emulated, number, text};
use crate::{Error, Result};
use serde_json::Value;
use std::ops::RangeInclusive;

pub(super) const LONGEST_TIMEOUT: u64 = 43_200;
const MEBIBYTE: u64 = 1 << 20;

/// The name, default and range of each numeric attribute.
const NUMERIC: [(&str, u64, RangeInclusive<u64>); 5] = [
    ("DelaySeconds", 0, 0..=900),
    ("MaximumMessageSize", MEBIBYTE, 1_024..=MEBIBYTE),
    ("MessageRetentionPeriod", 345_600, 60..=1_209_600),
    ("ReceiveMessageWaitTimeSeconds", 0, 0..=20),
    ("VisibilityTimeout", 30, 0..=LONGEST_TIMEOUT),
];

/// Attributes that SQS has but the emulator doesn't.
const UNSUPPORTED: &str = "ContentBasedDeduplication CreatedTimestamp DeduplicationScope FifoQueue \
    FifoThroughputLimit KmsDataKeyReusePeriodSeconds KmsMasterKeyId LastModifiedTimestamp \
    RedriveAllowPolicy SqsManagedSseEnabled";

#[derive(Clone, PartialEq)]
pub(super) struct Settings {
    /// The attributes in the format of `GetQueueAttributes`.
    pub(super) attributes: Value,
    /// The dead-letter queue's ARN, and how many times a message can be received before it is moved
    /// there.
    pub(super) redrive: Option<(String, u64)>,
}

/// Checks that an attribute exists and can be configured.
pub(super) fn check_name(name: &str) -> Result<()> {
    if matches!(name, "Policy" | "RedrivePolicy") || NUMERIC.iter().any(|each| each.0 == name) {
        Ok(())
    } else if UNSUPPORTED.split(' ').any(|each| each == name) {
        Err(not_emulated(name))
    } else {
        let message = format!("unknown attribute {name}");
        Err(Error::new("InvalidAttributeName", message))
    }
}

impl Default for Settings {
    fn default() -> Self {
        let defaults = NUMERIC.map(|(name, default, _)| (name, default.to_string()));
        Self {
            attributes: Value::from_iter(defaults),
            redrive: None,
        }
    }
}

impl Settings {
    /// Returns these settings with `changes` applied. An empty string removes a policy.
    pub(super) fn with(&self, changes: &Value) -> Result<Self> {
        let invalid_value = |error: Error| Error::new("InvalidAttributeValue", error.message);
        let mut attributes = self.attributes.as_object().cloned().unwrap_or_default();
        for (name, value) in entries(changes) {
            check_name(name)?;
            if name.ends_with("Policy") && value == "" {
                attributes.remove(name);
                continue;
            }
            text(changes, name).map_err(invalid_value)?;
            // Policies are normalized so that equal settings compare as equal.
            let value = match NUMERIC.into_iter().find(|each| each.0 == name) {
                Some((_, default, range)) => number(changes, name, default, range).map(Value::from),
                None => document(changes, name),
            };
            let value = value.map_err(invalid_value)?;
            attributes.insert(name.clone(), value.to_string().into());
        }
        let attributes = Value::from(attributes);
        let redrive = match document(&attributes, "RedrivePolicy")? {
            Value::Null => None,
            policy => Some((
                text(&policy, "deadLetterTargetArn")?.into(),
                number(&policy, "maxReceiveCount", 10, 1..=1_000)?,
            )),
        };
        Ok(Self {
            attributes,
            redrive,
        })
    }

    /// Returns a numeric attribute.
    pub(super) fn get(&self, name: &str) -> u64 {
        let value = self.attributes[name].as_str().and_then(|n| n.parse().ok());
        value.expect("numeric attributes are validated and have defaults")
    }
}
