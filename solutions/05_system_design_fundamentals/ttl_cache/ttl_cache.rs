use std::collections::HashMap;

struct Entry {
    value: String,
    /// The expiration time: the first second at which the value is no longer returned.
    expires: u64,
}

pub struct TtlCache {
    ttl: u64,
    entries: HashMap<String, Entry>,
}

impl TtlCache {
    /// Given: creates an empty cache whose entries live for `ttl` seconds.
    pub fn new(ttl: u64) -> Self {
        Self {
            ttl,
            entries: HashMap::new(),
        }
    }

    pub fn put(&mut self, key: &str, value: &str, now: u64) {
        let expires = now + self.ttl;
        let value = value.to_string();
        self.entries
            .insert(key.to_string(), Entry { value, expires });
    }

    pub fn get(&self, key: &str, now: u64) -> Option<&str> {
        // An expired entry stays in the map. It is enough never to return it.
        match self.entries.get(key) {
            Some(entry) if now < entry.expires => Some(entry.value.as_str()),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests;
