use std::thread;
use std::time::{Duration, Instant};

use kafka_tests::{StoredRecord, partition_for};
use parcels_tests::events::{PARTITIONS, Producer, Writes, check_acks, decode, describe, list};
use parcels_tests::proto::ScanStatus::{Delivered, InTransit, PickedUp};
use parcels_tests::proto::{RecordScanRequest, Scan};
use parcels_tests::{
    Code, Collector, Env, Signal, SpanKind, TraceContext, check, check_eq, create, fail, get, note,
    scan, wait_up_to, watch,
};

/// The time that a wrong answer gets to reveal itself. A correct one passes however long this is.
const MOMENT: Duration = Duration::from_millis(300);

/// How long a call may take with `short_timeout`, even on a busy machine.
const TIMEOUT_ALLOWANCE: Duration = Duration::from_secs(9);

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(5);

const GIVES_UP: &str = "during an outage, RecordScan must give up after KAFKA_TIMEOUT_MS (1000)";

fn short_timeout() -> Env {
    vec![("KAFKA_TIMEOUT_MS", "1000".into())]
}

fn scan_in(stored: &StoredRecord) -> Scan {
    decode(stored).scan.unwrap_or_default()
}

#[track_caller]
fn check_scans(producer: &Producer, id: &str, scans: &[Scan], expected: &str) {
    let parcel = producer.client.send(get(id)).ok();
    check(parcel.scans == scans, expected, parcel);
}

/// Returns how long the call took.
#[track_caller]
fn check_scan_times_out(producer: &Producer, id: &str, location: &str) -> Duration {
    let start = Instant::now();
    let call = producer.client.send(scan(id, InTransit, location));
    wait_up_to(TIMEOUT_ALLOWANCE, GIVES_UP, || {
        call.has_ended().then_some(())
    });

    call.fails(Code::Unavailable, "a scan during an outage");
    start.elapsed()
}

#[track_caller]
fn trace_in(stored: &StoredRecord) -> TraceContext {
    let header = stored.record.header("traceparent").unwrap_or_default();
    match TraceContext::parse(&header) {
        Some(context) => context,
        None => fail(
            "a record must have a valid traceparent header",
            describe(stored),
        ),
    }
}

#[test]
fn each_accepted_scan_becomes_a_record() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();
    let send = |request| producer.finish(producer.client.send(request));

    producer
        .scan(&id, "")
        .fails(Code::InvalidArgument, "a scan without a location");
    producer
        .scan("unknown", "Oslo")
        .fails(Code::NotFound, "a scan of an unknown parcel");
    let unusual = RecordScanRequest {
        status: 7,
        celsius: Some(0),
        ..scan(&id, InTransit, "Tromsø")
    };
    let requests = [
        scan(&id, PickedUp, "Oslo"),
        unusual,
        scan(&id, Delivered, "Kiel"),
    ];
    let scans = requests.map(|request| send(request).ok());
    producer
        .scan(&id, "Oslo")
        .fails(Code::FailedPrecondition, "a scan after the delivery");

    let records = producer.records(scans.len());
    for scan in scans {
        let has_scan = |stored| decode(stored).parcel_id == id && scan_in(stored) == scan;
        check(
            records.iter().any(has_scan),
            "an event must have the parcel ID and the scan that the caller received",
            format!("No event has {scan}.\n{}", list(&records)),
        );
    }
}

#[test]
fn event_ids_are_unique_across_restarts() {
    let mut producer = Producer::start();
    let id = producer.client.new_parcel();
    producer.scan(&id, "Oslo").ok();
    producer.scan(&id, "Oslo").ok();
    producer.records(2);

    producer.restart();
    producer.client.send(create(&id)).ok();
    producer.scan(&id, "Oslo").ok();

    let records = producer.records(3);
    let ids: Vec<String> = records.iter().map(|it| decode(it).event_id).collect();
    for (index, id) in ids.iter().enumerate() {
        let is_unique = !id.is_empty() && !ids[..index].contains(id);
        check(
            is_unique,
            "every event must have its own event_id",
            list(&records),
        );
    }
}

#[test]
fn the_key_chooses_the_same_partition_as_in_java() {
    let producer = Producer::start();
    let ids = [
        "p1",
        "p2",
        "p3",
        "p10",
        "P1",
        "pakke-æøå",
        "1Z999AA10123",
        "a",
        "b",
        "box 7",
    ];
    for id in ids {
        producer.client.send(create(id)).ok();
        producer.scan(id, "Oslo").ok();
    }

    for stored in producer.records(ids.len()) {
        let key = decode(&stored).parcel_id.into_bytes();
        let partition = partition_for(&key, PARTITIONS);
        check(
            stored.record.key == Some(key),
            "a record's key must be the parcel ID",
            describe(&stored),
        );
        check(
            stored.partition == partition,
            "a record must be in the partition that murmur2 chooses for its key",
            format!(
                "This belongs in partition {partition}:\n{}",
                describe(&stored)
            ),
        );
    }
}

#[test]
fn a_scan_only_counts_once_it_is_acknowledged() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();

    let call = producer.hold(scan(&id, Delivered, "Oslo"));
    check_acks(&producer.proxy);
    let stream = producer.client.send(watch(&id, 0));
    let too_late = producer.client.send(scan(&id, InTransit, "Kiel"));
    thread::sleep(MOMENT);

    let expected = "a scan must not be visible before the broker has acknowledged it";
    producer
        .client
        .send(get(&id))
        .succeeds("while a scan waits for the broker, GetParcel");
    check_scans(&producer, &id, &[], expected);
    check(
        !stream.has_ended(),
        expected,
        "The WatchParcel stream has already ended.",
    );
    producer.check_waiting(&call);

    producer.resume();
    let delivery = producer.finish(call).ok();
    let expected = "a scan must be visible once the broker has acknowledged it";
    check_eq(&stream.next_message(expected), &delivery, expected);
    too_late.fails(
        Code::FailedPrecondition,
        "a scan that waited for the delivery",
    );
    check_scans(&producer, &id, &[delivery], expected);
    producer.records(1);
}

#[test]
fn a_rejected_record_leaves_the_parcel_unchanged() {
    let producer = Producer::start_with(Writes::Rejected, Env::new());
    let id = producer.client.new_parcel();
    let stream = producer.client.send(watch(&id, 0));

    note("The broker rejects every record with MESSAGE_TOO_LARGE.");
    let call = producer.client.send(scan(&id, Delivered, "Oslo"));
    producer
        .finish(call)
        .fails(Code::Unavailable, "a scan whose record is rejected");
    check_scans(
        &producer,
        &id,
        &[],
        "a scan that fails must leave the parcel unchanged",
    );

    note("The broker accepts records again.");
    producer.topic.accept_writes();
    let next = producer.scan_until_stored(&id, "Kiel");
    check(
        next.sequence == 1,
        "a scan that fails must not use up a sequence number",
        &next,
    );

    let expected = "WatchParcel must only stream the scans that are stored";
    check_eq(&stream.next_message(expected), &next, expected);
}

#[test]
fn concurrent_scans_are_stored_in_sequence() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();

    let mut calls = vec![producer.hold(scan(&id, PickedUp, "Oslo"))];
    for depot in 1..12 {
        calls.push(
            producer
                .client
                .send(scan(&id, InTransit, &format!("Depot {depot}"))),
        );
    }
    thread::sleep(MOMENT);
    producer.resume();

    let mut scans: Vec<Scan> = calls
        .into_iter()
        .map(|call| producer.finish(call).ok())
        .collect();
    scans.sort_by_key(|scan| scan.sequence);
    let records = producer.records(scans.len());

    let sequences: Vec<u32> = records.iter().map(|it| scan_in(it).sequence).collect();
    check(
        sequences.iter().copied().eq(1..=12),
        "a parcel's records must have the sequence numbers 1, 2, 3 and so on",
        format!("{sequences:?}"),
    );
    for (stored, scan) in records.iter().zip(&scans) {
        check_eq(
            &scan_in(stored),
            scan,
            "an event must have the scan that its caller received",
        );
    }
    check_scans(
        &producer,
        &id,
        &scans,
        "the parcel must have the same scans as the topic",
    );
}

#[test]
fn a_canceled_scan_does_not_block_later_ones() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();

    producer.hold(scan(&id, PickedUp, "Oslo")).cancel();
    thread::sleep(MOMENT);
    producer.resume();

    for location in ["Kiel", "Bergen"] {
        producer
            .scan(&id, location)
            .succeeds("a scan after a canceled one");
    }
}

#[test]
fn a_waiting_scan_completes_after_sigterm() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();
    let call = producer.hold(scan(&id, PickedUp, "Oslo"));

    producer.service.signal(Signal::Term);
    thread::sleep(MOMENT);
    producer.resume();

    producer
        .finish(call)
        .succeeds("a scan that was in flight at SIGTERM");
    producer.service.expect_clean_exit();
    producer.records(1);
}

#[test]
fn a_lost_acknowledgment_causes_no_duplicate() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();
    producer.scan(&id, "Oslo").ok();
    producer.records(1);

    note("The broker will store the next record, but its acknowledgment will be lost.");
    producer.proxy.lose_next_ack();
    producer
        .scan(&id, "Kiel")
        .succeeds("a scan whose first acknowledgment is lost");

    let records = producer.topic.records();
    check(
        records.len() == 2,
        "a record that is retried must be stored exactly once",
        list(&records),
    );
}

#[test]
fn an_outage_at_startup_leaves_no_record_behind() {
    let producer = Producer::start_during_outage(short_timeout());
    let id = producer.client.new_parcel();

    // The second scan gives a library time to notice that the first record has expired.
    let first = check_scan_times_out(&producer, &id, "Oslo");
    let second = check_scan_times_out(&producer, &id, "Bergen");
    check(
        first.min(second) < DEFAULT_TIMEOUT,
        GIVES_UP,
        format!("Two calls took {first:.1?} and {second:.1?}."),
    );

    producer.resume();
    let next = producer.scan_until_stored(&id, "Kiel");

    check_scans(
        &producer,
        &id,
        &[next],
        "a scan that fails must leave the parcel unchanged",
    );
    for stored in producer.topic.records() {
        let expected = "a record that timed out before it was sent must never be sent";
        check(
            scan_in(&stored).location != "Oslo",
            expected,
            describe(&stored),
        );
    }
}

#[test]
fn an_outage_fails_scans_until_the_broker_is_back() {
    let producer = Producer::start_with(Writes::Accepted, short_timeout());
    let id = producer.client.new_parcel();
    let first = producer.scan_until_stored(&id, "Oslo");

    note("The broker stops responding.");
    producer.proxy.stall();
    check_scan_times_out(&producer, &id, "Bergen");

    note("The broker goes down.");
    producer.proxy.refuse();
    check_scan_times_out(&producer, &id, "Malmö");

    producer.resume();
    let second = producer.scan_until_stored(&id, "Kiel");
    let records = producer.topic.records();
    let is_stored = records.iter().any(|it| scan_in(it) == second);
    check(
        is_stored,
        "a scan that succeeds after an outage must be in the topic",
        list(&records),
    );
    check_scans(
        &producer,
        &id,
        &[first, second],
        "a scan that fails must leave the parcel unchanged",
    );
}

#[test]
fn traces_continue_in_the_record_headers() {
    let collector = Collector::start();
    let producer = Producer::start_with(Writes::Accepted, collector.env());
    let id = producer.client.new_parcel();

    let sampled = TraceContext::random();
    let unsampled = TraceContext {
        is_sampled: false,
        ..TraceContext::random()
    };
    for caller in [&sampled, &unsampled] {
        let call = producer
            .client
            .with_trace(caller)
            .send(scan(&id, InTransit, "Oslo"));
        producer.finish(call).ok();
    }
    producer.scan(&id, "Kiel").ok();
    let records = producer.records(3);

    for (stored, caller) in records.iter().zip([sampled, unsampled]) {
        let header = trace_in(stored);
        check(
            header.trace_id == caller.trace_id && header.is_sampled == caller.is_sampled,
            "a record's traceparent must have the caller's trace ID and sampled flag",
            format!("The caller sent {caller}.\nThe record has  {header}."),
        );
    }

    for stored in [&records[0], &records[2]] {
        let header = trace_in(stored);
        let find = |kind, expected| {
            collector.span(expected, |span| {
                span.trace_id == header.trace_id && span.kind == kind
            })
        };
        let server = find(
            SpanKind::Server,
            "RecordScan must have a SERVER span in the record's trace",
        );
        let span = find(
            SpanKind::Producer,
            "publishing must have a PRODUCER span in the call's trace",
        );

        check_eq(
            &span.parent_id,
            &server.span_id,
            "the PRODUCER span's parent must be the server span",
        );
        check_eq(
            &header.span_id,
            &span.span_id,
            "a record's traceparent must have the PRODUCER span's ID",
        );
        check(
            !span.is_error,
            "the span of a stored record must not be an error",
            span,
        );
    }
}

#[test]
fn traces_show_a_rejected_record_as_an_error() {
    let collector = Collector::start();
    let producer = Producer::start_with(Writes::Rejected, collector.env());
    let id = producer.client.new_parcel();

    note("The broker rejects every record with MESSAGE_TOO_LARGE.");
    producer
        .scan(&id, "Oslo")
        .fails(Code::Unavailable, "a scan whose record is rejected");

    let span = collector.span("publishing must have a PRODUCER span", |span| {
        span.kind == SpanKind::Producer
    });
    check(
        span.is_error,
        "the span of a rejected record must have the status ERROR",
        span,
    );
}

#[test]
#[ignore]
fn serve_until_stopped() {
    parcels_tests::events::serve_producer();
}
