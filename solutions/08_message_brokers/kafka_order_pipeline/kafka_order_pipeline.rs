use std::collections::BTreeMap;

const PARTITIONS: usize = 6;
const MAX_ATTEMPTS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Payment,
    Stock,
    Totals,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Orders,
    Sales,
    Charges,
    Dead,
    Changelog(Stage),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cleanup {
    /// Deletes records after a retention period, which is long enough for consumers to read them.
    Delete,
    /// Keeps only the latest record for each key, indefinitely.
    Compact,
}

/// An order was placed or canceled. Events for the same order differ only in `cancelled`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub order: u64,
    pub customer: u64,
    pub seller: u64,
    pub item: u64,
    pub pieces: i64,
    pub cents: i64,
    pub cancelled: bool,
}

/// A set of writes that are committed atomically.
#[derive(Clone, Debug, Default)]
pub struct Transaction {
    /// Each event is sent with the key that your `key_of` returns.
    pub events: Vec<(Topic, Event)>,
    /// Key-value pairs for this worker's changelog partition.
    pub changes: Vec<(u64, i64)>,
    /// The new committed offset for this worker's input partition.
    pub offset: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// Nothing was written. This worker will be polled again.
    Aborted,
    /// The transaction may or may not have been committed. Another worker takes over.
    Replaced,
}

/// A worker's interface to Kafka and the bank.
pub trait World {
    /// Returns some events with their offsets, starting at the committed offset. Offsets have gaps.
    /// Unlike a real Kafka consumer, this rewinds automatically after an abort.
    fn fetch(&mut self) -> Vec<(u64, Event)>;
    /// Requests authorization from the bank. It is safe to call again after a failed commit.
    fn authorize(&mut self, event: &Event) -> bool;
    fn commit(&mut self, transaction: Transaction) -> Result<(), Failure>;
}

/// Returns a topic's partition count and cleanup policy.
pub fn design(topic: Topic) -> (usize, Cleanup) {
    match topic {
        // State must outlive any retention period, and only its latest value matters.
        Topic::Changelog(_) => (PARTITIONS, Cleanup::Compact),
        // Compaction could discard an unread event that shares its key with a later one.
        Topic::Orders | Topic::Sales | Topic::Charges | Topic::Dead => {
            (PARTITIONS, Cleanup::Delete)
        }
    }
}

/// Returns the partition key for a topic other than a changelog. An event without a key can go to
/// any partition.
pub fn key_of(topic: Topic, event: &Event) -> Option<u64> {
    match topic {
        // Each sum needs all of its events in one partition.
        Topic::Sales => Some(event.item),
        Topic::Charges => Some(event.customer),
        // This keeps an order's events in sequence. Keying by seller would create a hot partition.
        Topic::Orders | Topic::Dead | Topic::Changelog(_) => Some(event.order),
    }
}

pub struct Worker {
    stage: Stage,
    /// Committed state only: the sums, or for `Payment`, 1 for a paid order and 0 otherwise.
    state: BTreeMap<u64, i64>,
}

impl Worker {
    /// Takes over a partition. `changelog` holds the partition's remaining changelog records,
    /// oldest first.
    pub fn start(stage: Stage, changelog: &[(u64, i64)]) -> Self {
        let mut state = BTreeMap::new();
        state.extend(changelog.iter().copied());
        Self { stage, state }
    }

    pub fn poll(&mut self, world: &mut dyn World) -> Result<(), Failure> {
        let mut tx = Transaction::default();
        // This batch's uncommitted state, which later events in the batch have to see.
        let mut pending = BTreeMap::new();

        for (offset, event) in world.fetch() {
            let key = self.state_key(&event);
            let stored = pending.get(&key).or(self.state.get(&key));
            let old = stored.copied().unwrap_or(0);
            let new = self.apply(world, &mut tx, event, old);

            pending.insert(key, new);
            tx.changes.push((key, new));
            // The committed offset is the next one to read.
            tx.offset = Some(offset + 1);
        }

        if tx.offset.is_some() {
            // Exactly-once processing: the output, the state and the offset commit atomically.
            // Memory changes only afterward, because an aborted batch is fetched again.
            world.commit(tx)?;
            self.state.extend(pending);
        }
        Ok(())
    }

    fn state_key(&self, event: &Event) -> u64 {
        match self.stage {
            Stage::Payment => event.order,
            Stage::Stock => event.item,
            Stage::Totals => event.customer,
        }
    }

    /// Runs this stage's business logic, and returns the new state for the event's key.
    fn apply(&self, world: &mut dyn World, tx: &mut Transaction, event: Event, old: i64) -> i64 {
        let signed = |amount: i64| if event.cancelled { -amount } else { amount };
        match self.stage {
            Stage::Payment => {
                let was_paid = old != 0;
                i64::from(process_payment(world, tx, event, was_paid))
            }
            Stage::Stock => old + signed(event.pieces),
            Stage::Totals => old + signed(event.cents),
        }
    }
}

/// Returns whether the order is paid after this event.
fn process_payment(
    world: &mut dyn World,
    tx: &mut Transaction,
    event: Event,
    was_paid: bool,
) -> bool {
    let downstream = [(Topic::Sales, event), (Topic::Charges, event)];

    if event.cancelled {
        // Only a paid order has been counted, so only then is there anything to undo.
        if was_paid {
            tx.events.extend(downstream);
        }
        return false;
    }
    if was_paid {
        // This is a duplicate order.
        return true;
    }

    let authorized = (0..MAX_ATTEMPTS).any(|_| world.authorize(&event));
    if authorized {
        tx.events.extend(downstream);
    } else {
        // Retrying forever would block the partition, so use the dead-letter topic.
        tx.events.push((Topic::Dead, event));
    }
    authorized
}

#[cfg(test)]
mod tests;
