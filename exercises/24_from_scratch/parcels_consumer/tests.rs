use std::collections::BTreeSet;
use std::time::Duration;

use kafka_tests::{RawRecord, Record, Request, StoredRecord};
use parcels_tests::events::{
    Group, Member, PARTITIONS, Reply, Writes, check_acks, describe, list, new_event, record_of,
};
use parcels_tests::proto::{Scan, ScanEvent};
use parcels_tests::{Code, Collector, Signal, TraceContext, check, note};

/// The time that a wrong answer gets to reveal itself. A correct one passes however long this is.
const MOMENT: Duration = Duration::from_millis(400);

/// The usual libraries commit automatically every 5 seconds.
const LONGER_THAN_AUTO_COMMIT: Duration = Duration::from_secs(6);

/// A consumer notices within one heartbeat that it has lost its partitions.
const THREE_HEARTBEATS: Duration = Duration::from_millis(1500);

/// Twelve are due in that time, but a busy machine may delay them.
const MIN_HEARTBEATS: usize = 4;

/// The field number 15 with the value 1, which only a newer schema has.
const UNKNOWN_FIELD: [u8; 2] = [0x78, 1];

const EVERY_EVENT: &str = "the consumer must call Notify for every event";
const EXISTING_EVENTS: &str =
    "a new group must call Notify for the events that are already in the topic";
const RETRIED: &str = "a call that fails must be retried until it succeeds";

fn with_unknown_field(event: &ScanEvent) -> Record {
    let mut record = record_of(event);
    record.value.get_or_insert_default().extend(UNKNOWN_FIELD);
    record
}

/// Writes an event to each partition, and returns who called `Notify` for them.
fn consumers_of_new_events(group: &mut Group, expected: &str) -> Vec<String> {
    let events: Vec<ScanEvent> = (0..PARTITIONS)
        .flat_map(|it| group.write_scans::<1>(it))
        .collect();
    group.wait_until_processed(expected);
    group.run_for(MOMENT);

    let deliveries = events.iter().flat_map(|event| group.deliveries(event));
    deliveries.map(|it| it.consumer.clone()).collect()
}

/// Waits until two consumers are at work, and each partition has only one of them.
#[track_caller]
fn wait_until_shared(group: &mut Group, expected: &str) {
    group.wait(expected, |group| {
        let consumers = consumers_of_new_events(group, "no event may be lost in a rebalance");
        if consumers.len() == PARTITIONS as usize && BTreeSet::from_iter(&consumers).len() == 2 {
            return Ok(());
        }
        Err(format!(
            "One event for each partition went to: {}",
            consumers.join(", ")
        ))
    });
}

/// Delivery is at least once, so a dead letter may be repeated.
#[track_caller]
fn check_dead_letters(group: &Group, poison: &[StoredRecord]) {
    let letters = group.dead_letters.records();
    let is_copy = |letter: &Record, original: &Record| {
        let has_headers = original
            .headers
            .iter()
            .all(|(name, value)| letter.headers.get(name) == Some(value));
        has_headers && letter.key == original.key && letter.value == original.value
    };

    for original in poison {
        check(
            letters
                .iter()
                .any(|it| is_copy(&it.record, &original.record)),
            "the dead-letter topic must have a poison message's key, value and headers",
            format!(
                "There is no exact copy of {}\n{}",
                describe(original),
                list(&letters)
            ),
        );
    }
    for letter in &letters {
        let is_poison = poison.iter().any(|it| is_copy(&letter.record, &it.record));
        check(
            is_poison,
            "only a poison message may become a dead letter",
            describe(letter),
        );

        let has_error = letter
            .record
            .header("error")
            .is_some_and(|it| !it.is_empty());
        check(
            has_error,
            "a dead letter must have an error header",
            describe(letter),
        );
    }
}

/// Waits until a consumer has tried `count` times to copy the first record of partition 0.
#[track_caller]
fn wait_for_rejected_writes(group: &mut Group, consumer: Member, count: usize) {
    group.wait(
        "a dead letter that the broker rejects must be retried",
        |group| {
            let committed = group.committed(0);
            check(
                committed == 0,
                "a poison message must not be committed before its copy is stored",
                format!("The committed offset is {committed}, and the dead-letter topic is empty."),
            );

            let writes = group.proxy(consumer).writes();
            if writes < count {
                return Err(format!("Produce requests so far: {writes}"));
            }
            Ok(())
        },
    );
}

#[test]
fn every_event_is_notified_in_order() {
    let mut group = Group::create();
    let [first, _] = group.write_scans(0);
    group.write_scans::<1>(0);
    group.write_scans::<12>(1);
    group.reply(&first, Reply::Hold);

    let consumer = group.start_consumer();
    group.wait_for_calls(&first, 1, EXISTING_EVENTS);
    group.run_for(MOMENT);
    group.reply(&first, Reply::Accept);
    group.wait_until_processed(EVERY_EVENT);

    let mut unusual = new_event("pakke-æøå", 1, "Tromsø");
    unusual.scan = unusual.scan.map(|scan| Scan {
        status: 7,
        celsius: Some(0),
        ..scan
    });
    let without_key = Record {
        key: None,
        ..with_unknown_field(&unusual)
    };
    group.write(2, &[without_key]);
    group.wait_until_processed(EVERY_EVENT);

    let timeout = group.deliveries(&unusual)[0].timeout;
    check(
        timeout.is_some_and(|it| (20..=31).contains(&it.as_secs())),
        "Notify must have a deadline of 30 seconds",
        timeout.map_or("It has no deadline.".into(), |it| {
            format!("It has {it:.1?}.")
        }),
    );

    let requests = group.proxy(consumer).requests();
    let join = requests
        .iter()
        .find(|it| matches!(it, Request::JoinGroup { .. }));
    let expected = Request::JoinGroup {
        group: group.id.clone(),
        session_timeout_ms: 3000,
    };
    check(
        join == Some(&expected),
        "the consumer must join KAFKA_GROUP with a session timeout of 3 seconds",
        join.map_or("It sent no JoinGroup request.".into(), |it| {
            format!("{it:?}")
        }),
    );
}

#[test]
fn only_duplicates_share_an_idempotency_key() {
    let mut group = Group::create();
    let oslo = new_event("p1", 1, "Oslo");
    let bergen = new_event("p1", 1, "Bergen");
    group.write(0, &[&oslo, &oslo, &bergen].map(record_of));

    // The notifier checks the key of every call.
    group.start_consumer();
    group.wait_until_processed(EXISTING_EVENTS);
}

#[test]
fn notify_continues_the_trace_of_its_record() {
    let collector = Collector::start();
    let mut group = Group::create();
    group.env = collector.env();

    let trace = TraceContext::random();
    let [traced, untraced, garbled] = [1, 2, 3].map(|sequence| new_event("p1", sequence, "Oslo"));
    let records = [
        record_of(&traced)
            .with_header("checksum", [0xff, 0])
            .with_header("traceparent", trace.to_string()),
        record_of(&untraced),
        record_of(&garbled).with_header("traceparent", [0xff, b'\n']),
    ];
    group.write(0, &records);
    group.start_consumer();
    group.wait_until_processed(EXISTING_EVENTS);

    for (event, is_in_trace) in [(traced, true), (untraced, false), (garbled, false)] {
        let header = group.deliveries(&event)[0]
            .traceparent
            .as_deref()
            .unwrap_or("no traceparent");
        let sent = TraceContext::parse(header);
        check(
            sent.is_some_and(|it| it.trace_id == trace.trace_id) == is_in_trace,
            "Notify must continue the trace of its own record, and no other",
            format!("Only the first record had {trace}.\nNotify had {header} for\n{event}"),
        );
    }
}

#[test]
fn a_failed_call_is_retried_before_anything_is_committed() {
    let mut group = Group::create();
    let [failing, _] = group.write_scans(0);
    group.reply(&failing, Reply::Hold);
    group.start_consumer();
    group.wait_for_calls(&failing, 1, EXISTING_EVENTS);

    let codes = (1..=16).filter_map(|number| Code::try_from(number).ok());
    for code in codes.filter(|code| *code != Code::InvalidArgument) {
        let calls = group.deliveries(&failing).len();
        group.reply(&failing, Reply::Fail(code));
        group.reply(&failing, Reply::Hold);
        group.wait_for_calls(&failing, calls + 1, RETRIED);
    }
    group.check_no_early_commit(Duration::ZERO);

    let deliveries = group.deliveries(&failing);
    let retries = deliveries.len() - 1;
    let pause = (deliveries[retries].time - deliveries[0].time) / retries as u32;
    check(
        pause >= Duration::from_millis(50),
        "the consumer must wait 100 ms before it retries",
        format!("It waited {pause:.0?} on average."),
    );

    group.reply(&failing, Reply::Accept);
    group.wait_until_committed();
    check_dead_letters(&group, &[]);
}

#[test]
fn a_failed_call_is_retried_with_a_new_deadline() {
    const SLOW_CALL: Duration = Duration::from_secs(2);
    let mut group = Group::create();
    let [failing] = group.write_scans(0);
    group.reply(&failing, Reply::Hold);
    group.start_consumer();
    group.wait_for_calls(&failing, 1, EXISTING_EVENTS);

    note("The notifier holds that call for 2 seconds.");
    group.run_for(SLOW_CALL);
    group.reply(&failing, Reply::Fail(Code::Unavailable));
    group.wait_for_calls(&failing, 4, RETRIED);

    // A busy machine can delay one retry after its deadline has been set, but hardly all of them.
    let deliveries = group.deliveries(&failing).iter();
    let mut timeouts = deliveries.map(|it| it.timeout.unwrap_or_default());
    let first = timeouts.next().unwrap_or_default();
    let longest_retry = timeouts.max().unwrap_or_default();
    check(
        first.saturating_sub(longest_retry) < SLOW_CALL / 2,
        "each retry must have its own deadline of 30 seconds",
        format!("The first call had {first:.1?}, and no retry had more than {longest_retry:.1?}."),
    );
}

#[test]
fn a_crash_loses_no_event() {
    let mut group = Group::create();
    let [finished] = group.write_scans(0);
    let first = group.start_consumer();
    group.wait_until_committed();

    // The commits for the neighboring records must not cover the one that is held.
    group.write_scans::<2>(1);
    let [_, held, _] = group.write_scans(0);
    group.reply(&held, Reply::Hold);
    group.wait_for_calls(&held, 1, EVERY_EVENT);
    note("The notifier holds that call for 6 seconds.");
    let earlier_requests = group.proxy(first).requests().len();
    group.check_no_early_commit(LONGER_THAN_AUTO_COMMIT);

    let requests = group.proxy(first).requests().split_off(earlier_requests);
    let heartbeats = requests
        .iter()
        .filter(|it| **it == Request::Heartbeat)
        .count();
    check(
        heartbeats >= MIN_HEARTBEATS,
        "the consumer must send a heartbeat every 500 ms, even during a call",
        format!("It sent {heartbeats} in 6 seconds."),
    );

    group.signal(first, Signal::Kill);
    let finished_calls = group.deliveries(&finished).len();
    let held_calls = group.deliveries(&held).len();
    group.start_consumer();
    group.wait_for_calls(
        &held,
        held_calls + 1,
        "the next consumer must repeat the call that was in flight",
    );
    group.reply(&held, Reply::Accept);
    group.wait_until_committed();

    check(
        group.deliveries(&finished).len() == finished_calls,
        "the next consumer must resume at the committed offset",
        format!("It repeated {finished}"),
    );
}

#[test]
fn two_consumers_share_the_partitions_until_one_leaves() {
    let mut group = Group::create();
    let first = group.start_consumer();
    consumers_of_new_events(&mut group, EVERY_EVENT);

    group.start_consumer();
    wait_until_shared(&mut group, "two consumers must share the partitions");

    group.signal(first, Signal::Term);
    group.expect_clean_exit(first);
    group.wait("a consumer must leave its group before it exits", |group| {
        if !group.proxy(first).requests().contains(&Request::LeaveGroup) {
            return Err(
                "It sent no LeaveGroup request, so the group had to wait for its session timeout."
                    .into(),
            );
        }
        Ok(())
    });

    consumers_of_new_events(
        &mut group,
        "the remaining consumer must take over all partitions",
    );
    group.wait_until_committed();
}

#[test]
fn a_consumer_rejoins_after_losing_its_partitions() {
    let mut group = Group::create();
    let [held, _] = group.write_scans(0);
    group.reply(&held, Reply::Hold);
    let first = group.start_consumer();
    group.wait_for_calls(&held, 1, EXISTING_EVENTS);

    note("Consumer A is cut off from the broker while the notifier holds its call.");
    group.proxy(first).stall();
    group.start_consumer();
    group.wait_for_calls(
        &held,
        2,
        "a consumer must take over from one whose session has timed out",
    );

    note("Consumer A can reconnect, but its commit will be rejected.");
    group.proxy(first).refuse();
    group.proxy(first).resume();
    group.reply(&held, Reply::Accept);

    wait_until_shared(
        &mut group,
        "a consumer that has lost its partitions must rejoin the group",
    );
    group.wait_until_committed();
}

#[test]
fn a_rebalance_during_a_retry_loses_no_event() {
    let mut group = Group::create();
    let [failing] = group.write_scans(0);
    group.reply(&failing, Reply::Fail(Code::Unavailable));
    group.start_consumer();
    group.wait_for_calls(&failing, 2, RETRIED);

    // The consumer may keep retrying, or stop and get the record again once it has rejoined.
    group.remove_members();
    group.check_no_early_commit(THREE_HEARTBEATS);

    group.reply(&failing, Reply::Accept);
    let expected = "an event whose retries a rebalance interrupts must still be processed";
    group.wait(expected, |group| {
        group.check_no_early_commit(Duration::ZERO);
        if !group.is_processed(&failing) {
            return Err(format!("Notify hasn't succeeded for {failing}"));
        }
        Ok(())
    });
}

#[test]
fn sigterm_lets_a_call_finish_and_commits_it() {
    let mut group = Group::create();
    let events: [_; 4] = group.write_scans(0);
    let held = &events[1];
    group.reply(held, Reply::Hold);
    let consumer = group.start_consumer();
    group.wait_for_calls(held, 1, EXISTING_EVENTS);

    group.signal(consumer, Signal::Term);
    group.run_for(MOMENT);
    group.reply(held, Reply::Accept);
    check(
        group.is_processed(held),
        "after SIGTERM, a call in flight must be allowed to finish",
        "The call was canceled.",
    );
    group.expect_clean_exit(consumer);

    let processed = events.iter().filter(|it| group.is_processed(it)).count() as i64;
    let committed = group.committed(0);
    check(
        committed == processed,
        "before it exits, a consumer must commit exactly what it has processed",
        format!("The group would resume at offset {committed} instead of {processed}."),
    );
}

#[test]
fn sigterm_ends_the_retries_without_a_commit() {
    let mut group = Group::create();
    let [_, failing, _] = group.write_scans(0);
    group.reply(&failing, Reply::Fail(Code::Unavailable));
    let consumer = group.start_consumer();
    group.wait_for_calls(&failing, 2, RETRIED);

    group.signal(consumer, Signal::Term);
    group.expect_clean_exit(consumer);

    group.check_no_early_commit(Duration::ZERO);
    check(
        group.committed(0) == 1,
        "before it exits, a consumer must commit exactly what it has processed",
        "The group would resume at offset 0 instead of 1.",
    );
    check_dead_letters(&group, &[]);
}

#[test]
fn poison_messages_become_dead_letters() {
    let mut group = Group::create();
    let valid = || new_event("broken", 1, "Oslo");
    let rejected = new_event("rejected", 1, "Atlantis");
    let records = [
        Record::new("p1", "hello").with_header("source", "depot-7"),
        Record::new([0xff], [0xff, 0xfe]).with_header("checksum", [0xff, 0]),
        Record::new("empty", ""),
        Record {
            value: None,
            ..Record::new("tombstone", "")
        },
        Record {
            key: None,
            ..Record::new("", "no key")
        },
        record_of(&ScanEvent {
            event_id: String::new(),
            ..valid()
        }),
        record_of(&ScanEvent {
            parcel_id: String::new(),
            ..valid()
        }),
        record_of(&ScanEvent {
            scan: None,
            ..valid()
        }),
        with_unknown_field(&rejected).with_header("source", "depot-8"),
    ];
    let mut poison = group.write(2, &records);
    group.reply(&rejected, Reply::Fail(Code::InvalidArgument));
    group.write_scans::<1>(2);

    // No later commit covers this record, so it needs its own.
    poison.extend(group.write(2, &[Record::new("last", "hello")]));

    let consumer = group.start_consumer();
    group.wait_until_processed("the consumer must continue after a poison message");
    group.wait_until_committed();

    check_dead_letters(&group, &poison);
    check_acks(group.proxy(consumer));
}

#[test]
fn poison_messages_keep_a_repeated_header() {
    let mut group = Group::create();
    let poison = RawRecord::from(Record::new("p1", "hello"))
        .with_header("via", "Oslo")
        .with_header("via", "Kiel");
    group.write_raw(0, &[poison]);
    note("That poison message has the headers via=Oslo and via=Kiel.");

    group.start_consumer();
    let expected = "a dead letter must have every header, even if a name is repeated";
    let letter = group.wait(expected, |group| {
        let mut letters = group.dead_letters.raw_records();
        letters.pop().ok_or("There is no dead letter.".into())
    });

    let headers = letter.headers.iter();
    let values: Vec<_> = headers
        .filter(|(name, _)| name == b"via")
        .map(|(_, value)| String::from_utf8_lossy(value))
        .collect();
    check(
        values == ["Oslo", "Kiel"],
        expected,
        format!("Its values for via are {values:?}."),
    );
}

#[test]
fn poison_messages_are_only_committed_once_their_copy_is_stored() {
    let mut group = Group::with_dead_letters(Writes::Rejected);
    let poison = group.write(0, &[Record::new("p1", "hello")]);
    let [next] = group.write_scans(0);

    note("Offset 0 is a poison message, and the dead-letter topic rejects every record.");
    let first = group.start_consumer();
    wait_for_rejected_writes(&mut group, first, 6);
    check(
        group.deliveries(&next).is_empty(),
        "the next record must wait until a poison message's copy is stored",
        format!("Notify was called for {next}"),
    );

    group.signal(first, Signal::Term);
    group.expect_clean_exit(first);
    let second = group.start_consumer();
    wait_for_rejected_writes(&mut group, second, 1);

    note("The dead-letter topic accepts records again.");
    group.dead_letters.accept_writes();
    group.wait_until_committed();
    check_dead_letters(&group, &poison);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    parcels_tests::events::serve_consumers();
}
