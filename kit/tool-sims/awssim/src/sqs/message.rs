//! A message, and what `ReceiveMessage` reveals about it.

use crate::input::{entries, list, md5_hex, not_emulated};
use crate::{ACCOUNT, Error, Result};
use serde_json::{Value, json};

const ID_PREFIX: &str = "00000000-0000-4000-8000-";

#[derive(Default)]
pub(super) struct Message {
    pub(super) id: String,
    pub(super) body: String,
    pub(super) attributes: Value,
    /// The queue that the message was sent to.
    pub(super) source: String,
    pub(super) sent_at: u64,
    pub(super) visible_at: u64,
    pub(super) first_received_at: Option<u64>,
    pub(super) receives: u64,
    pub(super) receipt: String,
    pub(super) deleted_once: bool,
}

pub(super) fn id(serial: u64) -> String {
    format!("{ID_PREFIX}{serial:012}")
}

/// Rejects a string that isn't a receipt handle, such as a message ID. A stale handle is valid.
pub(super) fn check_receipt(receipt: &str) -> Result<()> {
    let parts = (receipt.strip_prefix(ID_PREFIX)).and_then(|rest| rest.split_once('#'));
    match parts {
        Some((serial, count)) if [serial, count].iter().all(|n| n.parse::<u64>().is_ok()) => Ok(()),
        _ => Err(Error::new(
            "ReceiptHandleIsInvalid",
            format!("{receipt:?} is not a valid receipt handle"),
        )),
    }
}

/// The attributes that a `ReceiveMessage` request asks for.
pub(super) struct Selection<'a> {
    system: Vec<&'a str>,
    custom: Vec<&'a str>,
}

impl<'a> Selection<'a> {
    pub(super) fn parse(input: &'a Value) -> Result<Self> {
        let names = |parameter| list(&input[parameter]).iter().filter_map(Value::as_str);
        let system = names("AttributeNames").chain(names("MessageSystemAttributeNames"));
        let system: Vec<_> = system.collect();
        if system.contains(&"DeadLetterQueueSourceArn") {
            return Err(not_emulated("DeadLetterQueueSourceArn"));
        }
        Ok(Self {
            system,
            custom: names("MessageAttributeNames").collect(),
        })
    }

    fn wants_custom(&self, name: &str) -> bool {
        let matches = |pattern: &&str| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix.trim_end_matches('.')),
            None => ["All", name].contains(pattern),
        };
        self.custom.iter().any(matches)
    }
}

impl Message {
    /// Hides the message for `timeout` seconds and returns its entry in the response.
    pub(super) fn receive(&mut self, now: u64, timeout: u64, selection: &Selection) -> Value {
        self.receives += 1;
        self.visible_at = now + timeout;
        self.receipt = format!("{}#{}", self.id, self.receives);
        let first_received_at = *self.first_received_at.get_or_insert(now);
        let mut entry = json!({
            "MessageId": self.id, "ReceiptHandle": self.receipt,
            "Body": self.body, "MD5OfBody": md5_hex(&self.body),
        });
        let milliseconds = |seconds: u64| seconds.saturating_mul(1_000).to_string();
        for (name, value) in [
            ("ApproximateReceiveCount", self.receives.to_string()),
            (
                "ApproximateFirstReceiveTimestamp",
                milliseconds(first_received_at),
            ),
            ("SenderId", ACCOUNT.into()),
            ("SentTimestamp", milliseconds(self.sent_at)),
        ] {
            if selection
                .system
                .iter()
                .any(|each| ["All", name].contains(each))
            {
                entry["Attributes"][name] = value.into();
            }
        }
        for (name, value) in entries(&self.attributes) {
            if selection.wants_custom(name) {
                entry["MessageAttributes"][name] = value.clone();
            }
        }
        entry
    }
}
