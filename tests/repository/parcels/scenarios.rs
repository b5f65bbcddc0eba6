//! Faults that the references of `parcels` have to survive, but that the stages don't test.
//!
//! A released reference fails most of these, and learners may have taken its code. Some also check
//! a choice that the rules leave open, so that the three languages teach the same design.
//!
//! This file is a crate root like a stage's `tests.rs`, and not a module.

use std::thread;
use std::time::Duration;

use kafka_tests::{Proxy, RawRecord, Record};
use parcels_tests::events::{
    Group, Member, Producer, Reply, Writes, decode, list, new_event, record_of, wait_for_kafka,
};
use parcels_tests::proto::Scan;
use parcels_tests::proto::ScanStatus::{Delivered, InTransit};
use parcels_tests::{
    Code, Dependency, ExportRequest, Signal, System, check, check_eq, get, note, scan,
};

/// The time for a service to notice a cancellation or a closed connection.
const MOMENT: Duration = Duration::from_secs(1);

const LONGER_THAN_A_SESSION: Duration = Duration::from_secs(5);

/// This is above the libraries' default limits, and below the broker's.
const LARGE_RECORD_BYTES: usize = 1_020_000;

fn producer_with(name: &'static str, value: &str) -> Producer {
    Producer::start_with(Writes::Accepted, vec![(name, value.into())])
}

fn published_scans(producer: &Producer) -> Vec<Scan> {
    let records = producer.topic.records();
    records.iter().filter_map(|it| decode(it).scan).collect()
}

#[track_caller]
fn check_parcel_matches_topic(producer: &Producer, id: &str) {
    let parcel = producer.client.send(get(id)).ok();
    check(
        parcel.scans == published_scans(producer),
        "the parcel must have the same scans as the topic",
        format!("{parcel}\n{}", list(&producer.topic.records())),
    );
}

/// Returns a group whose consumer has processed an event, but lost the broker before the commit.
fn group_in_outage(begin_outage: fn(&Proxy)) -> (Group, Member) {
    let mut group = Group::create();
    let [held] = group.write_scans(0);
    group.reply(&held, Reply::Hold);
    let consumer = group.start_consumer();
    group.wait_for_calls(&held, 1, "the consumer must call Notify");

    note("The outage begins.");
    begin_outage(group.proxy(consumer));
    group.reply(&held, Reply::Accept);
    (group, consumer)
}

#[test]
fn scans_that_fail_in_a_later_outage_are_never_published() {
    let producer = producer_with("KAFKA_TIMEOUT_MS", "1000");
    let id = producer.client.new_parcel();
    producer.scan_until_stored(&id, "Oslo");

    note("The broker goes down.");
    producer.proxy.refuse();
    thread::sleep(MOMENT);
    for status in [InTransit, InTransit, Delivered] {
        let call = producer.client.send(scan(&id, status, "Malmö"));
        producer
            .finish(call)
            .fails(Code::Unavailable, "a scan during an outage");
    }

    producer.resume();
    producer.scan_until_stored(&id, "Kiel");
    thread::sleep(MOMENT);

    let published = published_scans(&producer);
    check(
        published.iter().all(|scan| scan.location != "Malmö"),
        "a scan that failed while the broker was down must never be published",
        list(&producer.topic.records()),
    );
}

#[test]
fn a_stored_record_that_timed_out_does_not_hide_the_next_one() {
    let producer = producer_with("KAFKA_TIMEOUT_MS", "2000");
    let id = producer.client.new_parcel();
    producer.scan_until_stored(&id, "Oslo");

    note("The broker stores the next record, but neither it nor a retry is acknowledged.");
    let earlier_writes = producer.proxy.writes();
    producer.proxy.lose_next_ack();
    let call = producer.client.send(scan(&id, InTransit, "Bergen"));
    wait_for_kafka("RecordScan must send a record", || {
        if producer.proxy.writes() == earlier_writes {
            return Err("No Produce request arrived.".into());
        }
        Ok(())
    });
    producer.proxy.hold_writes();
    producer.finish(call);

    producer.resume();
    let next = producer.scan_until_stored(&id, "Kiel");
    check(
        published_scans(&producer).contains(&next),
        "the broker must not mistake a new record for a retry",
        list(&producer.topic.records()),
    );
}

#[test]
fn a_caller_that_gives_up_before_its_turn_leaves_no_scan() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();
    let first = producer.hold(scan(&id, InTransit, "Oslo"));

    let impatient = producer.client.with_timeout(Duration::from_millis(300));
    let canceled = producer.client.send(scan(&id, InTransit, "Malmö"));
    let expired = [(); 3].map(|()| impatient.send(scan(&id, InTransit, "Malmö")));
    for call in expired {
        call.status("a scan must end at its deadline");
    }
    canceled.cancel();
    thread::sleep(MOMENT);

    producer.resume();
    producer.finish(first).ok();
    let next = producer.scan(&id, "Kiel").ok();
    check_eq(&next.sequence, &2, "an abandoned scan must leave the line");
    check_parcel_matches_topic(&producer, &id);
}

#[test]
fn a_caller_that_gives_up_during_its_write_leaves_parcel_and_topic_in_agreement() {
    let producer = Producer::start();
    let id = producer.client.new_parcel();

    producer.hold(scan(&id, InTransit, "Oslo")).cancel();
    thread::sleep(MOMENT);
    producer.resume();

    producer.scan(&id, "Kiel").ok();
    check_parcel_matches_topic(&producer, &id);
}

#[test]
fn scans_that_wait_for_the_broker_do_not_outlast_the_shutdown_timeout() {
    let producer = producer_with("SHUTDOWN_TIMEOUT_MS", "500");
    let id = producer.client.new_parcel();
    producer.hold(scan(&id, InTransit, "Oslo"));
    producer.client.send(scan(&id, InTransit, "Kiel"));
    producer.proxy.stall();

    producer.service.signal(Signal::Term);
    producer.service.expect_clean_exit();
}

#[test]
fn abandoned_scans_do_not_delay_a_shutdown() {
    let producer = producer_with("SHUTDOWN_TIMEOUT_MS", "60000");
    let id = producer.client.new_parcel();
    producer.hold(scan(&id, InTransit, "Oslo"));
    producer.client.send(scan(&id, InTransit, "Kiel"));
    producer.proxy.stall();
    thread::sleep(MOMENT);
    producer.client.disconnect();

    producer.service.signal(Signal::Term);
    producer.service.expect_clean_exit();
}

#[test]
fn a_backlog_of_spans_does_not_delay_a_shutdown() {
    let collector = Dependency::<ExportRequest>::start();
    let endpoint = format!("http://{}", collector.address());
    note("The collector never responds, and ten batches are waiting.");
    let system = System::traced(vec![
        ("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint),
        ("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "2".into()),
    ]);
    for _ in 0..20 {
        system.client.new_parcel();
    }

    system.service.signal(Signal::Term);
    system.service.expect_clean_exit();
}

#[test]
fn a_header_name_that_is_not_utf8_does_not_stop_a_consumer() {
    let mut group = Group::create();
    let records = [
        record_of(&new_event("p1", 1, "Oslo")),
        Record::new("p1", "hello"),
    ];
    let records = records.map(|record| RawRecord::from(record).with_header(*b"k\xf8", "v"));
    group.write_raw(0, &records);
    group.write_scans::<1>(0);

    group.start_consumer();
    group.wait_until_committed();

    let letters = group.dead_letters.records();
    let has_copy = letters.iter().any(|it| it.record.value == records[1].value);
    check(has_copy, "a poison message must be copied", list(&letters));
}

#[test]
fn a_large_poison_message_does_not_block_its_partition() {
    let mut group = Group::create();
    let poison = Record::new("p1", vec![0xff; LARGE_RECORD_BYTES]);
    let stored = group.write(0, &[poison]);
    group.write_scans::<1>(0);

    group.start_consumer();
    group.wait_until_committed();

    let letters = group.dead_letters.records();
    let value = &stored[0].record.value;
    let has_copy = letters.iter().any(|it| it.record.value == *value);
    check(has_copy, "a poison message must be copied", list(&letters));
}

#[test]
fn a_consumer_commits_after_a_short_outage() {
    let (mut group, consumer) = group_in_outage(Proxy::refuse);
    group.run_for(MOMENT);

    group.proxy(consumer).resume();
    group.wait_until_committed();
}

#[test]
fn a_consumer_catches_up_after_a_long_outage() {
    let (mut group, consumer) = group_in_outage(Proxy::refuse);
    group.write(0, &[Record::new("p1", "hello")]);
    group.write_scans::<1>(0);
    group.run_for(LONGER_THAN_A_SESSION);

    group.proxy(consumer).resume();
    group.wait_until_committed();
}

#[test]
fn a_consumer_exits_while_the_broker_is_down() {
    let (mut group, consumer) = group_in_outage(Proxy::refuse);

    group.signal(consumer, Signal::Term);
    group.expect_clean_exit(consumer);
}

/// Rule 10 lets a consumer wait while the broker hangs, because closing it blocks in all three libraries.
#[test]
fn a_consumer_exits_once_a_hanging_broker_is_back() {
    let (mut group, consumer) = group_in_outage(Proxy::stall);
    group.signal(consumer, Signal::Term);
    group.run_for(LONGER_THAN_A_SESSION);

    group.proxy(consumer).resume();
    group.expect_clean_exit(consumer);
}
