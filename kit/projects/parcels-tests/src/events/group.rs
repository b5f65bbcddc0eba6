//! Runs the learner's consumers as a group with topics of its own.

use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};

use kafka_tests::{Broker, Proxy, RawRecord, Record, StoredRecord, Topic};
use subprocess::{Signal, describe_exit, poll_silently};

use super::notifier::{Delivery, Notifier, Reply};
use super::topics::{
    PARTITIONS, Writes, create_topic, describe, new_event, record_of, unique_name,
};
use super::waiting::wait_for_kafka;
use crate::grpc::{Incoming, Server};
use crate::proto::{NotifyRequest, ScanEvent};
use crate::report::{fail, note};
use crate::requests::unique_id;
use crate::service::{Env, Service};

/// How often a wait asks the broker whether an offset has been committed too early.
const OFFSET_CHECK_INTERVAL: Duration = Duration::from_millis(250);

/// Identifies a consumer in its [`Group`].
#[derive(Clone, Copy)]
pub struct Member(usize);

/// Each consumer has its own proxy and notifier address, so that a test can tell them apart.
struct Consumer {
    name: String,
    service: Service,
    proxy: Proxy,
    calls: Receiver<Incoming<NotifyRequest>>,
    _notifier: Server,
    may_exit: bool,
}

/// A consumer group and its notifier.
///
/// The notifier only responds while the test is in a method that waits. It fails the test if a call
/// is out of order or has the wrong idempotency key, and so does a consumer that exits by itself.
pub struct Group {
    /// The ID in `KAFKA_GROUP`.
    pub id: String,
    /// The topic in `KAFKA_DEAD_LETTER_TOPIC`, which has one partition.
    pub dead_letters: Topic,
    /// More variables for the consumers.
    pub env: Env,
    topic: Topic,
    end_offsets: [i64; PARTITIONS as usize],
    consumers: Vec<Consumer>,
    notifier: Notifier,
}

impl Group {
    /// Creates a group without members.
    pub fn create() -> Self {
        Self::with_dead_letters(Writes::Accepted)
    }

    /// Like [`Group::create`], but the dead-letter topic may reject writes.
    pub fn with_dead_letters(writes: Writes) -> Self {
        let group = Self {
            id: unique_name("notifications"),
            dead_letters: create_topic("dead-letters", 1, writes),
            env: Env::new(),
            topic: create_topic("scans", PARTITIONS, Writes::Accepted),
            end_offsets: Default::default(),
            consumers: Vec::new(),
            notifier: Notifier::default(),
        };

        // This waits for the coordinator, so that a client doesn't have to back off.
        group.committed(0);
        group
    }

    /// Starts a consumer, and waits until it connects to the broker.
    #[track_caller]
    pub fn start_consumer(&mut self) -> Member {
        let member = Member(self.consumers.len());
        let name = format!("Consumer {}", char::from(b'A' + member.0 as u8));
        let proxy = Proxy::start(Broker::from_env());
        let (sender, calls) = mpsc::channel();
        let notifier = Server::start(0, None, move |call| drop(sender.send(call)));

        let mut env = self.env.clone();
        env.extend([
            ("ROLE", "consumer".into()),
            ("KAFKA_BROKERS", proxy.address().to_string()),
            ("KAFKA_TOPIC", self.topic.name().into()),
            ("KAFKA_GROUP", self.id.clone()),
            ("KAFKA_DEAD_LETTER_TOPIC", self.dead_letters.name().into()),
            ("NOTIFIER_ADDR", notifier.address.to_string()),
        ]);
        note(format!("{name} starts."));
        let service = Service::spawn(&name, &env);
        self.consumers.push(Consumer {
            name,
            service,
            proxy,
            calls,
            _notifier: notifier,
            may_exit: false,
        });

        self.wait(
            "with ROLE=consumer, the program must connect to KAFKA_BROKERS",
            |group| {
                if !group.proxy(member).has_had_client() {
                    return Err("No connection arrived.".into());
                }
                Ok(())
            },
        );
        self.consumers[member.0].service.process().end_startup();
        member
    }

    /// Returns the proxy between a consumer and the broker.
    pub fn proxy(&self, member: Member) -> &Proxy {
        &self.consumers[member.0].proxy
    }

    /// Sends a signal to a consumer, which may then exit.
    pub fn signal(&mut self, member: Member, signal: Signal) {
        let consumer = &mut self.consumers[member.0];
        consumer.may_exit = true;
        consumer.service.signal(signal);
    }

    /// Takes all partitions away from the consumers, which get them back when they rejoin.
    pub fn remove_members(&self) {
        note("The broker removes every consumer from the group, as after a session timeout.");
        Broker::from_env().remove_members(&self.id);
    }

    /// Checks that a consumer exits with status 0.
    #[track_caller]
    pub fn expect_clean_exit(&mut self, member: Member) {
        self.wait("a consumer must exit after SIGTERM", |group| {
            let process = group.consumers[member.0].service.process();
            process
                .wait(Duration::ZERO)
                .ok_or("It's still running.".into())
        });
        self.consumers[member.0].service.expect_clean_exit();
    }

    /// Writes `records` as one batch, so that a consumer fetches them together.
    pub fn write(&mut self, partition: i32, records: &[Record]) -> Vec<StoredRecord> {
        let records: Vec<RawRecord> = records.iter().cloned().map(RawRecord::from).collect();
        self.write_raw(partition, &records)
    }

    /// Like [`Group::write`], for records with unusual headers.
    pub fn write_raw(&mut self, partition: i32, records: &[RawRecord]) -> Vec<StoredRecord> {
        let first = self.topic.append_raw(partition, records);
        let end = first + records.len() as i64;
        self.end_offsets[partition as usize] = end;

        let offsets = match records {
            [_] => format!("offset {first}"),
            _ => format!("offsets {first} to {}", end - 1),
        };
        note(format!(
            "The test writes to partition {partition}, {offsets}."
        ));

        let mut written = Vec::new();
        for (record, offset) in records.iter().cloned().zip(first..) {
            let stored = StoredRecord {
                partition,
                offset,
                record: record.into(),
            };
            self.notifier.expect(stored.clone());
            written.push(stored);
        }
        written
    }

    /// Writes the first `N` scans of a new parcel.
    pub fn write_scans<const N: usize>(&mut self, partition: i32) -> [ScanEvent; N] {
        let id = unique_id();
        let events = std::array::from_fn(|index| new_event(&id, index as u32 + 1, "Kiel"));
        self.write(partition, &events.each_ref().map(record_of));
        events
    }

    /// Sets the reply to the calls for `event`, including those that are being held.
    pub fn reply(&mut self, event: &ScanEvent, reply: Reply) {
        self.notifier.set_reply(event, reply);
    }

    /// Returns the calls for `event` so far.
    pub fn deliveries(&self, event: &ScanEvent) -> &[Delivery] {
        &self.notifier.notification(event).deliveries
    }

    /// Returns whether a call for `event` has had a final response before it was canceled.
    pub fn is_processed(&self, event: &ScanEvent) -> bool {
        self.notifier.notification(event).is_processed
    }

    /// Returns a partition's committed offset, or 0 if it has none.
    pub fn committed(&self, partition: i32) -> i64 {
        self.topic
            .committed_offset(&self.id, partition)
            .unwrap_or(0)
    }

    /// Responds to calls until `attempt` succeeds. Otherwise, the test fails with its last error.
    #[track_caller]
    pub fn wait<T>(
        &mut self,
        expected: &str,
        mut attempt: impl FnMut(&mut Self) -> Result<T, String>,
    ) -> T {
        wait_for_kafka(expected, || {
            self.handle_calls();
            attempt(self)
        })
    }

    /// Responds to calls for a while, which gives the consumers time to break a rule.
    pub fn run_for(&mut self, duration: Duration) {
        poll_silently(duration, || {
            self.handle_calls();
            None::<()>
        });
    }

    /// Waits until there have been `count` calls for `event`.
    #[track_caller]
    pub fn wait_for_calls(&mut self, event: &ScanEvent, count: usize, expected: &str) {
        self.wait(expected, |group| {
            let notification = group.notifier.notification(event);
            let record = describe(&notification.stored);
            match notification.deliveries.len() {
                0 => Err(format!("There was no call for {record}")),
                calls if calls < count => Err(format!("There was no further call for {record}")),
                _ => Ok(()),
            }
        });
    }

    /// Waits until every valid event has been processed.
    #[track_caller]
    pub fn wait_until_processed(&mut self, expected: &str) {
        self.wait(expected, |group| {
            match group.notifier.unprocessed().next() {
                Some(stored) => Err(format!("Notify hasn't succeeded for {}", describe(stored))),
                None => Ok(()),
            }
        });
    }

    /// Waits until every record has been processed and committed.
    #[track_caller]
    pub fn wait_until_committed(&mut self) {
        self.wait_until_processed("the consumer must call Notify for every event");

        for (partition, end) in self.topic.partitions().zip(self.end_offsets) {
            self.wait("the consumer must commit the offset after the last processed record", |group| {
                let committed = group.committed(partition);
                if committed != end {
                    return Err(format!("The group would resume partition {partition} at offset {committed} instead of {end}."));
                }
                Ok(())
            });
        }
    }

    /// Checks now, and then for `duration`, that no commit covers an unprocessed event.
    #[track_caller]
    pub fn check_no_early_commit(&mut self, duration: Duration) {
        let start = Instant::now();
        loop {
            let is_last = start.elapsed() >= duration;
            for stored in self.notifier.unprocessed() {
                let committed = self.committed(stored.partition);
                if committed > stored.offset {
                    fail(
                        "a record must not be committed before it's processed",
                        format!(
                            "The committed offset is {committed}, but Notify hasn't succeeded for\n{}",
                            describe(stored)
                        ),
                    );
                }
            }

            if is_last {
                return;
            }
            self.run_for(OFFSET_CHECK_INTERVAL);
        }
    }

    fn handle_calls(&mut self) {
        for consumer in &self.consumers {
            // Collect them first, or a consumer that retries at once would keep this loop going.
            let calls: Vec<_> = consumer.calls.try_iter().collect();
            for call in calls {
                self.notifier.receive(&consumer.name, call);
            }

            if !consumer.may_exit
                && let Some(status) = consumer.service.process().wait(Duration::ZERO)
            {
                fail(
                    "a consumer must keep running until it gets SIGTERM",
                    format!("{} {}.", consumer.name, describe_exit(status)),
                );
            }
        }
    }
}
