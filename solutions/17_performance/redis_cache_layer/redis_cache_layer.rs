use redis::{ConnectionLike, RedisResult};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashMap};

pub mod fake_redis;

const TTL_SECONDS: u64 = 300;
const MAX_JITTER_SECONDS: u64 = 60;
const NEGATIVE_TTL_SECONDS: u64 = 30;

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Product {
    pub id: u64,
    pub cents: u64,
}

#[derive(Debug, PartialEq)]
pub struct DbError;

/// Provided.
pub fn key(id: u64) -> String {
    format!("product:{id}")
}

/// Provided. `None` means "no such product".
pub fn encode(product: Option<&Product>) -> String {
    format!("v2:{}", serde_json::json!(product))
}

/// Provided. The outer `None` means that the entry is corrupt or uses an older format.
pub fn decode(entry: &[u8]) -> Option<Option<Product>> {
    serde_json::from_slice(entry.strip_prefix(b"v2:")?).ok()
}

fn ttl_seconds(product: Option<&Product>) -> u64 {
    match product {
        // Jitter keeps products that were cached together from all expiring at the same time.
        Some(product) => TTL_SECONDS + product.id % (MAX_JITTER_SECONDS + 1),
        None => NEGATIVE_TTL_SECONDS,
    }
}

pub struct ProductCache<C> {
    redis: C,
}

impl<C: ConnectionLike> ProductCache<C> {
    pub fn new(redis: C) -> Self {
        Self { redis }
    }

    /// `load` queries the database and returns the products that exist, in any order.
    pub fn get_many(
        &mut self,
        ids: &[u64],
        load: impl FnOnce(&[u64]) -> Result<Vec<Product>, DbError>,
    ) -> Result<Vec<Option<Product>>, DbError> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }

        // MGET reads all of the keys in one round trip.
        let wanted: BTreeSet<u64> = ids.iter().copied().collect();
        let keys: Vec<_> = wanted.iter().map(|&id| key(id)).collect();
        let entries: RedisResult<Vec<Option<Vec<u8>>>> =
            redis::cmd("MGET").arg(&keys).query(&mut self.redis);

        // If Redis is down, there are no entries, and every ID becomes a miss.
        let mut known: HashMap<u64, Option<Product>> = HashMap::new();
        for (&id, entry) in wanted.iter().zip(entries.unwrap_or_default()) {
            if let Some(cached) = entry.as_deref().and_then(decode) {
                known.insert(id, cached);
            }
        }

        let misses: Vec<_> = wanted
            .into_iter()
            .filter(|id| !known.contains_key(id))
            .collect();
        if !misses.is_empty() {
            for product in load(&misses)? {
                known.insert(product.id, Some(product));
            }

            let mut pipe = redis::pipe();
            for &id in &misses {
                // An ID that `load` didn't return is cached as "no such product".
                let product = known.entry(id).or_insert(None).as_ref();
                // With a separate EXPIRE, a broken connection could leave a key without a TTL.
                pipe.cmd("SET")
                    .arg(key(id))
                    .arg(encode(product))
                    .arg("EX")
                    .arg(ttl_seconds(product));
            }
            // The result is correct whether or not it was cached.
            _ = pipe.exec(&mut self.redis);
        }

        Ok(ids.iter().map(|id| known[id].clone()).collect())
    }

    /// `write` updates the product in the database.
    pub fn update(
        &mut self,
        id: u64,
        write: impl FnOnce() -> Result<(), DbError>,
    ) -> Result<(), DbError> {
        // Write first, or a reader could cache the old row again between the DEL and the write.
        // If the DEL fails, the TTL limits how long the entry stays stale.
        write()?;
        _ = redis::cmd("DEL").arg(key(id)).exec(&mut self.redis);
        Ok(())
    }
}

#[cfg(test)]
mod tests;
