use std::collections::HashMap;

#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    pub offset: u64,
    pub key: String,
    pub value: Option<String>,
    /// The time from which this tombstone may be removed.
    pub delete_horizon: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    pub base: u64,
    pub records: Vec<Record>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Log {
    /// Oldest first. There is always at least one segment.
    pub segments: Vec<Segment>,
    pub first_dirty: u64,
}

impl Log {
    pub fn read(&self, offset: u64, max: usize) -> Vec<Record> {
        // Find the last segment that starts at or before `offset`. The record at `offset` may be
        // gone, so the result can begin with a later one.
        let first_segment = self
            .segments
            .partition_point(|segment| segment.base <= offset)
            .saturating_sub(1);
        self.segments[first_segment..]
            .iter()
            .flat_map(|segment| &segment.records)
            .skip_while(|record| record.offset < offset)
            .take(max)
            .cloned()
            .collect()
    }

    pub fn clean(&mut self, now: u64, retention: u64, capacity: usize) {
        let Some((active, sealed)) = self.segments.split_last_mut() else {
            return;
        };

        // First pass: build the offset map. A full map can still update the keys that it has.
        let mut latest_offsets = HashMap::new();
        let mut mapped_up_to = active.base;
        let records = sealed.iter().flat_map(|segment| &segment.records);
        for record in records.filter(|record| record.offset >= self.first_dirty) {
            if latest_offsets.len() == capacity && !latest_offsets.contains_key(&record.key) {
                mapped_up_to = record.offset;
                break;
            }
            latest_offsets.insert(record.key.clone(), record.offset);
        }

        // Second pass: remove the superseded records and the expired tombstones.
        for segment in sealed {
            segment.records.retain_mut(|record| {
                let latest = latest_offsets.get(&record.key);
                if latest.is_some_and(|&offset| offset > record.offset) {
                    return false;
                }

                // A tombstone that the map hasn't reached must stay, because older values of its
                // key may still be in the log and would come back without it.
                let is_tombstone = record.value.is_none();
                if !is_tombstone || record.offset >= mapped_up_to {
                    return true;
                }

                // The first cleaning only sets the horizon, so that slow consumers get to see the
                // delete.
                match record.delete_horizon {
                    Some(horizon) => now < horizon,
                    None => {
                        record.delete_horizon = Some(now.saturating_add(retention));
                        true
                    }
                }
            });
        }
        self.first_dirty = mapped_up_to;
    }
}

#[cfg(test)]
mod tests;
