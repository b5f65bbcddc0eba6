use seeded::Rng;
use std::time::Duration;

pub const TTL: Duration = Duration::from_secs(3_600);
pub const NEGATIVE_TTL: Duration = Duration::from_secs(5);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub code: String,
    pub url: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cached {
    Url(String),
    NoSuchLink,
}

/// No response was received. A write may still have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Down;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// The client must wait this long for its next token.
    Limited(Duration),
    KeyReused,
    Unavailable,
}

/// Given: lets `?` convert `Down` into `Unavailable`.
impl From<Down> for Error {
    fn from(_: Down) -> Self {
        Error::Unavailable
    }
}

/// The backend services shared by all five servers.
pub trait Services {
    /// Returns the cache nodes currently on the ring. A node that just crashed may still be listed.
    fn cache_nodes(&self) -> Vec<u32>;
    /// Returns `None` on a miss. The cache never returns an expired entry.
    fn cache_get(&mut self, node: u32, code: &str) -> Result<Option<Cached>, Down>;
    fn cache_set(
        &mut self,
        node: u32,
        code: &str,
        entry: Cached,
        ttl: Duration,
    ) -> Result<(), Down>;
    fn cache_delete(&mut self, node: u32, code: &str) -> Result<(), Down>;

    /// Returns the code's URL if it has replicated to the follower.
    fn read_follower(&mut self, shard: u32, code: &str) -> Result<Option<String>, Down>;
    /// Returns the code's URL if the link exists.
    fn read_leader(&mut self, shard: u32, code: &str) -> Result<Option<String>, Down>;
    /// Stores a link on the leader. This is idempotent: storing the same link again is harmless.
    fn insert_link(&mut self, shard: u32, link: &Link) -> Result<(), Down>;

    /// Looks up the record for a client's idempotency key on the leader.
    fn find_record(&mut self, shard: u32, client: u32, key: &str) -> Result<Option<Link>, Down>;
    /// Stores a record on the leader unless one already exists. Returns whichever record is now
    /// stored.
    fn insert_record(
        &mut self,
        shard: u32,
        client: u32,
        key: &str,
        link: Link,
    ) -> Result<Link, Down>;

    /// Takes a token from the client's bucket, or returns how long to wait for one.
    fn take_token(&mut self, client: u32) -> Result<(), Duration>;
    /// Returns a code that has never been issued before.
    fn new_code(&mut self) -> String;
}

/// Given: returns the owner of a string on a hash ring of these nodes, with 8 virtual nodes each.
pub fn owner(nodes: &[u32], text: &str) -> Option<u32> {
    let hash = text
        .bytes()
        .fold(0, |hash, byte| Rng::new(hash ^ u64::from(byte)).next_u64());
    nodes.iter().copied().min_by_key(|&node| {
        let mut places = Rng::new(u64::from(node));
        (0..8).map(|_| places.next_u64().wrapping_sub(hash)).min()
    })
}

/// Given: returns the shard for a code or an idempotency key.
pub fn shard_of(text: &str) -> u32 {
    owner(&[0, 1, 2], text).expect("there are shards")
}

/// Returns the URL for a code, or `None` if there is no such link.
pub fn resolve(services: &mut impl Services, code: &str) -> Result<Option<String>, Error> {
    // The cache is only an optimization, so a node that is down counts as a miss.
    let node = cache_node(services, code);
    match node.and_then(|node| services.cache_get(node, code).unwrap_or(None)) {
        Some(Cached::Url(url)) => return Ok(Some(url)),
        Some(Cached::NoSuchLink) => return Ok(None),
        None => {}
    }

    let shard = shard_of(code);
    let url = match services.read_follower(shard, code) {
        // Links are immutable, so a link found on a follower is correct no matter how far it lags.
        Ok(Some(url)) => Some(url),
        // A new link may not have replicated yet, so only the leader can rule it out.
        Ok(None) | Err(Down) => services.read_leader(shard, code)?,
    };

    // Negative caching keeps repeated requests for an unknown code away from the leader.
    let (entry, ttl) = match &url {
        Some(url) => (Cached::Url(url.clone()), TTL),
        None => (Cached::NoSuchLink, NEGATIVE_TTL),
    };
    if let Some(node) = node {
        let _ = services.cache_set(node, code, entry, ttl);
    }
    Ok(url)
}

/// Creates a link to `url` and returns its code.
pub fn create(
    services: &mut impl Services,
    client: u32,
    key: &str,
    url: &str,
) -> Result<String, Error> {
    // Store the idempotency record before the link. If the request fails between the two writes,
    // its retry finds the same code instead of creating a second link.
    let shard = shard_of(key);
    let link = match services.find_record(shard, client, key)? {
        Some(link) => link,
        None => {
            services.take_token(client).map_err(Error::Limited)?;
            let link = Link {
                code: services.new_code(),
                url: url.to_string(),
            };
            // Another server may have won the race. If so, use its record.
            services.insert_record(shard, client, key, link)?
        }
    };
    if link.url != url {
        return Err(Error::KeyReused);
    }

    // Retries do this too, because the first attempt may not have gotten this far.
    services.insert_link(shard_of(&link.code), &link)?;

    // A lookup from before the link existed may have cached "no such link".
    if let Some(node) = cache_node(services, &link.code) {
        let _ = services.cache_delete(node, &link.code);
    }
    Ok(link.code)
}

fn cache_node(services: &impl Services, code: &str) -> Option<u32> {
    owner(&services.cache_nodes(), code)
}

/// Given: serves your shortener so you can try it with `curl`, as described at the top of this
/// file.
#[test]
#[ignore = "serves until Ctrl-C"]
fn serve_until_stopped() {
    tests::serve();
}

#[cfg(test)]
mod tests;
