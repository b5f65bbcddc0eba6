use super::{
    Cleanup, Event, Failure,
    Stage::{self, Payment, Stock, Totals},
    Topic::{self, Changelog, Charges, Dead, Orders, Sales},
    Transaction, Worker, World, design, key_of,
};
use seeded::Rng;
use std::collections::{BTreeMap, BTreeSet};

const STAGES: [(Stage, Topic); 3] = [(Payment, Orders), (Stock, Sales), (Totals, Charges)];

#[test]
fn topics_have_valid_partition_counts() {
    for topic in [Orders, Sales, Charges, Dead] {
        let count = design(topic).0;
        assert!(
            (4..=16).contains(&count),
            "{topic:?}: expected 4 to 16 partitions, got {count}"
        );
    }
    for (stage, input) in STAGES {
        same(
            &format!("partitions of the changelog of {stage:?}"),
            design(Changelog(stage)).0,
            design(input).0,
        );
    }
}

#[test]
fn no_partition_is_hot() {
    topics_have_valid_partition_counts();
    let mut rng = Rng::new(1);
    for topic in [Orders, Sales, Charges] {
        let mut counts = vec![0; design(topic).0];
        for id in 0..2000 {
            counts[partition(topic, &order(id, 1000, &mut rng), &mut rng)] += 1;
        }
        assert!(
            counts.iter().all(|n| n * counts.len() <= 4000),
            "2,000 orders in {topic:?}: expected at most twice the mean in each partition, got {counts:?}"
        );
    }
}

#[test]
fn stock_and_totals_keep_running_sums() {
    let placed = |order, pieces, cents| Event {
        order,
        customer: 2,
        seller: 0,
        item: 3,
        pieces,
        cents,
        cancelled: false,
    };
    let cancellation = Event {
        cancelled: true,
        ..placed(1, 4, 30)
    };

    for (stage, key, expected) in [(Stock, 3, 6), (Totals, 2, 70)] {
        let mut world = Script::default();
        let mut worker = Worker::start(stage, &[]);
        world.feed(&mut worker, &[placed(1, 4, 30), placed(2, 6, 70)]);
        world.feed(&mut worker, &[cancellation]);

        let latest = world.written.changes.iter().rfind(|change| change.0 == key);
        same(
            &format!(
                "customer 2 orders 4 of item 3 for 30 cents and 6 for 70, then cancels the first \
                 order; the latest value of key {key} in the changelog of {stage:?}"
            ),
            latest.map(|change| change.1),
            Some(expected),
        );
    }
}

#[test]
fn results_are_correct_without_faults() {
    check(&[]);
}

#[test]
fn a_paid_order_is_not_authorized_again() {
    let mut rng = Rng::new(1);
    let event = order(0, 5, &mut rng);
    let mut kafka = simulate(&[event], &[], rng.fork());
    kafka.send(Orders, event);
    kafka.input = (Orders, partition(Orders, &event, &mut rng));
    let mut worker = Worker::start(Payment, &kafka.log().changes);
    kafka.poll(&mut worker, false);
    assert!(
        kafka.asked.is_empty(),
        "a paid order is redelivered to a new worker: expected no call to authorize, got one"
    );
}

/// A single partition with no faults, and a bank that always gives the same response.
#[derive(Default)]
struct Script {
    input: Vec<(u64, Event)>,
    pays: bool,
    asked: u32,
    written: Transaction,
}

impl World for Script {
    fn fetch(&mut self) -> Vec<(u64, Event)> {
        std::mem::take(&mut self.input)
    }

    fn authorize(&mut self, _: &Event) -> bool {
        self.asked += 1;
        assert!(
            self.asked <= 3,
            "one event: expected at most 3 calls to authorize, got more"
        );
        self.pays
    }

    fn commit(&mut self, tx: Transaction) -> Result<(), Failure> {
        self.written.events.extend(tx.events);
        self.written.changes.extend(tx.changes);
        self.written.offset = tx.offset.or(self.written.offset);
        Ok(())
    }
}

impl Script {
    /// Polls once and returns the topics that were written to.
    fn feed(&mut self, worker: &mut Worker, events: &[Event]) -> Vec<Topic> {
        let from = self.written.offset.unwrap_or(0);
        self.input = (from..).zip(events.iter().copied()).collect();
        let what = format!("a poll of {} events from offset {from}", events.len());
        same(&what, worker.poll(self), Ok(()));
        same(
            &format!("{what}, committed offset"),
            self.written.offset,
            Some(from + events.len() as u64),
        );
        let mut topics: Vec<_> = self.written.events.drain(..).map(|e| e.0).collect();
        topics.sort();
        topics
    }
}

#[test]
fn unpaid_order_is_authorized_again() {
    for replaced in [false, true] {
        let (mut world, mut worker) = (Script::default(), Worker::start(Payment, &[]));
        let mut what =
            format!("a new worker each time: {replaced}; (order, canceled, bank approves)");
        for (id, cancelled, pays, expected) in [
            (0, false, false, &[Dead][..]),
            (0, false, true, &[Sales, Charges]),
            (1 << 63, false, true, &[Sales, Charges]),
            (0, false, false, &[]),
            (0, true, false, &[Sales, Charges]),
            (0, false, false, &[Dead]),
            (1 << 63, true, false, &[Sales, Charges]),
        ] {
            if replaced {
                worker = Worker::start(Payment, &world.written.changes);
            }
            what += &format!(" {:?}", (id, cancelled, pays));
            (world.pays, world.asked) = (pays, 0);
            let event = Event {
                cancelled,
                cents: 0,
                ..order(id, 5, &mut Rng::new(1))
            };
            same(
                &format!("{what}; destination of the last event"),
                &world.feed(&mut worker, &[event])[..],
                expected,
            );
        }
    }
}

#[test]
fn long_fetches_and_large_sums_are_exact() {
    let (key, amount) = (u64::MAX - 1, (1 << 52) + 1);
    let events: Vec<_> = (0..601)
        .map(|order| Event {
            order,
            customer: key,
            seller: 0,
            item: key,
            pieces: amount,
            cents: amount,
            cancelled: false,
        })
        .collect();
    for stage in [Stock, Totals] {
        let mut world = Script::default();
        for part in [&events[..599], &events[599..], &[]] {
            let mut worker = Worker::start(stage, &world.written.changes);
            world.feed(&mut worker, part);
        }
        same(
            &format!("{stage:?}, 601 times {amount} with a restart: the last change"),
            world.written.changes.last(),
            Some(&(key, 601 * amount)),
        );
    }
}

#[test]
fn an_aborted_transaction_leaves_no_trace() {
    check(&[Fault::Abort]);
}

#[test]
fn replacement_worker_restores_the_state() {
    check(&[
        Fault::CrashBeforeCommit,
        Fault::CrashAfterCommit,
        Fault::Rebalance,
    ]);
}

#[test]
fn log_cleanup_loses_no_data() {
    check(&[Fault::CleanupRuns, Fault::Rebalance, Fault::Abort]);
}

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, got: T, expected: T) {
    assert!(
        got == expected,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

fn partition(topic: Topic, event: &Event, rng: &mut Rng) -> usize {
    let key = key_of(topic, event).unwrap_or_else(|| rng.next_u64());
    Rng::new(key).below(design(topic).0)
}

fn order(order: u64, crowd: u64, rng: &mut Rng) -> Event {
    Event {
        order,
        customer: rng.range(0..crowd),
        seller: if rng.chance(0.6) { 0 } else { rng.range(1..99) },
        item: rng.range(0..crowd),
        pieces: rng.range(1..5),
        cents: if order == 20 {
            1 << 60
        } else {
            rng.range(0..9)
        },
        cancelled: false,
    }
}

/// Returns the attempt on which the bank approves. A fourth attempt is never made.
fn attempts(event: &Event) -> u64 {
    event.order % 4 + 1
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Abort,
    CrashBeforeCommit,
    CrashAfterCommit,
    Rebalance,
    CleanupRuns,
}

/// A partition, with the committed offset and the changelog of its worker.
#[derive(Default)]
struct Log {
    events: Vec<(u64, Event)>,
    committed: u64,
    changes: Vec<(u64, i64)>,
}

struct Kafka {
    logs: BTreeMap<(Topic, usize), Log>,
    rng: Rng,
    faults: Vec<Fault>,
    // The remaining fields describe the current poll.
    input: (Topic, usize),
    failure: Option<Failure>,
    zombie: bool,
    fetched: Option<Vec<(u64, Event)>>,
    asked: BTreeMap<u64, u64>,
}

impl Kafka {
    fn log(&mut self) -> &mut Log {
        self.logs.entry(self.input).or_default()
    }

    fn strikes(&mut self, fault: Fault) -> bool {
        self.faults.contains(&fault) && self.rng.chance(0.2)
    }

    fn send(&mut self, topic: Topic, event: Event) {
        let compacts =
            self.faults.contains(&Fault::CleanupRuns) && design(topic).1 == Cleanup::Compact;
        let log = self
            .logs
            .entry((topic, partition(topic, &event, &mut self.rng)))
            .or_default();
        let offset = log
            .events
            .last()
            .map_or(1 << 32, |e| e.0 + self.rng.range(1..3));
        if compacts {
            log.events
                .retain(|e| key_of(topic, &e.1) != key_of(topic, &event));
        }
        log.events.push((offset, event));
    }

    fn poll(&mut self, worker: &mut Worker, zombie: bool) {
        (self.failure, self.zombie, self.fetched) = (None, zombie, None);
        self.asked.clear();
        let got = worker.poll(self);
        same("the failure that poll returns", got.err(), self.failure);
        if let Some(&(last, _)) = self.fetched.take().expect("poll must call fetch").last()
            && got.is_ok()
        {
            same(
                &format!("the committed offset after a poll that fetched up to {last}"),
                self.log().committed,
                last + 1,
            );
        }
    }
}

impl World for Kafka {
    fn fetch(&mut self) -> Vec<(u64, Event)> {
        assert!(self.fetched.is_none(), "poll called fetch twice");
        let count = self.rng.range(1..5);
        let log = self.log();
        let events = log
            .events
            .iter()
            .filter(|e| e.0 >= log.committed)
            .take(count)
            .copied()
            .collect();
        self.fetched.insert(events).clone()
    }

    fn authorize(&mut self, event: &Event) -> bool {
        assert!(
            !event.cancelled && self.input.0 == Orders,
            "only Payment may call authorize, and only for placed orders"
        );
        let placed = self
            .fetched
            .iter()
            .flatten()
            .filter(|e| e.1 == *event)
            .count() as u64;
        let allowed = placed * attempts(event).min(3);
        let asked = self.asked.entry(event.order).or_default();
        *asked += 1;
        assert!(
            *asked <= allowed,
            "order {}: expected at most {allowed} calls to authorize in this poll, got more",
            event.order
        );
        attempts(event) < 4 && asked.is_multiple_of(attempts(event))
    }

    fn commit(&mut self, tx: Transaction) -> Result<(), Failure> {
        assert!(
            self.failure.is_none(),
            "a commit failed: expected poll to return, got another commit"
        );
        self.failure = if self.zombie || self.strikes(Fault::CrashBeforeCommit) {
            Some(Failure::Replaced)
        } else if self.strikes(Fault::Abort) {
            Some(Failure::Aborted)
        } else {
            for (topic, event) in tx.events {
                self.send(topic, event);
            }
            let log = self.log();
            log.changes.extend(tx.changes);
            log.committed = tx.offset.unwrap_or(log.committed);
            self.strikes(Fault::CrashAfterCommit)
                .then_some(Failure::Replaced)
        };
        self.failure.map_or(Ok(()), Err)
    }
}

fn simulate(events: &[Event], faults: &[Fault], rng: Rng) -> Kafka {
    let mut kafka = Kafka {
        logs: BTreeMap::new(),
        rng,
        faults: faults.to_vec(),
        input: (Orders, 0),
        failure: None,
        zombie: false,
        fetched: None,
        asked: BTreeMap::new(),
    };
    events.iter().for_each(|&event| kafka.send(Orders, event));
    let mut workers = BTreeMap::new();
    for _ in 0..500 {
        for (stage, topic) in STAGES {
            for p in 0..design(topic).0 {
                kafka.input = (topic, p);
                if kafka.strikes(Fault::CleanupRuns) {
                    let changes = &mut kafka.log().changes;
                    *changes = match design(Changelog(stage)).1 {
                        Cleanup::Delete => vec![],
                        Cleanup::Compact => {
                            BTreeMap::from_iter(changes.clone()).into_iter().collect()
                        }
                    };
                }
                if kafka.strikes(Fault::Rebalance)
                    && let Some(mut zombie) = workers.remove(&kafka.input)
                {
                    kafka.poll(&mut zombie, true);
                }
                let worker = workers
                    .entry(kafka.input)
                    .or_insert_with(|| Worker::start(stage, &kafka.log().changes));
                kafka.poll(worker, false);
                if kafka.failure == Some(Failure::Replaced) {
                    workers.remove(&kafka.input);
                }
            }
        }
        if kafka
            .logs
            .iter()
            .all(|(at, log)| at.0 == Dead || log.events.last().is_none_or(|e| e.0 < log.committed))
        {
            return kafka;
        }
    }
    panic!("with {faults:?}: events are still unread after 500 polls of each worker");
}

fn check(faults: &[Fault]) {
    topics_have_valid_partition_counts();
    seeded::cases(20, |rng| {
        let orders: Vec<_> = (0..2 + rng.size() as u64 / 4)
            .map(|id| order(id, 5, rng))
            .collect();
        let events = rng.vec(orders.len() * 3, |rng| Event {
            cancelled: rng.chance(0.3),
            ..*rng.pick(&orders)
        });
        let (mut paid, mut passed, mut dead) = (BTreeSet::new(), vec![], vec![]);
        for &e in &events {
            match (e.cancelled, attempts(&e)) {
                (true, _) => passed.extend(paid.remove(&e.order).then_some(e)),
                (false, 4) => dead.push(e),
                _ => passed.extend(paid.insert(e.order).then_some(e)),
            }
        }
        let kafka = simulate(&events, faults, rng.fork());
        let logs = |topic| {
            kafka
                .logs
                .range((topic, 0)..(topic, usize::MAX))
                .map(|(_, log)| log)
        };
        for (topic, expected) in [(Sales, &passed), (Charges, &passed), (Dead, &dead)] {
            let got: Vec<_> = logs(topic)
                .flat_map(|log| &log.events)
                .map(|e| e.1)
                .collect();
            for e in &got {
                assert!(
                    events.contains(e),
                    "{topic:?} has an event that was never sent: {e:?}"
                );
            }
            for one in &orders {
                let of = |events: &[Event]| -> Vec<_> {
                    events
                        .iter()
                        .filter(|e| e.order == one.order)
                        .map(|e| if e.cancelled { "cancelled" } else { "placed" })
                        .collect()
                };
                same(
                    &format!(
                        "faults {faults:?}; for the order {:?}, where the bank declines {} \
                         attempts, the events in {topic:?}",
                        of(&events),
                        attempts(one) - 1
                    ),
                    of(&got),
                    of(expected),
                );
            }
        }
        for (stage, topic) in [(Stock, Sales), (Totals, Charges)] {
            for key in 0..5 {
                let amount = |e: &Event| {
                    if stage == Stock {
                        (e.item, e.pieces)
                    } else {
                        (e.customer, e.cents)
                    }
                };
                let expected: i64 = orders
                    .iter()
                    .filter(|e| paid.contains(&e.order))
                    .map(amount)
                    .filter(|a| a.0 == key)
                    .map(|a| a.1)
                    .sum();
                let sums: Vec<_> = logs(topic)
                    .filter_map(|log| log.changes.iter().rfind(|c| c.0 == key))
                    .map(|c| c.1)
                    .collect();
                let what = format!("faults {faults:?}; key {key} in the changelog of {stage:?}");
                assert!(
                    sums.len() < 2,
                    "{what}: expected one sum, got {sums:?} in different partitions"
                );
                same(&what, sums.iter().sum(), expected);
            }
        }
    });
}
