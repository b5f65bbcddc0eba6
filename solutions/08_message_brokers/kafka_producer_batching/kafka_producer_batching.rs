use std::collections::{BTreeMap, VecDeque};

/// Sizes are in bytes, and times are in milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub batch_size: usize,
    pub buffer: usize,
    pub linger: u64,
    pub timeout: u64,
}

#[derive(Debug, PartialEq, Eq)]
pub struct BufferFull;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Stored,
    Retriable,
    Fatal,
}

/// Maps each partition to the record IDs in its batch, oldest first.
pub type Request = BTreeMap<usize, Vec<u64>>;

struct Batch {
    ids: Vec<u64>,
    bytes: usize,
    created: u64,
    sent: bool,
}

#[derive(Default)]
struct Partition {
    leader: u32,
    batches: VecDeque<Batch>,
    waiting: bool,
}

/// The private fields and types are a suggestion.
pub struct Accumulator {
    config: Config,
    partitions: Vec<Partition>,
    used: usize,
}

impl Accumulator {
    /// Given. `leaders[p]` is the leader broker for partition `p`.
    pub fn new(config: Config, leaders: &[u32]) -> Self {
        let partitions = leaders
            .iter()
            .map(|&leader| Partition {
                leader,
                ..Partition::default()
            })
            .collect();
        Self {
            config,
            partitions,
            used: 0,
        }
    }

    /// Buffers a record. Only its ID and size matter in this exercise.
    pub fn append(
        &mut self,
        partition: usize,
        id: u64,
        bytes: usize,
        now: u64,
    ) -> Result<(), BufferFull> {
        // Sent batches still count, because they may have to be resent. That is what makes a slow
        // broker push back on the caller.
        if self.used + bytes > self.config.buffer {
            return Err(BufferFull);
        }
        self.used += bytes;

        let batches = &mut self.partitions[partition].batches;
        match batches.back_mut() {
            // A sent batch is frozen, because its response must apply to the same records.
            Some(last) if !last.sent && last.bytes + bytes <= self.config.batch_size => {
                last.ids.push(id);
                last.bytes += bytes;
            }
            _ => batches.push_back(Batch {
                ids: vec![id],
                bytes,
                created: now,
                sent: false,
            }),
        }
        Ok(())
    }

    /// Returns the requests to send now, one per broker.
    pub fn drain(&mut self, now: u64) -> BTreeMap<u32, Request> {
        let mut requests = BTreeMap::<u32, Request>::new();
        for (partition_id, partition) in self.partitions.iter_mut().enumerate() {
            let has_next_batch = partition.batches.len() > 1;
            let Some(batch) = partition.batches.front_mut() else {
                continue;
            };

            let ready = has_next_batch
                || batch.bytes >= self.config.batch_size
                || now - batch.created >= self.config.linger;

            // With one batch in flight per partition, a retry can't be overtaken by a later batch.
            if ready && !partition.waiting {
                batch.sent = true;
                partition.waiting = true;
                let request = requests.entry(partition.leader).or_default();
                request.insert(partition_id, batch.ids.clone());
            }
        }
        requests
    }

    /// Handles a response and returns the completed IDs in any order. Only called for a partition
    /// that is waiting for one.
    pub fn answer(&mut self, partition: usize, answer: Answer) -> Vec<u64> {
        let partition = &mut self.partitions[partition];
        partition.waiting = false;

        // If the oldest batch was never sent, this response belongs to an expired batch.
        if answer != Answer::Retriable
            && partition.batches.front().is_some_and(|batch| batch.sent)
            && let Some(batch) = partition.batches.pop_front()
        {
            self.used -= batch.bytes;
            return batch.ids;
        }
        Vec::new()
    }

    /// Returns the IDs of the expired records, in any order.
    pub fn expire(&mut self, now: u64) -> Vec<u64> {
        let mut ids = Vec::new();
        for partition in &mut self.partitions {
            // Leave `waiting` set, because the response for an expired batch will still arrive.
            partition.batches.retain(|batch| {
                let expired = now - batch.created >= self.config.timeout;
                if expired {
                    self.used -= batch.bytes;
                    ids.extend(&batch.ids);
                }
                !expired
            });
        }
        ids
    }
}

#[cfg(test)]
mod tests;
