use clock::Clock;
use std::collections::HashMap;
use std::net::Ipv4Addr;
use std::time::Duration;

/// The maximum time that anything is cached, in seconds.
pub const WEEK: u32 = 604_800;

/// A lowercase domain name without the trailing dot.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Name(String);

impl Name {
    pub fn new(name: &str) -> Self {
        Self(name.trim_end_matches('.').to_ascii_lowercase())
    }
}

/// The type of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Type {
    A,
    Soa,
    Txt,
}

/// A record's data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    A(Ipv4Addr),
    /// The last field of an SOA record. The other fields don't matter here.
    Soa {
        minimum: u32,
    },
    Txt(String),
}

impl Data {
    pub fn record_type(&self) -> Type {
        match self {
            Data::A(_) => Type::A,
            Data::Soa { .. } => Type::Soa,
            Data::Txt(_) => Type::Txt,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    pub name: Name,
    pub ttl: u32,
    pub data: Data,
}

/// The cached answer for a name and type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Known {
    Records(Vec<Record>),
    NoData,
    NxDomain,
}

/// Caches answers until their TTLs expire.
pub struct Cache {
    clock: Clock,
    /// Entries by name and type. An entry that applies to all types is stored under `None`.
    names: HashMap<Name, HashMap<Option<Type>, Entry>>,
}

struct Entry {
    known: Known,
    /// When the entry expires.
    end: Duration,
}

impl Cache {
    /// Creates an empty cache. `clock.now()` returns the `Duration` since an arbitrary point in the
    /// past.
    pub fn new(clock: Clock) -> Self {
        Self {
            clock,
            names: HashMap::new(),
        }
    }

    /// Caches one or more records, all with the same name and type.
    pub fn put(&mut self, records: Vec<Record>) {
        let Some(first) = records.first() else {
            return;
        };
        let (name, record_type) = (first.name.clone(), first.data.record_type());
        // The records of a set expire together, so that the cache never returns part of one.
        let ttl = records.iter().map(|record| record.ttl).map(lifetime).min();
        self.keep(&name, Some(record_type), Known::Records(records), ttl);
    }

    /// Caches the fact that a name has no records of a type.
    pub fn put_no_data(&mut self, name: &Name, record_type: Type, soa: Option<&Record>) {
        let ttl = soa.and_then(negative_lifetime);
        self.keep(name, Some(record_type), Known::NoData, ttl);
    }

    /// Caches the fact that a name does not exist.
    pub fn put_nx_domain(&mut self, name: &Name, soa: Option<&Record>) {
        let ttl = soa.and_then(negative_lifetime);
        self.keep(name, None, Known::NxDomain, ttl);
    }

    /// Returns the unexpired answer for a name and type, if there is one.
    pub fn get(&self, name: &Name, record_type: Type) -> Option<Known> {
        let types = self.names.get(name)?;
        // An NXDOMAIN, stored under `None`, applies to every type.
        let entry = types.get(&None).or_else(|| types.get(&Some(record_type)))?;

        let left = entry.end.saturating_sub(self.clock.now());
        if left.is_zero() {
            return None;
        }

        // Return the remaining TTL, or a cache downstream would keep the records for too long.
        let mut known = entry.known.clone();
        if let Known::Records(records) = &mut known {
            for record in records {
                record.ttl = left.as_secs() as u32;
            }
        }
        Some(known)
    }

    /// Stores an answer for one type of a name, or for all types, for `ttl` seconds.
    fn keep(&mut self, name: &Name, of: Option<Type>, known: Known, ttl: Option<u32>) {
        // An uncacheable answer expires immediately, but it still replaces the previous entry.
        let ttl = ttl.unwrap_or(0);
        let end = self.clock.now() + Duration::from_secs(u64::from(ttl));

        // The newest answer wins: NXDOMAIN replaces everything, and any other answer proves that
        // the name exists.
        let types = self.names.entry(name.clone()).or_default();
        let is_nx_domain = of.is_none();
        if is_nx_domain {
            types.clear();
        } else {
            types.remove(&None);
        }
        types.insert(of, Entry { known, end });
    }
}

/// Returns how long something with this TTL may be cached.
fn lifetime(ttl: u32) -> u32 {
    // The cap limits the damage from a mistyped or malicious TTL.
    ttl.min(WEEK)
}

/// Returns how long a negative answer with this SOA record may be cached.
fn negative_lifetime(soa: &Record) -> Option<u32> {
    match soa.data {
        Data::Soa { minimum } => Some(lifetime(soa.ttl.min(minimum))),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
