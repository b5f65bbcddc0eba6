use std::collections::BTreeMap;

/// How long a reader has to fill a key, in milliseconds.
pub const LEASE: u64 = 100;

pub type ServerId = usize;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup {
    Hit(String),
    /// Load the value, and set it with this token.
    Miss(u64),
    /// Another client is loading the value.
    Wait,
}

struct Entry {
    value: String,
    expires: u64,
    /// The value of the node's `counter` when this entry was last hit or set.
    used: u64,
}

struct Lease {
    token: u64,
    expires: u64,
}

/// One cache server. You may change the fields.
#[derive(Default)]
pub struct CacheNode {
    budget: usize,
    ttl: u64,
    entries: BTreeMap<String, Entry>,
    leases: BTreeMap<String, Lease>,
    /// A monotonically increasing counter, used for tokens and for LRU order.
    counter: u64,
}

impl CacheNode {
    /// Given: creates an empty node.
    pub fn new(budget: usize, ttl: u64) -> Self {
        Self {
            budget,
            ttl,
            ..Self::default()
        }
    }

    /// Given: returns the number of values and leases in memory. The tests call it after `sweep`.
    pub fn held(&self) -> usize {
        self.entries.len() + self.leases.len()
    }

    pub fn get(&mut self, key: &str, now: u64) -> Lookup {
        self.counter += 1;
        if let Some(entry) = self.entries.get_mut(key)
            && now < entry.expires
        {
            entry.used = self.counter;
            return Lookup::Hit(entry.value.clone());
        }

        // Only one client at a time loads a key, which prevents a stampede on the database.
        if self.token(key, now).is_some() {
            return Lookup::Wait;
        }

        let lease = Lease {
            token: self.counter,
            expires: now + LEASE,
        };
        self.leases.insert(key.to_string(), lease);
        Lookup::Miss(self.counter)
    }

    /// Returns whether the value was stored.
    pub fn set(&mut self, key: &str, value: &str, token: u64, now: u64) -> bool {
        // If the lease has expired or a `delete` has revoked it, the value may be stale.
        if self.token(key, now) != Some(token) {
            return false;
        }
        self.leases.remove(key);

        let Some(room) = self.budget.checked_sub(key.len() + value.len()) else {
            return false;
        };

        // Make room, starting with expired values. `used` is unique, so each round evicts one
        // value.
        self.sweep(now);
        while self.bytes() > room {
            let oldest = self.entries.values().map(|entry| entry.used).min();
            self.entries.retain(|_, entry| Some(entry.used) != oldest);
        }

        self.counter += 1;
        let entry = Entry {
            value: value.to_string(),
            expires: now + self.ttl,
            used: self.counter,
        };
        self.entries.insert(key.to_string(), entry);
        true
    }

    pub fn delete(&mut self, key: &str) {
        self.entries.remove(key);
        // Revoke the lease too, because its holder may have loaded the old value.
        self.leases.remove(key);
    }

    pub fn flush(&mut self) {
        self.entries.clear();
        self.leases.clear();
    }

    pub fn sweep(&mut self, now: u64) {
        self.entries.retain(|_, entry| now < entry.expires);
        self.leases.retain(|_, lease| now < lease.expires);
    }

    /// Returns the token of the key's lease, unless it has expired.
    fn token(&self, key: &str, now: u64) -> Option<u64> {
        let lease = self.leases.get(key)?;
        (now < lease.expires).then_some(lease.token)
    }

    fn bytes(&self) -> usize {
        self.entries
            .iter()
            .map(|(key, entry)| key.len() + entry.value.len())
            .sum()
    }
}

/// The machine was unreachable, and the call had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Down;

/// Given: the client's view of the network. The first four methods call a server's `CacheNode`.
pub trait Backend {
    fn get(&mut self, server: ServerId, key: &str) -> Result<Lookup, Down>;
    fn set(&mut self, server: ServerId, key: &str, value: &str, token: u64) -> Result<bool, Down>;
    fn delete(&mut self, server: ServerId, key: &str) -> Result<(), Down>;
    fn flush(&mut self, server: ServerId) -> Result<(), Down>;
    /// Reads from the database, in which every key has a value.
    fn load(&mut self, key: &str) -> String;
    /// Writes to the database.
    fn store(&mut self, key: &str, value: &str) -> Result<(), Down>;
}

/// The client that all of an application's requests share.
pub struct CacheClient {
    ring: Ring,
    gutter: Ring,
}

impl CacheClient {
    /// Given. Neither ring is empty.
    pub fn new(ring: Ring, gutter: Ring) -> Self {
        Self { ring, gutter }
    }

    /// Returns the value of a key, or `None` if the caller should retry shortly.
    pub fn read(&self, key: &str, backend: &mut dyn Backend) -> Option<String> {
        for server in self.owners(key) {
            match backend.get(server, key) {
                Ok(Lookup::Hit(value)) => return Some(value),
                Ok(Lookup::Wait) => return None,
                Ok(Lookup::Miss(token)) => {
                    let value = backend.load(key);
                    // The value was current at some point during this call, even if it is now too
                    // stale to cache.
                    _ = backend.set(server, key, &value, token);
                    return Some(value);
                }
                // Fall back to the gutter pool, and then to the database.
                Err(Down) => {}
            }
        }
        Some(backend.load(key))
    }

    pub fn write(&self, key: &str, value: &str, backend: &mut dyn Backend) -> Result<(), Down> {
        // Store first. Otherwise, a reader could cache the old value again after the deletes.
        backend.store(key, value)?;

        // Delete from the gutter pool even while the owner is up. It may hold a value from an
        // earlier outage, which the next outage would expose.
        for server in self.owners(key) {
            // A server that misses this delete is flushed before it serves requests again.
            _ = backend.delete(server, key);
        }
        Ok(())
    }

    /// Adds a server that is new or has recovered from a failure.
    pub fn join(&mut self, server: ServerId, backend: &mut dyn Backend) -> Result<(), Down> {
        // The server missed deletes while it was down, so its values may be stale.
        backend.flush(server)?;
        self.ring.add(server);
        Ok(())
    }

    /// Returns the key's server and its fallback in the gutter pool, in that order.
    fn owners(&self, key: &str) -> [ServerId; 2] {
        [self.ring.owner(key), self.gutter.owner(key)]
    }
}

/// Given: a consistent hash ring with 32 virtual nodes per server. The tests use it too.
#[derive(Clone, Default)]
pub struct Ring(BTreeMap<u64, ServerId>);

impl Ring {
    /// Adds a server. Adding the same server again has no effect.
    pub fn add(&mut self, server: ServerId) {
        for point in 0..32 {
            self.0
                .insert(Self::hash(&format!("{server}/{point}")), server);
        }
    }

    /// Returns the server that owns a key.
    pub fn owner(&self, key: &str) -> ServerId {
        let mut onwards = self.0.range(Self::hash(key)..).chain(&self.0);
        *onwards.next().expect("the ring has a server").1
    }

    fn hash(text: &str) -> u64 {
        text.bytes().fold(0, |hash: u64, byte| {
            (hash ^ (hash >> 29) ^ u64::from(byte)).wrapping_mul(0x9e37_79b9_7f4a_7c15)
        })
    }
}

#[cfg(test)]
mod tests;
