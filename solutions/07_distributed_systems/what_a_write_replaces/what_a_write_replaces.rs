/// A single key that keeps concurrent writes side by side, as siblings.
#[derive(Default)]
pub struct Cart {
    /// Each value with its version, oldest first.
    values: Vec<(u64, String)>,
    /// This never resets, or a client with an old version could delete values it hasn't seen.
    last_version: u64,
}

impl Cart {
    pub fn get(&self) -> (Vec<String>, u64) {
        let values = self.values.iter().map(|(_, value)| value.clone());
        (values.collect(), self.last_version)
    }

    pub fn delete(&mut self, seen: u64) {
        // A higher version was written after the client's read, so it is concurrent and must stay.
        self.values.retain(|(version, _)| *version > seen);
    }

    pub fn put(&mut self, value: &str, seen: u64) -> u64 {
        self.delete(seen);

        self.last_version += 1;
        self.values.push((self.last_version, value.to_string()));
        self.last_version
    }
}

#[cfg(test)]
mod tests;
