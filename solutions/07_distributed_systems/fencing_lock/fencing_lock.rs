use crashdisk::Disk;
use std::collections::HashMap;
use std::io;

/// The lease duration, in milliseconds.
pub const LEASE: u64 = 10_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lease {
    pub token: u64,
    pub expires: u64,
}

/// You may change the fields.
pub struct LockService {
    disk: Disk,
    /// No token greater than this one has ever been granted.
    last_token: u64,
    /// No lock is granted before this time.
    opens_at: u64,
    leases: HashMap<String, Lease>,
}

impl LockService {
    /// Starts the service on an empty disk or on the state left by a crash.
    pub fn recover(disk: Disk, now: u64) -> io::Result<Self> {
        let mut last_token = 0;
        if disk.exists("token")? {
            let bytes = disk.open("token")?.read()?;
            let bytes = bytes.try_into().map_err(|_| io::ErrorKind::InvalidData)?;
            last_token = u64::from_le_bytes(bytes);
        }

        Ok(Self {
            disk,
            last_token,
            // Leases from before the crash are forgotten, so wait until they have all expired.
            opens_at: now + LEASE,
            leases: HashMap::new(),
        })
    }

    /// Acquires a lock if it is free.
    pub fn acquire(&mut self, name: &str, now: u64) -> io::Result<Option<Lease>> {
        if now < self.opens_at || self.unexpired_lease(name, now).is_some() {
            return Ok(None);
        }

        let lease = Lease {
            token: self.next_token()?,
            expires: now + LEASE,
        };
        self.leases.insert(name.to_string(), lease);
        Ok(Some(lease))
    }

    /// Renews a lease and returns the updated lease.
    pub fn renew(&mut self, name: &str, token: u64, now: u64) -> Option<Lease> {
        let lease = self
            .unexpired_lease(name, now)
            .filter(|lease| lease.token == token)?;
        lease.expires = now + LEASE;
        Some(*lease)
    }

    /// Releases a lock. Returns whether this token held it.
    pub fn release(&mut self, name: &str, token: u64, now: u64) -> bool {
        // A holder that paused for too long must not free the next holder's lock.
        let is_holder = self
            .unexpired_lease(name, now)
            .is_some_and(|lease| lease.token == token);
        if is_holder {
            self.leases.remove(name);
        }
        is_holder
    }

    fn unexpired_lease(&mut self, name: &str, now: u64) -> Option<&mut Lease> {
        self.leases
            .get_mut(name)
            .filter(|lease| now < lease.expires)
    }

    /// Returns a new token after making it durable. An error only leaves a gap.
    fn next_token(&mut self) -> io::Result<u64> {
        self.last_token += 1;

        // Overwriting the file in place could tear it, so write a new one and rename it. An earlier
        // attempt may have left one behind.
        if self.disk.exists("token.new")? {
            self.disk.remove("token.new")?;
        }
        let file = self.disk.create("token.new")?;
        file.append(&self.last_token.to_le_bytes())?;
        file.sync()?;

        // Until the directory is synced, a crash could undo the rename and reissue a token.
        self.disk.rename("token.new", "token")?;
        self.disk.sync_dir()?;
        Ok(self.last_token)
    }
}

/// A newer lock holder has accessed this key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stale;

/// Counters on another machine that can't contact the lock service. The tests use
/// `Store::default()`.
#[derive(Default)]
pub struct Store {
    /// For each key, the highest token and the value.
    entries: HashMap<String, (u64, u64)>,
}

impl Store {
    /// Given: writes a value, unless the token is lower than the key's highest.
    pub fn write(&mut self, key: &str, value: u64, token: u64) -> Result<(), Stale> {
        let entry = self.entries.entry(key.to_string()).or_default();
        if token < entry.0 {
            return Err(Stale);
        }
        *entry = (token, value);
        Ok(())
    }

    /// Reads a value and fences off all earlier lock holders.
    pub fn read(&mut self, key: &str, token: u64) -> Result<u64, Stale> {
        let (highest, value) = self.entries.entry(key.to_string()).or_default();
        if token < *highest {
            return Err(Stale);
        }

        // Without this, an earlier holder could still write between this read and the new holder's
        // write, and that update would be lost.
        *highest = token;
        Ok(*value)
    }
}

#[cfg(test)]
mod tests;
