use std::collections::{BTreeMap, VecDeque};

/// An address was added to or removed from the list.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Up(String),
    Down(String),
}

#[derive(Debug, PartialEq)]
pub enum Watch {
    Changes(Vec<Change>, u64),
    /// The caller has to resynchronize with `lookup`.
    Reset,
}

struct Lease {
    service: String,
    address: String,
    ttl: u64,
    expires_at: u64,
}

#[derive(Default)]
pub struct Registry {
    leases: BTreeMap<u64, Lease>,
    last_lease: u64,
    index: u64,
    /// The most recent changes, each with its service. The last one is change number `index`.
    log: VecDeque<(String, Change)>,
    history: usize,
}

impl Registry {
    /// Given: creates an empty registry.
    pub fn new(history: usize) -> Self {
        Self {
            history,
            ..Self::default()
        }
    }

    pub fn register(&mut self, service: &str, address: &str, ttl: u64, now: u64) -> u64 {
        self.expire(now);

        // A restarted instance replaces its old lease. It stays listed, so watchers see no change.
        let count_before = self.leases.len();
        self.leases
            .retain(|_, old| old.service != service || old.address != address);
        let is_new_instance = self.leases.len() == count_before;
        if is_new_instance {
            self.record_change(service.into(), Change::Up(address.into()));
        }

        self.last_lease += 1;
        let lease = Lease {
            service: service.into(),
            address: address.into(),
            ttl,
            expires_at: now + ttl,
        };
        self.leases.insert(self.last_lease, lease);
        self.last_lease
    }

    pub fn lookup(&mut self, service: &str, now: u64) -> (Vec<String>, u64) {
        self.expire(now);

        let mut addresses: Vec<_> = self
            .leases
            .values()
            .filter(|lease| lease.service == service)
            .map(|lease| lease.address.clone())
            .collect();
        addresses.sort();
        (addresses, self.index)
    }

    pub fn heartbeat(&mut self, lease: u64, now: u64) -> bool {
        // Expire first, so that a late heartbeat can't revive a lease.
        self.expire(now);

        let Some(lease) = self.leases.get_mut(&lease) else {
            return false;
        };
        lease.expires_at = now + lease.ttl;
        true
    }

    pub fn deregister(&mut self, lease: u64, now: u64) -> bool {
        self.expire(now);
        self.remove(lease)
    }

    pub fn changes_since(&mut self, service: &str, index: u64, now: u64) -> Watch {
        self.expire(now);

        // If the log no longer reaches back to `index`, a partial list of changes would leave the
        // client's cache wrong without it noticing.
        let discarded = self.index - self.log.len() as u64;
        if !(discarded..=self.index).contains(&index) {
            return Watch::Reset;
        }

        let missed = self
            .log
            .iter()
            .skip((index - discarded) as usize)
            .filter(|(name, _)| name == service)
            .map(|(_, change)| change.clone());
        Watch::Changes(missed.collect(), self.index)
    }

    /// Removes the expired leases. There is no background timer, so every request calls this first
    /// (lazy expiration).
    fn expire(&mut self, now: u64) {
        let mut expired: Vec<_> = self
            .leases
            .iter()
            .map(|(&id, lease)| (lease.expires_at, id))
            .filter(|&(expires_at, _)| expires_at <= now)
            .collect();

        // Log the changes in the order in which they happened: by time, and then by lease ID.
        expired.sort_unstable();
        for (_, id) in expired {
            self.remove(id);
        }
    }

    fn remove(&mut self, id: u64) -> bool {
        let Some(lease) = self.leases.remove(&id) else {
            return false;
        };
        self.record_change(lease.service, Change::Down(lease.address));
        true
    }

    fn record_change(&mut self, service: String, change: Change) {
        self.index += 1;
        self.log.push_back((service, change));
        if self.log.len() > self.history {
            self.log.pop_front();
        }
    }
}

#[cfg(test)]
mod tests;
