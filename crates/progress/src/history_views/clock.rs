//! Orders saved code although the clock has been set back in between.

use std::collections::HashMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::history::Line;

/// Follows the times of the history's lines.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Clock {
    last_time: Option<Timestamp>,
    /// The first time after each occasion on which the clock was set back.
    pub(crate) setbacks: Vec<Timestamp>,
}

impl Clock {
    /// Takes the lines in the order in which they are replayed.
    pub(crate) fn add(&mut self, line: &Line<'_>) {
        let Some(time) = line.entry.time() else {
            return;
        };
        if self.last_time.is_some_and(|last| time < last) {
            self.setbacks.push(time);
        }
        self.last_time = Some(time);
    }
}

/// Divides the history into periods in which the clock only moves forward. Within one, times can be
/// compared.
#[derive(Default)]
pub struct ClockPeriods {
    clock: Clock,
    /// The period in which each snapshot was first logged, by its name.
    snapshots: HashMap<String, usize>,
    /// The period in which code last passed, by its hash.
    passes: HashMap<String, usize>,
}

impl ClockPeriods {
    /// Takes the lines in the order in which they are replayed.
    pub(crate) fn add(&mut self, line: &Line<'_>) {
        self.clock.add(line);

        let period = self.clock.setbacks.len();
        if line.entry.passed() {
            self.passes.insert(line.entry.hash.to_string(), period);
        }
        if let Some(snapshot) = line.record().and_then(|record| record.details.snapshot) {
            self.snapshots.entry(snapshot.path).or_insert(period);
        }
    }

    /// Returns the period of a snapshot or a revision. If the history has neither its name nor its pass,
    /// that is the last period that had begun by its time.
    pub fn period_of(&self, name: &str, hash: &str, at: Timestamp) -> usize {
        let logged = self.snapshots.get(name).or_else(|| self.passes.get(hash));
        logged.copied().unwrap_or_else(|| {
            let last = self.clock.setbacks.iter().rposition(|time| *time <= at);
            last.map_or(0, |index| index + 1)
        })
    }
}
