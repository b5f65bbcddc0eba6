use clock::Clock;
use std::collections::HashMap;
use std::net::Ipv4Addr;
use std::time::Duration;

/// The maximum length of a CNAME chain.
const MAX_ALIASES: usize = 16;
/// The maximum number of queries in one call to `resolve`.
const MAX_QUERIES: u32 = 100;
/// How many times each server is queried. The second round makes up for a lost packet.
const ROUNDS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResolveError {
    /// The name does not exist.
    NxDomain,
    /// The name exists, but has no records of this type.
    NoData,
    /// No server gave a usable response.
    ServFail,
    /// Too many aliases.
    Loop,
}

/// Sends queries to name servers.
pub trait Transport {
    /// Sends a query and waits for the response. Returns `None` on timeout.
    fn exchange(&mut self, server: Ipv4Addr, query: &Query) -> Option<Response>;
}

/// Resolves names by querying authoritative servers, starting at the root.
pub struct Resolver<T> {
    roots: Vec<Ipv4Addr>,
    transport: T,
    cache: Cache,
    /// The remaining budget of queries and name server lookups for this call to `resolve`.
    steps_left: u32,
    /// The stack of name server names being resolved. Each one is needed by the one before it.
    waiting: Vec<Name>,
}

/// A zone, with the names of its servers and their known addresses.
struct Zone {
    name: Name,
    servers: Vec<(Name, Vec<Ipv4Addr>)>,
}

/// A usable response.
enum Reply {
    Known(Known),
    Referral(Zone),
}

impl<T: Transport> Resolver<T> {
    /// Creates a resolver that knows only the addresses of the root servers.
    pub fn new(roots: Vec<Ipv4Addr>, transport: T, clock: Clock) -> Self {
        Self {
            roots,
            transport,
            cache: Cache::new(clock),
            steps_left: 0,
            waiting: Vec::new(),
        }
    }

    /// Returns the chain of aliases for a name, followed by its records of the given type.
    pub fn resolve(&mut self, name: &Name, of: Type) -> Result<Vec<Record>, ResolveError> {
        self.steps_left = MAX_QUERIES;
        self.follow(name, of)
    }

    /// Like `resolve`, but runs as part of a lookup that is already in progress.
    fn follow(&mut self, name: &Name, of: Type) -> Result<Vec<Record>, ResolveError> {
        let mut found = Vec::new();
        let mut name = name.clone();
        // The limit ends a cycle of aliases.
        for _ in 0..=MAX_ALIASES {
            let records = match self.find(&name, of)? {
                Known::Records(records) => records,
                Known::NoData => return Err(ResolveError::NoData),
                Known::NxDomain => return Err(ResolveError::NxDomain),
            };

            // A query for the CNAME record itself doesn't follow the alias.
            let alias = records.iter().find_map(|record| match &record.data {
                Data::Cname(target) if of != Type::Cname => Some(target.clone()),
                _ => None,
            });
            found.extend(records);
            match alias {
                Some(target) => name = target,
                None => return Ok(found),
            }
        }
        Err(ResolveError::Loop)
    }

    /// Returns the answer for a name and type, from the cache or the servers. Doesn't follow
    /// aliases.
    fn find(&mut self, name: &Name, of: Type) -> Result<Known, ResolveError> {
        if let Some(known) = self.cache.get(name, of) {
            return Ok(known);
        }
        // A cached alias applies to queries of every type.
        if let Some(alias @ Known::Records(_)) = self.cache.get(name, Type::Cname) {
            return Ok(alias);
        }

        let question = Question {
            name: name.clone(),
            of,
        };
        let mut zone = self.closest_zone(name);
        // Each referral goes at least one label down, so this loop terminates.
        loop {
            match self.ask(&zone, &question)? {
                Reply::Known(known) => return Ok(known),
                Reply::Referral(child) => zone = child,
            }
        }
    }

    /// Returns the cached zone that is closest to a name, or the root.
    fn closest_zone(&self, name: &Name) -> Zone {
        for zone_name in name.ancestors() {
            let Some(Known::Records(records)) = self.cache.get(&zone_name, Type::Ns) else {
                continue;
            };
            let server_names = records.iter().filter_map(Record::server);
            let with_addresses = |server: &Name| (server.clone(), self.cached_addresses(server));
            let servers: Vec<_> = server_names.map(with_addresses).collect();

            // If a server is inside its own zone and its address is unknown, only the parent zone
            // can provide it.
            let is_reachable = |(server, addresses): &(Name, Vec<Ipv4Addr>)| {
                !addresses.is_empty() || !server.is_in(&zone_name)
            };
            if servers.iter().any(is_reachable) {
                return Zone {
                    name: zone_name,
                    servers,
                };
            }
        }

        let root = Name::new("");
        Zone {
            name: root.clone(),
            servers: vec![(root, self.roots.clone())],
        }
    }

    /// Given: returns a server's cached addresses.
    fn cached_addresses(&self, server: &Name) -> Vec<Ipv4Addr> {
        match self.cache.get(server, Type::A) {
            Some(Known::Records(records)) => records.iter().filter_map(Record::address).collect(),
            _ => Vec::new(),
        }
    }

    /// Queries a zone's servers one at a time, for up to two rounds.
    fn ask(&mut self, zone: &Zone, question: &Question) -> Result<Reply, ResolveError> {
        for _ in 0..ROUNDS {
            for (server, addresses) in &zone.servers {
                let addresses = if addresses.is_empty() {
                    self.find_server(server)
                } else {
                    addresses.clone()
                };
                for address in addresses {
                    if let Some(reply) = self.ask_one(zone, address, question) {
                        return Ok(reply);
                    }
                }
            }
        }
        Err(ResolveError::ServFail)
    }

    /// Resolves the addresses of a server in another zone. Returns no addresses if it is already
    /// being resolved.
    fn find_server(&mut self, server: &Name) -> Vec<Ipv4Addr> {
        // Name servers that depend on each other would otherwise cause endless recursion.
        if self.waiting.contains(server) || !self.take_step() {
            return Vec::new();
        }

        self.waiting.push(server.clone());
        let found = self.follow(server, Type::A).unwrap_or_default();
        self.waiting.pop();
        found.iter().filter_map(Record::address).collect()
    }

    /// Given: uses up one step of the budget. Returns `false` if none was left.
    fn take_step(&mut self) -> bool {
        let left = self.steps_left.checked_sub(1);
        self.steps_left = left.unwrap_or(0);
        left.is_some()
    }

    /// Queries one server. Returns `None` if there is no usable response.
    fn ask_one(&mut self, zone: &Zone, server: Ipv4Addr, question: &Question) -> Option<Reply> {
        if !self.take_step() {
            return None;
        }

        let query = Query {
            id: fresh_id(),
            question: question.clone(),
        };
        let response = self.transport.exchange(server, &query)?;
        // A forged response has to guess the ID and match the question.
        if response.id != query.id || response.question != query.question {
            return None;
        }

        match response.code {
            Code::NoError | Code::NxDomain if response.authoritative => {
                Some(Reply::Known(self.read_answer(&response)))
            }
            Code::NoError => self.read_referral(zone, &response),
            _ => None,
        }
    }

    /// Extracts the answer to the question from an authoritative response.
    fn read_answer(&mut self, response: &Response) -> Known {
        let Question { name, of } = &response.question;
        // An alias takes precedence over `NxDomain`, which then refers to its target. Records for
        // other names are ignored, because they could poison the cache.
        for wanted in [*of, Type::Cname] {
            let records = select(&response.answers, |record| {
                record.name == *name && record.data.record_type() == wanted
            });
            if !records.is_empty() {
                self.cache.put(records.clone());
                return Known::Records(records);
            }
        }

        // This is a negative answer. Only a zone that contains the name may say how long to cache
        // it.
        let mut authority = response.authority.iter();
        let soa = authority
            .find(|record| record.data.record_type() == Type::Soa && name.is_in(&record.name));
        if response.code == Code::NxDomain {
            self.cache.put_nx_domain(name, soa);
            return Known::NxDomain;
        }
        self.cache.put_no_data(name, *of, soa);
        Known::NoData
    }

    /// Returns the zone that a response refers to, if it is on the path from `zone` to the name.
    fn read_referral(&mut self, zone: &Zone, response: &Response) -> Option<Reply> {
        // The bailiwick rule: a server may only delegate names below its own zone.
        let leads_down = |record: &&Record| {
            record.server().is_some()
                && record.name != zone.name
                && record.name.is_in(&zone.name)
                && response.question.name.is_in(&record.name)
        };
        let child = response.authority.iter().find(leads_down)?.name.clone();
        let records = select(&response.authority, |record| {
            record.server().is_some() && record.name == child
        });

        let mut servers = Vec::new();
        for server in records.iter().filter_map(Record::server) {
            // Trust glue only for names in the queried zone, or any server could plant an address
            // for someone else's name.
            let glue = select(&response.additional, |record| {
                record.name == *server && record.address().is_some() && server.is_in(&zone.name)
            });
            let addresses = if glue.is_empty() {
                self.cached_addresses(server)
            } else {
                glue.iter().filter_map(Record::address).collect()
            };
            self.cache.put(glue);
            servers.push((server.clone(), addresses));
        }

        self.cache.put(records);
        Some(Reply::Referral(Zone {
            name: child,
            servers,
        }))
    }
}

/// Given: returns an unpredictable query ID. An attacker who guesses the ID can respond before the
/// real server does.
fn fresh_id() -> u16 {
    use std::hash::{BuildHasher, RandomState};
    RandomState::new().hash_one(0) as u16
}

/// Given: returns the records that match a predicate.
fn select(records: &[Record], is_wanted: impl Fn(&Record) -> bool) -> Vec<Record> {
    let wanted = records.iter().filter(|record| is_wanted(record));
    wanted.cloned().collect()
}

/// Given: a lowercase domain name without the trailing dot. The root is the empty string.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Name(String);

impl Name {
    pub fn new(name: &str) -> Self {
        Self(name.trim_end_matches('.').to_ascii_lowercase())
    }

    /// Returns whether this name is `zone` or a subdomain of it.
    pub fn is_in(&self, zone: &Name) -> bool {
        let above = self.0.strip_suffix(&zone.0);
        above.is_some_and(|above| above.is_empty() || zone.0.is_empty() || above.ends_with('.'))
    }

    /// Yields the name itself, its parent, and so on up to the root.
    pub fn ancestors(&self) -> impl Iterator<Item = Name> {
        let above = |name: &Name| {
            let (_, above) = name.0.split_once('.').unwrap_or_default();
            (!name.0.is_empty()).then(|| Name(above.into()))
        };
        std::iter::successors(Some(self.clone()), above)
    }
}

/// Given: the type of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Type {
    A,
    Ns,
    Cname,
    Soa,
    Txt,
}

/// Given: a record's data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    A(Ipv4Addr),
    Ns(Name),
    Cname(Name),
    Soa { minimum: u32 },
    Txt(String),
}

impl Data {
    pub fn record_type(&self) -> Type {
        match self {
            Data::A(_) => Type::A,
            Data::Ns(_) => Type::Ns,
            Data::Cname(_) => Type::Cname,
            Data::Soa { .. } => Type::Soa,
            Data::Txt(_) => Type::Txt,
        }
    }
}

/// Given: a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    pub name: Name,
    pub ttl: u32,
    pub data: Data,
}

impl Record {
    /// Returns the name server in an NS record.
    pub fn server(&self) -> Option<&Name> {
        match &self.data {
            Data::Ns(server) => Some(server),
            _ => None,
        }
    }

    /// Returns the address in an A record.
    pub fn address(&self) -> Option<Ipv4Addr> {
        match self.data {
            Data::A(address) => Some(address),
            _ => None,
        }
    }
}

/// Given: the name and record type being queried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub name: Name,
    pub of: Type,
}

/// Given: a query sent to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    pub id: u16,
    pub question: Question,
}

/// Given: a server's response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    pub id: u16,
    pub question: Question,
    pub code: Code,
    /// Whether the server is authoritative for the name, as opposed to passing on secondhand data.
    pub authoritative: bool,
    pub answers: Vec<Record>,
    pub authority: Vec<Record>,
    pub additional: Vec<Record>,
}

/// Given: the response code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    NoError,
    NxDomain,
    /// The server failed or refused to answer.
    Failure,
}

/// Given: the answer for a name and type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Known {
    Records(Vec<Record>),
    NoData,
    NxDomain,
}

/// Given: the cache from the previous exercise.
pub struct Cache {
    clock: Clock,
    /// Each answer and its expiration time, keyed by name and type (`None` for all types).
    names: HashMap<Name, HashMap<Option<Type>, (Known, Duration)>>,
}

impl Cache {
    pub fn new(clock: Clock) -> Self {
        let names = HashMap::new();
        Self { clock, names }
    }

    /// Caches records that all have the same name and type. An empty list is ignored.
    pub fn put(&mut self, records: Vec<Record>) {
        let Some(first) = records.first() else {
            return;
        };
        let (name, of) = (first.name.clone(), first.data.record_type());
        let ttl = records.iter().map(|record| lifetime(record.ttl)).min();
        self.keep(&name, Some(of), Known::Records(records), ttl);
    }

    /// Caches the fact that a name has no records of a type, for as long as the SOA allows.
    pub fn put_no_data(&mut self, name: &Name, of: Type, soa: Option<&Record>) {
        self.keep(name, Some(of), Known::NoData, soa.and_then(negative_ttl));
    }

    /// Caches the fact that a name does not exist, for as long as the SOA allows.
    pub fn put_nx_domain(&mut self, name: &Name, soa: Option<&Record>) {
        self.keep(name, None, Known::NxDomain, soa.and_then(negative_ttl));
    }

    /// Returns the unexpired answer, if any. Records carry their remaining TTL.
    pub fn get(&self, name: &Name, of: Type) -> Option<Known> {
        let types = self.names.get(name)?;
        let (known, end) = types.get(&None).or_else(|| types.get(&Some(of)))?;
        let left = end.saturating_sub(self.clock.now());
        let mut known = (!left.is_zero()).then(|| known.clone())?;
        if let Known::Records(records) = &mut known {
            let ttl = left.as_secs() as u32;
            records.iter_mut().for_each(|record| record.ttl = ttl);
        }
        Some(known)
    }

    fn keep(&mut self, name: &Name, of: Option<Type>, known: Known, ttl: Option<u32>) {
        // An uncacheable answer expires immediately, but it still replaces the previous entry.
        let ttl = ttl.unwrap_or(0);
        let end = self.clock.now() + Duration::from_secs(u64::from(ttl));
        let types = self.names.entry(name.clone()).or_default();
        match of {
            None => types.clear(),
            Some(_) => _ = types.remove(&None),
        }
        types.insert(of, (known, end));
    }
}

/// Caps a TTL at one week.
fn lifetime(ttl: u32) -> u32 {
    ttl.min(604_800)
}

fn negative_ttl(soa: &Record) -> Option<u32> {
    match soa.data {
        Data::Soa { minimum } => Some(lifetime(soa.ttl).min(lifetime(minimum))),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
