//! Orders saved code although the clock has been set back in between.

use std::collections::HashMap;

use jiff::Timestamp;

use crate::history::Line;

/// Divides the history into periods in which the clock only moves forward. Within one, times can be
/// compared.
#[derive(Default)]
pub struct ClockPeriods {
    /// When each period after the first began.
    beginnings: Vec<Timestamp>,
    last_time: Option<Timestamp>,
    /// The period in which each snapshot was first logged, by its name.
    snapshots: HashMap<String, usize>,
    /// The period in which code last passed, by its hash.
    passes: HashMap<String, usize>,
}

impl ClockPeriods {
    /// Takes the lines in the order in which they are replayed.
    pub(crate) fn add(&mut self, line: &Line<'_>) {
        if let Some(time) = line.entry.time() {
            if self.last_time.is_some_and(|last| time < last) {
                self.beginnings.push(time);
            }
            self.last_time = Some(time);
        }

        let period = self.beginnings.len();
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
            let last = self
                .beginnings
                .iter()
                .rposition(|beginning| *beginning <= at);
            last.map_or(0, |index| index + 1)
        })
    }
}
