pub mod keyspace;
pub mod protocol;
pub mod slots;

use keyspace::{Entry, Keyspace};
use protocol::{Op, Reply, SlotMap, integer};
use slots::hash_slot;
use std::net::SocketAddr;

pub const MAX_ARGS: usize = 1024;
pub const MAX_LEN: usize = 1 << 20;

const CRLF: &[u8] = b"\r\n";
/// The marker, up to 10 digits and CRLF.
const MAX_HEADER: usize = 13;
const EVICTION_SAMPLES: usize = 5;
const EXPIRY_SAMPLES: usize = 20;

// The special replies to `TTL`.
const NO_SUCH_KEY: i64 = -2;
const NO_EXPIRY: i64 = -1;

#[derive(Debug, PartialEq, Eq)]
pub struct ProtocolError;

/// A request's arguments and its length in bytes.
pub type Request = (Vec<Vec<u8>>, usize);

/// Parses a header such as `$12\r\n` and advances `rest` past it.
fn parse_header(rest: &mut &[u8], marker: u8, max: usize) -> Result<Option<usize>, ProtocolError> {
    // Limit the search, or a client could make us buffer a header that never ends.
    let prefix = &rest[..rest.len().min(MAX_HEADER)];
    let Some(end) = prefix.windows(2).position(|pair| pair == CRLF) else {
        return if rest.len() < MAX_HEADER {
            Ok(None)
        } else {
            Err(ProtocolError)
        };
    };

    let digits = rest[..end].strip_prefix(&[marker]).ok_or(ProtocolError)?;
    if !digits.iter().all(u8::is_ascii_digit) {
        return Err(ProtocolError);
    }

    let number = String::from_utf8_lossy(digits).parse();
    *rest = &rest[end + CRLF.len()..];
    match number {
        Ok(number) if number <= max => Ok(Some(number)),
        _ => Err(ProtocolError),
    }
}

pub fn parse(input: &[u8]) -> Result<Option<Request>, ProtocolError> {
    let mut rest = input;
    let Some(count) = parse_header(&mut rest, b'*', MAX_ARGS)? else {
        return Ok(None);
    };

    // Don't reserve room for `count` arguments, because they may never arrive.
    let mut args = Vec::new();
    for _ in 0..count {
        let Some(len) = parse_header(&mut rest, b'$', MAX_LEN)? else {
            return Ok(None);
        };
        let Some((arg, tail)) = rest.split_at_checked(len + CRLF.len()) else {
            return Ok(None);
        };
        args.push(arg.strip_suffix(CRLF).ok_or(ProtocolError)?.to_vec());
        rest = tail;
    }
    Ok(Some((args, input.len() - rest.len())))
}

pub struct Node {
    pub addr: SocketAddr,
    pub slots: SlotMap,
    pub limit: usize,
    pub keys: Keyspace,
}

fn expired(entry: &Entry, now: u64) -> bool {
    entry.expires_at.is_some_and(|at| at <= now)
}

impl Node {
    /// `now` never decreases, and adding a TTL to it never overflows.
    pub fn execute(&mut self, key: &[u8], op: Op, now: u64) -> Reply {
        let slot = hash_slot(key);
        let owner = self.slots.owner(slot);
        if owner != self.addr {
            return Reply::Moved { slot, owner };
        }

        // Lazy expiration: remove the key first, so that no command sees an expired entry.
        if self.keys.get(key).is_some_and(|entry| expired(entry, now)) {
            self.keys.remove(key);
        }

        // Only the commands that store a value continue after this `match`.
        let old = self.keys.get(key);
        let (value, expires_at, reply) = match op {
            Op::Get => {
                return self
                    .keys
                    .touch(key, now)
                    .map_or(Reply::Nil, |entry| Reply::Bulk(entry.value.clone()));
            }
            Op::Del => return Reply::Integer(self.keys.remove(key).is_some().into()),
            Op::Ttl => {
                return Reply::Integer(match old.map(|entry| entry.expires_at) {
                    None => NO_SUCH_KEY,
                    Some(None) => NO_EXPIRY,
                    // Round the milliseconds to the nearest second.
                    Some(Some(at)) => ((at - now + 500) / 1000) as i64,
                });
            }
            Op::Set { nx: true, .. } if old.is_some() => return Reply::Nil,
            Op::Set { value, ttl, .. } => (value, ttl.map(|ttl| now + ttl), Reply::Ok),
            Op::Incr => {
                let number = old.map_or(Some(0), |entry| integer(&entry.value));
                let Some(sum) = number.and_then(|number| number.checked_add(1)) else {
                    return Reply::NotAnInteger;
                };
                // Unlike `SET`, `INCR` keeps the TTL.
                let expires_at = old.and_then(|entry| entry.expires_at);
                (
                    sum.to_string().into_bytes(),
                    expires_at,
                    Reply::Integer(sum),
                )
            }
        };

        let size = key.len() + value.len();
        if size > self.limit {
            return Reply::TooLarge;
        }

        // Remove the old value first, so that its bytes don't cause needless evictions.
        self.keys.remove(key);
        while self.keys.bytes() + size > self.limit {
            self.evict();
        }
        self.keys.insert(
            key.to_vec(),
            Entry {
                value,
                expires_at,
                last_used: now,
            },
        );
        reply
    }

    /// Approximates LRU by sampling, which avoids keeping the keys in order of use.
    fn evict(&mut self) {
        let samples = (0..EVICTION_SAMPLES).filter_map(|_| self.keys.sample());
        if let Some((key, _)) = samples.min_by_key(|(_, entry)| entry.last_used) {
            let victim = key.to_vec();
            self.keys.remove(&victim);
        }
    }

    pub fn set_slots(&mut self, slots: SlotMap) {
        self.keys
            .retain(|key| slots.owner(hash_slot(key)) == self.addr);
        self.slots = slots;
    }

    pub fn tick(&mut self, now: u64) {
        // Active expiration reclaims the keys that nobody reads, without pausing for a full scan.
        for _ in 0..EXPIRY_SAMPLES {
            if let Some((key, entry)) = self.keys.sample()
                && expired(entry, now)
            {
                let victim = key.to_vec();
                self.keys.remove(&victim);
            }
        }
    }
}

#[cfg(test)]
mod tests;
