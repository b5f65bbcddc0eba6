use std::collections::BTreeMap;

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
        self.last_report
            .iter()
            .filter(|&(_, at)| now - at < 10)
            .map(|(name, _)| name.clone())
            .collect()
    }
}

#[cfg(test)]
mod tests;
