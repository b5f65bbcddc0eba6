use std::ops::RangeInclusive;

const ACK_FRAME_TYPE: u64 = 2;

/// At least one number is missing between two ranges, so their ends are at least this far apart.
/// The gap field leaves that distance out.
const MIN_DISTANCE: u64 = 2;

/// The packet numbers received so far.
pub struct AckRanges {
    max: usize,
    /// Sorted in ascending order, with at least one number missing between any two ranges.
    ranges: Vec<RangeInclusive<u64>>,
    /// Every number below this one counts as seen.
    floor: u64,
}

impl AckRanges {
    /// Creates a tracker that keeps at most `max` ranges. `max` is at least 1.
    pub fn new(max: usize) -> Self {
        Self {
            max,
            ranges: Vec::new(),
            floor: 0,
        }
    }

    /// Records a packet and returns whether it is new.
    pub fn insert(&mut self, number: u64) -> bool {
        // The index of the first range that starts after `number`.
        let above = self
            .ranges
            .partition_point(|range| *range.start() <= number);
        let seen = above > 0 && self.ranges[above - 1].contains(&number);
        if seen || number < self.floor {
            return false;
        }

        let joins_below = above > 0 && self.ranges[above - 1].end() + 1 == number;
        let joins_above = above < self.ranges.len() && *self.ranges[above].start() == number + 1;
        // Replace the adjacent ranges, if there are any, with one that also covers `number`.
        let mut start = number;
        let mut end = number;
        let mut index = above;
        if joins_above {
            end = *self.ranges.remove(above).end();
        }
        if joins_below {
            index = above - 1;
            start = *self.ranges.remove(index).start();
        }
        self.ranges.insert(index, start..=end);

        // Everything up to an evicted range counts as seen, so that a duplicate is never accepted.
        if self.ranges.len() > self.max {
            let evicted = self.ranges.remove(0);
            self.floor = evicted.end() + 1;
        }
        true
    }

    /// Returns the ranges in descending order.
    pub fn ranges(&self) -> Vec<RangeInclusive<u64>> {
        self.ranges.iter().rev().cloned().collect()
    }

    /// Appends the ACK frame for these packets, if there are any.
    pub fn write_ack(&self, delay: u64, out: &mut Vec<u8>) {
        let ranges = self.ranges();
        let Some((first, rest)) = ranges.split_first() else {
            return;
        };

        let count = rest.len() as u64;
        for field in [
            ACK_FRAME_TYPE,
            *first.end(),
            delay,
            count,
            first.end() - first.start(),
        ] {
            write_varint(field, out);
        }

        let mut smallest = *first.start();
        for range in rest {
            write_varint(smallest - range.end() - MIN_DISTANCE, out);
            write_varint(range.end() - range.start(), out);
            smallest = *range.start();
        }
    }
}

/// The contents of an ACK frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ack {
    pub delay: u64,
    /// The ranges in descending order.
    pub ranges: Vec<RangeInclusive<u64>>,
}

/// The bytes are not a valid ACK frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed;

/// Parses the ACK frame at the start of `octets` and returns it with its length in bytes.
pub fn read_ack(octets: &[u8]) -> Result<(Ack, usize), Malformed> {
    let mut at = 0;
    let next_field = || {
        let (value, len) = read_varint(octets.get(at..)?)?;
        at += len;
        Some(value)
    };
    let ack = parse_ack(next_field).ok_or(Malformed)?;
    Ok((ack, at))
}

/// Parses a frame from its varints, which `field` returns one at a time.
fn parse_ack(mut field: impl FnMut() -> Option<u64>) -> Option<Ack> {
    if field()? != ACK_FRAME_TYPE {
        return None;
    }
    let largest = field()?;
    let delay = field()?;
    let count = field()?;
    let first_length = field()?;

    // The peer chooses these numbers, so check each subtraction and never preallocate.
    let mut smallest = largest.checked_sub(first_length)?;
    let mut ranges = vec![smallest..=largest];
    for _ in 0..count {
        let gap = field()?;
        let length = field()?;
        let end = smallest.checked_sub(gap)?.checked_sub(MIN_DISTANCE)?;
        smallest = end.checked_sub(length)?;
        ranges.push(smallest..=end);
    }
    Some(Ack { delay, ranges })
}

/// Given, from the previous exercise: appends a number below 2^62 as a varint.
fn write_varint(value: u64, out: &mut Vec<u8>) {
    match value {
        0..0x40 => out.push(value as u8),
        0x40..0x4000 => out.extend((0x4000 + value as u16).to_be_bytes()),
        0x4000..0x4000_0000 => out.extend((0x8000_0000 + value as u32).to_be_bytes()),
        _ => out.extend((0xc000_0000_0000_0000 | value).to_be_bytes()),
    }
}

/// Given, from the previous exercise: returns the varint at the start of `octets` and its length.
fn read_varint(octets: &[u8]) -> Option<(u64, usize)> {
    let first = *octets.first()?;
    let len = 1 << (first >> 6);
    let rest = octets.get(1..len)?;
    let value = rest.iter().fold(u64::from(first & 0x3f), |v, octet| {
        (v << 8) + u64::from(*octet)
    });
    Some((value, len))
}

#[cfg(test)]
mod tests;
