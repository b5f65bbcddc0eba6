//! Merges conflict copies of the progress file and the history.

use std::path::Path;

use super::Store;
use crate::activity;
use crate::error::{Notice, StateError};
use crate::state::{Progress, Replay};
use crate::storage::{atomic_write, conflict_copies, merge_logs, recover};

impl Store {
    /// Merges the conflict copies, and adds a notice for each one.
    pub(super) fn merge_conflict_copies(&mut self) {
        // The history goes first, because it decides between two copies of the progress.
        for original in [self.paths.history.clone(), self.paths.progress.clone()] {
            for copy in conflict_copies::of_file(&*self.disk, &original) {
                if let Err(error) = self.merge_copy(&original, &copy) {
                    let notice = conflict_copies::not_merged(&copy, &error);
                    self.notices.push(notice);
                }
            }
        }
    }

    /// The copy is renamed last, so the next start repeats a merge that was interrupted.
    fn merge_copy(&mut self, original: &Path, copy: &Path) -> Result<(), StateError> {
        let _lock = self.lock()?;
        let found = atomic_write::find(&*self.disk, copy).map_err(StateError::io("read", copy))?;
        if found.is_none() {
            // Another process has merged it.
            return Ok(());
        }
        let mut loaded = self.load_to_write()?;
        let mut plans_differ = false;
        if original == self.paths.history {
            merge_logs::merge(&*self.disk, original, copy)?;
            activity::discard_cache(&*self.disk, &self.cache_dir());
            loaded.seen = recover::stamp(&*self.disk, &self.paths)?;
        } else {
            let theirs = recover::read_copy(&*self.disk, copy)?;
            plans_differ = have_different_plans(&loaded.progress, &theirs);
            loaded.progress.merge_copy(theirs);
        }
        let mut replay = Replay::default();
        self.history(|entry| replay.apply(&mut loaded.progress, entry))?;
        loaded.progress.history_bytes = loaded.seen.history;
        self.write(loaded)?;
        let Notice(mut text) = conflict_copies::retire(&*self.disk, copy, original)?;
        if plans_differ {
            text += "; it has a different plan, which was not used, so check `backlings plan` and \
                     `backlings roadmap`";
        }
        self.notices.push(Notice(text));
        Ok(())
    }
}

/// Compares the settings that the learner chose. The tasks follow from those.
fn have_different_plans(ours: &Progress, theirs: &Progress) -> bool {
    let schedules = ours.plan.as_ref().zip(theirs.plan.as_ref());
    let plan = ours.interview_plan.as_ref();
    let plans = plan.zip(theirs.interview_plan.as_ref());
    schedules.is_some_and(|(one, other)| one != other)
        || plans.is_some_and(|(one, other)| {
            (one.until, one.weekly(), one.level) != (other.until, other.weekly(), other.level)
                || (&one.company, &one.days_off) != (&other.company, &other.days_off)
        })
}
