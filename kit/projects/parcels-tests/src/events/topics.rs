//! Creates topics and their records, and shows records in a failure.

use kafka_tests::{Broker, Proxy, Record, Request, StoredRecord, Topic};
use prost::Message;
use subprocess::report::abbreviate;

use crate::proto::{Scan, ScanEvent, ScanStatus};
use crate::report::{check, fail};
use crate::trace_context::random_id;

/// The number of partitions in a topic for scans.
pub const PARTITIONS: i32 = 3;

const ACKS_ALL: i16 = -1;
const MAX_LISTED_RECORDS: usize = 4;
const MAX_SHOWN_BYTES: usize = 80;

/// What a new topic does with the learner's records.
#[derive(Clone, Copy)]
pub enum Writes {
    /// It stores them.
    Accepted,
    /// It rejects them until [`Topic::accept_writes`] is called.
    Rejected,
}

/// The broker outlives a run of the tests, so a counter wouldn't be unique.
pub(super) fn unique_name(prefix: &str) -> String {
    format!("{prefix}-{}", &random_id()[..8])
}

pub(super) fn create_topic(prefix: &str, partitions: i32, writes: Writes) -> Topic {
    let broker = Broker::from_env();
    let name = unique_name(prefix);

    match writes {
        Writes::Accepted => Topic::create(broker, &name, partitions),
        Writes::Rejected => Topic::rejecting_writes(broker, &name, partitions),
    }
}

/// Returns a valid event with an ID of its own.
pub fn new_event(parcel_id: &str, sequence: u32, location: &str) -> ScanEvent {
    let scan = Scan {
        sequence,
        status: ScanStatus::InTransit.into(),
        location: location.into(),
        celsius: None,
    };
    ScanEvent {
        event_id: unique_name("e"),
        parcel_id: parcel_id.into(),
        scan: Some(scan),
    }
}

/// Returns the record that a producer would send for `event`.
pub fn record_of(event: &ScanEvent) -> Record {
    Record::new(event.parcel_id.as_str(), event.encode_to_vec())
}

/// Returns the event in a record that the learner's program wrote.
#[track_caller]
pub fn decode(stored: &StoredRecord) -> ScanEvent {
    match event_in(&stored.record) {
        Some(event) => event,
        None => fail(
            "a record's value must be a ScanEvent in Protobuf's binary format",
            describe(stored),
        ),
    }
}

pub(super) fn event_in(record: &Record) -> Option<ScanEvent> {
    ScanEvent::decode(record.value.as_deref()?).ok()
}

/// Shows a record's position, key and headers, and its decoded value below them.
pub fn describe(stored: &StoredRecord) -> String {
    let StoredRecord {
        partition,
        offset,
        record,
    } = stored;

    let key = quote(record.key.as_deref());
    let mut text = format!("partition {partition}, offset {offset}, key {key}");
    for (name, value) in &record.headers {
        text += &format!(", {name}={}", quote(Some(value)));
    }

    let Some(mut event) = event_in(record) else {
        return format!("{text}\n  value {}", quote(record.value.as_deref()));
    };

    // With its scan, an event is too wide for one line.
    match event.scan.take() {
        Some(scan) => format!("{text}\n  event {event}\n  scan  {scan}"),
        None => format!("{text}\n  event {event}"),
    }
}

/// Describes the last few of `records`.
pub fn list(records: &[StoredRecord]) -> String {
    let heading = match records.len() {
        0 => "The topic is empty.".into(),
        1 => "The topic has 1 record:".into(),
        count @ ..=MAX_LISTED_RECORDS => format!("The topic has {count} records:"),
        count => format!("The topic has {count} records, including:"),
    };

    let last = &records[records.len().saturating_sub(MAX_LISTED_RECORDS)..];
    let lines: Vec<String> = last.iter().map(describe).collect();
    format!("{heading}\n{}", lines.join("\n"))
}

fn quote(bytes: Option<&[u8]>) -> String {
    let Some(bytes) = bytes else {
        return "null".into();
    };

    let text = match str::from_utf8(bytes) {
        Ok(text) => format!("{text:?}"),
        Err(_) => format!("\"{}\"", bytes.escape_ascii()),
    };
    abbreviate(&text, MAX_SHOWN_BYTES)
}

/// Checks that every write through `proxy` has asked for `acks=all`.
#[track_caller]
pub fn check_acks(proxy: &Proxy) {
    for request in proxy.requests() {
        if let Request::Produce { acks } = request {
            check(
                acks == ACKS_ALL,
                "records must be sent with acks=all",
                format!("A Produce request had acks={acks}."),
            );
        }
    }
}
