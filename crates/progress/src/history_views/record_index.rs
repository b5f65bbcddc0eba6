//! Says where the history has the few records that `undo` and `restore` need.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::clock::ClockPeriods;
use super::undo_log::{self, LastWork};
use crate::file_io::disk::Disk;
use crate::history::record::{Details, Record};
use crate::history::{self, Line};
use crate::model::Names;

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct RecordIndex {
    line_count: usize,
    /// The steps of operations and of undoing them, in replay order.
    pub(crate) steps: Vec<Place>,
    /// The records of snapshots, by the directory that the snapshot is in.
    snapshots: BTreeMap<String, Vec<Place>>,
    pub(crate) last_work: LastWork,
    pub(crate) periods: ClockPeriods,
}

/// Where a record is.
#[derive(Serialize, Deserialize)]
pub(crate) struct Place {
    /// Its number in replay order.
    pub(crate) position: usize,
    /// Where its line starts in the file.
    offset: u64,
    id: String,
}

impl RecordIndex {
    /// Adds the next line in replay order.
    pub(crate) fn add(&mut self, line: &Line<'_>, names: &Names) {
        self.line_count += 1;
        let position = self.line_count;
        self.periods.add(&line.entry);

        let details = match line.sole_link() {
            Some(_) => None,
            None => line.details().filter(|details| !details.id.is_empty()),
        };
        if let Some(details) = details {
            self.add_snapshot(line, &details);
            if undo_log::is_step(&details) {
                self.steps.push(self.place_of(line, &details));
                return;
            }
            self.last_work.add_choices(&details, position);
        }
        self.last_work.add_entry(&line.entry, position, names);
    }

    /// Returns the places of the snapshots in the wanted folders, in replay order.
    pub(crate) fn snapshots_in(&self, is_wanted: &dyn Fn(&Path) -> bool) -> Vec<&Place> {
        let mut wanted: Vec<&Place> = Vec::new();
        for (folder, places) in &self.snapshots {
            if is_wanted(Path::new(folder)) {
                wanted.extend(places);
            }
        }

        wanted.sort_by_key(|place| place.position);
        wanted
    }

    fn add_snapshot(&mut self, line: &Line<'_>, details: &Details) {
        let Some(snapshot) = &details.snapshot else {
            return;
        };

        self.periods.add_snapshot(&snapshot.path);

        let (folder, _) = snapshot.path.rsplit_once('/').unwrap_or_default();
        let place = self.place_of(line, details);
        self.snapshots.entry(folder.into()).or_default().push(place);
    }

    fn place_of(&self, line: &Line<'_>, details: &Details) -> Place {
        Place {
            position: self.line_count,
            offset: line.offset,
            id: details.id.clone(),
        }
    }
}

impl Place {
    /// Returns the record, unless the history at `path` now has something else here.
    pub(crate) fn read(&self, disk: &dyn Disk, path: &Path) -> io::Result<Option<Record>> {
        let record = history::record_at(disk, path, self.offset)?;
        Ok(record.filter(|record| record.details.id == self.id))
    }
}
