use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use shuttle::sync::{Condvar, Mutex};

mod http;
use http::{Down, Origin, Part, Request, Response, bad_gateway, requested};

/// The path, the ETag and the chunk index. The ETag keeps two versions of a file apart.
type ChunkKey = (String, String, usize);

enum Failure {
    Down,
    /// The file changed at the origin in the middle of the request.
    Replaced,
}

#[derive(Default)]
struct Cache {
    /// Each chunk, with the logical time of its last access.
    chunks: HashMap<ChunkKey, (Arc<[u8]>, u64)>,
    /// The keys by time of last access, so the first one is the least recently used.
    lru_order: BTreeMap<u64, ChunkKey>,
    clock: u64,
    bytes: usize,
    /// The chunks that some request is fetching right now.
    in_flight: HashSet<ChunkKey>,
}

impl Cache {
    fn get(&mut self, key: &ChunkKey) -> Option<Arc<[u8]>> {
        let (chunk, last_access) = self.chunks.get_mut(key)?;

        self.lru_order.remove(last_access);
        self.clock += 1;
        *last_access = self.clock;
        self.lru_order.insert(*last_access, key.clone());
        Some(chunk.clone())
    }

    fn insert(&mut self, key: ChunkKey, chunk: Arc<[u8]>, capacity: usize) {
        self.clock += 1;
        self.bytes += chunk.len();
        self.lru_order.insert(self.clock, key.clone());
        self.chunks.insert(key, (chunk, self.clock));

        while self.bytes > capacity
            && let Some((_, oldest)) = self.lru_order.pop_first()
            && let Some((evicted, _)) = self.chunks.remove(&oldest)
        {
            self.bytes -= evicted.len();
        }
    }
}

pub struct Edge {
    origin: Arc<dyn Origin>,
    chunk_len: usize,
    capacity: usize,
    cache: Mutex<Cache>,
    fetched: Condvar,
}

impl Edge {
    /// `capacity` is at least `chunk_len`, which is at least 1.
    pub fn new(origin: Arc<dyn Origin>, chunk_len: usize, capacity: usize) -> Self {
        Self {
            origin,
            chunk_len,
            capacity,
            cache: Mutex::new(Cache::default()),
            fetched: Condvar::new(),
        }
    }

    pub fn handle(&self, request: &Request) -> Response {
        loop {
            match self.try_handle(request) {
                Ok(response) => return response,
                Err(Failure::Down) => return bad_gateway(),
                // Start over, so that the response doesn't mix two versions.
                Err(Failure::Replaced) => continue,
            }
        }
    }

    fn try_handle(&self, request: &Request) -> Result<Response, Failure> {
        let (etag, len) = self.origin.head(request.path);

        // If the client has part of another version, it needs the whole file.
        let is_same_version = request.if_range.is_none_or(|known| known == etag);
        let part = match request.range {
            Some(range) if is_same_version => requested(range, len),
            _ => Part::Whole,
        };
        let (status, content_range, wanted) = match part {
            Part::Whole => (200, None, 0..len),
            Part::Bytes(first, last) => {
                let content_range = format!("bytes {first}-{last}/{len}");
                (206, Some(content_range), first..last + 1)
            }
            Part::Unsatisfiable => (416, Some(format!("bytes */{len}")), 0..0),
        };

        let mut body = Vec::with_capacity(wanted.len());
        let chunk_indexes = wanted.start / self.chunk_len..wanted.end.div_ceil(self.chunk_len);
        for index in chunk_indexes {
            let chunk = self.get_or_fetch(request.path, &etag, index)?;

            // The first and last chunks may extend beyond the range.
            let chunk_start = index * self.chunk_len;
            let from = wanted.start.saturating_sub(chunk_start);
            let to = chunk.len().min(wanted.end - chunk_start);
            body.extend(&chunk[from..to]);
        }

        Ok(Response {
            status,
            etag: Some(etag),
            content_range,
            body,
        })
    }

    fn get_or_fetch(&self, path: &str, etag: &str, index: usize) -> Result<Arc<[u8]>, Failure> {
        let key = (path.to_string(), etag.to_string(), index);

        // Request coalescing: wait for a fetch in flight instead of asking the origin again.
        let mut cache = self.cache.lock().unwrap();
        while cache.in_flight.contains(&key) {
            cache = self.fetched.wait(cache).unwrap();
        }
        if let Some(chunk) = cache.get(&key) {
            return Ok(chunk);
        }

        // Claim the fetch while still holding the lock. Then release the lock, so that a slow
        // origin doesn't block requests for other chunks.
        cache.in_flight.insert(key.clone());
        drop(cache);

        let offset = index * self.chunk_len;
        let result = self.origin.fetch(path, offset, self.chunk_len);

        // Waiters are woken whether or not the fetch succeeded, and they continue once the lock is
        // released.
        let mut cache = self.cache.lock().unwrap();
        cache.in_flight.remove(&key);
        self.fetched.notify_all();

        let (fetched_etag, bytes) = result.map_err(|Down| Failure::Down)?;
        if fetched_etag != etag {
            return Err(Failure::Replaced);
        }

        let chunk: Arc<[u8]> = bytes.into();
        cache.insert(key, chunk.clone(), self.capacity);
        Ok(chunk)
    }
}

#[cfg(test)]
mod tests;
