use std::collections::BTreeMap;

/// An instance counts as dead once its last heartbeat is this many seconds old.
const TTL_SECS: u64 = 10;

/// The tests create this with `Instances::default()`.
#[derive(Default)]
pub struct Instances {
    last_report: BTreeMap<String, u64>,
}

impl Instances {
    /// Records a heartbeat.
    pub fn report(&mut self, name: &str, now: u64) {
        self.last_report.insert(name.into(), now);
    }

    /// Returns the live instances.
    pub fn present(&self, now: u64) -> Vec<String> {
        // Check the age on every read, because a dead instance sends nothing that could trigger its
        // removal. A `BTreeMap` yields the names in sorted order.
        let reports = self.last_report.iter();
        let live = reports.filter(|&(_, reported_at)| now - reported_at < TTL_SECS);
        live.map(|(name, _)| name.clone()).collect()
    }
}

#[cfg(test)]
mod tests;
