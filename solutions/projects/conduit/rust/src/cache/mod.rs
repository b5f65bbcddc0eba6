//! Cache-aside in Redis, for articles as an anonymous reader sees them.
//!
//! A writer deletes the entry after its commit and before it responds. That alone leaves a race: a
//! slow reader could store what it read before the commit. So a miss puts a lease, a random token,
//! under the key, and the reader only stores its result if that lease is still there. The writer's
//! delete revokes the lease.

mod connection;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use serde_json::Value;
use uuid::Uuid;

use crate::config::CacheConfig;
use connection::Connection;

const LEASE_PREFIX: &str = "lease:";

/// Redis runs a script atomically. Readers that miss at the same time share one lease, so a reader
/// that never comes back doesn't keep the others from filling the cache.
const GET_OR_LEASE: &str = "
    local value = redis.call('GET', KEYS[1])
    if value then return value end
    redis.call('SET', KEYS[1], ARGV[1], 'EX', ARGV[2])
    return ARGV[1]";

/// The entry keeps the lease's expiry, so its lifetime counts from before the database was read.
const FILL_IF_LEASED: &str = "
    if redis.call('GET', KEYS[1]) == ARGV[1] then
        redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL')
    end";

#[derive(Clone)]
pub struct ArticleCache {
    /// Without Redis, every lookup is a miss.
    redis: Option<Arc<Connection>>,
    ttl: Duration,
}

pub enum Lookup {
    Hit(Value),
    /// There is no lease if Redis is unavailable.
    Miss(Option<Lease>),
}

pub struct Lease(String);

impl ArticleCache {
    pub fn new(config: &CacheConfig) -> anyhow::Result<Self> {
        let redis = config
            .url
            .as_ref()
            .map(|url| Connection::new(url, config.timeout));
        let redis = redis.transpose().context("REDIS_URL must be a Redis URL")?;
        Ok(Self {
            redis: redis.map(Arc::new),
            ttl: config.ttl,
        })
    }

    /// Call this before you query the database, because the lease must be older than the result.
    pub async fn lookup(&self, slug: &str) -> Lookup {
        let lease = format!("{LEASE_PREFIX}{}", Uuid::new_v4());
        let mut command = script(GET_OR_LEASE, slug);
        command.arg(lease).arg(self.ttl.as_secs());
        match self.run::<String>(&command).await {
            Some(value) if value.starts_with(LEASE_PREFIX) => Lookup::Miss(Some(Lease(value))),
            Some(value) => serde_json::from_str(&value).map_or(Lookup::Miss(None), Lookup::Hit),
            None => Lookup::Miss(None),
        }
    }

    pub async fn fill(&self, slug: &str, lease: Lease, article: &Value) {
        let mut command = script(FILL_IF_LEASED, slug);
        command.arg(lease.0).arg(article.to_string());
        self.run::<()>(&command).await;
    }

    /// Call this after the commit. If Redis is unavailable, the entries stay until they expire.
    pub async fn invalidate(&self, slugs: &[impl AsRef<str>]) {
        let keys: Vec<String> = slugs.iter().map(|slug| key(slug.as_ref())).collect();
        if !keys.is_empty() {
            self.run::<()>(redis::cmd("DEL").arg(keys)).await;
        }
    }

    async fn run<T: redis::FromRedisValue>(&self, command: &redis::Cmd) -> Option<T> {
        self.redis.as_ref()?.run(command).await
    }
}

fn key(slug: &str) -> String {
    format!("article:{slug}")
}

/// Starts a command that runs a Lua script on the article's key.
fn script(source: &str, slug: &str) -> redis::Cmd {
    let mut command = redis::cmd("EVAL");
    command.arg(source).arg(1).arg(key(slug));
    command
}
