use std::collections::{HashMap, VecDeque};

pub const WINDOW: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct Batch {
    pub producer_id: i64,
    pub epoch: i16,
    pub sequence: i32,
    pub records: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rejected {
    OutOfOrder,
    Fenced,
}

/// Returns the sequence number that follows a batch.
fn sequence_after(sequence: i32, record_count: usize) -> i32 {
    // Clearing the sign bit makes the number wrap around to 0 instead of going negative.
    sequence.wrapping_add(record_count as i32) & i32::MAX
}

/// What the broker remembers about a batch in order to recognize a retry.
struct StoredBatch {
    sequence: i32,
    record_count: usize,
    offset: u64,
}

#[derive(Default)]
struct ProducerState {
    epoch: i16,
    next_sequence: i32,
    /// The last `WINDOW` batches. A producer has no more in flight, so it can't retry an older one.
    recent: VecDeque<StoredBatch>,
}

pub struct Partition {
    pub log: Vec<Batch>,
    end_offset: u64,
    producers: HashMap<i64, ProducerState>,
}

impl Partition {
    /// A new partition is `recover(0, Vec::new())`.
    pub fn recover(start_offset: u64, log: Vec<Batch>) -> Self {
        let mut partition = Self {
            log: Vec::new(),
            end_offset: start_offset,
            producers: HashMap::new(),
        };

        // Rebuild the producers' state from the log, or a retry after a restart would be stored
        // twice.
        for batch in log {
            partition.store(batch);
        }
        partition
    }

    pub fn append(&mut self, batch: Batch) -> Result<u64, Rejected> {
        let expected = match self.producers.get(&batch.producer_id) {
            // A newer instance of this producer has taken over, so this one is a zombie.
            Some(state) if batch.epoch < state.epoch => return Err(Rejected::Fenced),
            Some(state) if batch.epoch == state.epoch => {
                // Respond to a retry as to the original request, whose response may have been lost.
                let original = state.recent.iter().find(|stored| {
                    stored.sequence == batch.sequence && stored.record_count == batch.records.len()
                });
                if let Some(original) = original {
                    return Ok(original.offset);
                }
                state.next_sequence
            }
            // A new producer or a new epoch starts over.
            _ => 0,
        };

        // A gap means that an earlier batch is missing, so storing this one would reorder the
        // records.
        if batch.sequence != expected {
            return Err(Rejected::OutOfOrder);
        }
        Ok(self.store(batch))
    }

    /// Appends a batch without validating it, and returns its offset.
    fn store(&mut self, batch: Batch) -> u64 {
        let offset = self.end_offset;
        let record_count = batch.records.len();
        let state = self.producers.entry(batch.producer_id).or_default();

        // Sequence numbers restart in each epoch, so an older batch could be mistaken for a retry.
        if state.epoch != batch.epoch {
            state.recent.clear();
        }

        if state.recent.len() == WINDOW {
            state.recent.pop_front();
        }
        state.recent.push_back(StoredBatch {
            sequence: batch.sequence,
            record_count,
            offset,
        });
        state.epoch = batch.epoch;
        state.next_sequence = sequence_after(batch.sequence, record_count);

        self.end_offset += record_count as u64;
        self.log.push(batch);
        offset
    }
}

pub struct Producer {
    id: i64,
    epoch: i16,
    next_sequence: i32,
    fenced: bool,
    /// Each batch, with its offset once it is acknowledged.
    in_flight: VecDeque<(Batch, Option<u64>)>,
}

impl Producer {
    /// A real producer starts at sequence 0. The tests also start near the wraparound.
    pub fn new(id: i64, epoch: i16, next_sequence: i32) -> Self {
        Self {
            id,
            epoch,
            next_sequence,
            fenced: false,
            in_flight: VecDeque::new(),
        }
    }

    pub fn send(&mut self, records: &[String]) -> Option<Batch> {
        // With more in flight, the broker could forget a batch that still has to be retried.
        if self.fenced || self.in_flight.len() == WINDOW {
            return None;
        }

        let batch = Batch {
            producer_id: self.id,
            epoch: self.epoch,
            sequence: self.next_sequence,
            records: records.to_vec(),
        };
        self.next_sequence = sequence_after(self.next_sequence, records.len());
        self.in_flight.push_back((batch.clone(), None));
        Some(batch)
    }

    pub fn in_flight(&self) -> Vec<Batch> {
        // A retry must keep its sequence number, which is how the broker recognizes it.
        self.in_flight
            .iter()
            .map(|(batch, _)| batch.clone())
            .collect()
    }

    /// `sequence` identifies the batch that the response is for.
    pub fn on_response(&mut self, sequence: i32, response: Result<u64, Rejected>) -> Vec<u64> {
        let mut in_flight = self.in_flight.iter_mut();
        let Some((_, acked_offset)) = in_flight.find(|(batch, _)| batch.sequence == sequence)
        else {
            return Vec::new();
        };

        match response {
            Ok(offset) => *acked_offset = Some(offset),
            // The batch stays in flight, and is retried after the earlier ones.
            Err(Rejected::OutOfOrder) => {}
            Err(Rejected::Fenced) => {
                self.fenced = true;
                self.in_flight.clear();
            }
        }

        // Complete batches only from the front, so that they finish in the order they were sent.
        let mut offsets = Vec::new();
        while let Some(&(_, Some(offset))) = self.in_flight.front() {
            offsets.push(offset);
            self.in_flight.pop_front();
        }
        offsets
    }
}

#[cfg(test)]
mod tests;
