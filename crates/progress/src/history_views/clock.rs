//! Orders saved code although the clock has been set back in between.

use std::collections::HashMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::history::Entry;

/// Divides the history into periods in which the clock only moves forward. Within one, times can be
/// compared.
#[derive(Default, Serialize, Deserialize)]
pub struct ClockPeriods {
    last_time: Option<Timestamp>,
    /// The first time after each occasion on which the clock was set back.
    setbacks: Vec<Timestamp>,
    /// The period in which each snapshot was first logged, by its name.
    snapshots: HashMap<String, usize>,
    /// The period in which code last passed, by its hash.
    passes: HashMap<String, usize>,
}

impl ClockPeriods {
    /// Takes the entries in the order in which they are replayed.
    pub(crate) fn add(&mut self, entry: &Entry<'_>) {
        if let Some(time) = entry.time() {
            if self.last_time.is_some_and(|last| time < last) {
                self.setbacks.push(time);
            }
            self.last_time = Some(time);
        }

        if entry.passed() {
            let period = self.setbacks.len();
            self.passes.insert(entry.hash.to_string(), period);
        }
    }

    /// Notes that the latest entry logged this snapshot.
    pub(crate) fn add_snapshot(&mut self, name: &str) {
        let period = self.setbacks.len();
        self.snapshots.entry(name.into()).or_insert(period);
    }

    /// Returns the period of a snapshot or a revision. If the history has neither its name nor its pass,
    /// that is the last period that had begun by its time.
    pub fn period_of(&self, name: &str, hash: &str, at: Timestamp) -> usize {
        let logged = self.snapshots.get(name).or_else(|| self.passes.get(hash));
        logged.copied().unwrap_or_else(|| {
            let last = self.setbacks.iter().rposition(|time| *time <= at);
            last.map_or(0, |index| index + 1)
        })
    }
}
