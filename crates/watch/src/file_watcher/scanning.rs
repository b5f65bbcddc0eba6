//! Scans for the saves that no event has announced, and switches to polling if there are any.

use std::time::{Duration, Instant};

use backlings_course::{Exercise, Language};

use super::stamps::{self, Stamps, identity};
use super::{Change, FileWatcher, POLL_INTERVAL, WatchMethod};

/// The interval between scans while file system events are working.
const SCAN_INTERVAL: Duration = Duration::from_secs(1);

/// After a scan finds a change, how long to wait for the corresponding event before switching to
/// polling.
pub(super) const EVENT_TIMEOUT: Duration = Duration::from_secs(1);

impl FileWatcher {
    /// Returns when [`Self::scan`] should be called next.
    pub(crate) fn next_scan(&self) -> Instant {
        self.check_at
            .map_or(self.next_scan, |due| due.min(self.next_scan))
    }

    /// Runs any checks and scans that are due.
    pub(crate) fn scan(&mut self, now: Instant) -> Vec<Change> {
        let mut changes = Vec::new();
        let is_event_overdue = self
            .awaiting_event_since
            .is_some_and(|since| now >= since + EVENT_TIMEOUT);
        if is_event_overdue {
            let why = "This directory doesn't report file changes (is it a network drive or a \
                container mount?)";
            changes.extend(self.poll(why.into()));
        }

        if self.check_at.is_some_and(|due| now >= due) {
            changes.extend(self.check(now));
        }
        if now < self.next_scan {
            return changes;
        }

        changes.extend(self.check_other_versions());
        self.next_scan = now + self.interval();
        changes.extend(self.check_stamps(now));
        self.follow_dir();
        changes
    }

    /// Looks for a save that no event has announced.
    fn check_stamps(&mut self, now: Instant) -> Option<Change> {
        // The workspace's `.gitignore` isn't watched, so it can change a project without an event.
        let has_new_rules = self.follow_projects();
        if self.check_at.is_some() || self.stamps_now() == self.stamps {
            return None;
        }

        let change = self.check(now);
        let expects_events = matches!(
            self.method,
            WatchMethod::Events { since, .. } if now >= since + EVENT_TIMEOUT
        );
        if change == Some(Change::Saved) && expects_events && !has_new_rules {
            log::debug!("a scan found the save, so its event is late or missing");
            self.awaiting_event_since = Some(now);
            self.next_scan = now + EVENT_TIMEOUT;
        }
        change
    }

    /// Switches to polling.
    pub(crate) fn poll(&mut self, why: String) -> Vec<Change> {
        log::info!("switching to polling: {why}");
        self.method = WatchMethod::Polling;
        self.awaiting_event_since = None;
        self.next_scan = Instant::now();
        vec![Change::Polling(format!(
            "{why}. Polling every {} ms.",
            POLL_INTERVAL.as_millis()
        ))]
    }

    /// Restarts the watcher if the `exercises` directory was replaced.
    fn follow_dir(&mut self) {
        if matches!(self.method, WatchMethod::Polling) {
            return;
        }
        let dir = identity(&self.exercises());
        if dir == self.dir {
            return;
        }

        log::info!("the exercises directory was replaced or removed");
        if dir.is_some() {
            self.listen();
        }
        self.dir = dir;
    }

    pub(super) fn interval(&self) -> Duration {
        if matches!(self.method, WatchMethod::Polling) {
            POLL_INTERVAL
        } else {
            SCAN_INTERVAL
        }
    }

    fn check_other_versions(&mut self) -> Option<Change> {
        let now = self.other_versions_now();
        let before = std::mem::replace(&mut self.other_versions, now);
        let (language, _) = self
            .other_versions
            .iter()
            .find(|version| !before.contains(version))?;
        log::debug!(
            "the {language:?} version of {} has changed",
            self.exercise().name
        );
        Some(Change::OtherVersion(self.target, *language))
    }

    pub(super) fn other_versions_now(&self) -> Vec<(Language, Stamps)> {
        let stamps = |version: &Exercise| {
            let dir = self.root.join(version.dir());
            let paths = version.files.iter().map(|name| dir.join(name));
            (version.language(), stamps::of_files(paths))
        };
        self.exercise()
            .separate_versions()
            .skip(1)
            .map(stamps)
            .collect()
    }

    pub(super) fn stamps_now(&self) -> Stamps {
        let dir = self.root.join(self.exercise().code_dir());
        if !self.exercise().edits_project() {
            return stamps::of(&dir);
        }

        let mut stamps = stamps::of_project(&dir);
        if let Some(companion) = &self.companion {
            stamps.extend(companion.stamps(&self.root));
        }
        stamps
    }
}
