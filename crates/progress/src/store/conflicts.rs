//! Merges a sync program's conflict copies of the progress file and the history, and removes Git's
//! conflict markers from them.

use std::path::Path;

use super::Store;
use crate::error::{Notice, StateError};
use crate::file_io::{atomic_write, conflict_copies, merge_logs};
use crate::model::Progress;
use crate::model::change::diff;
use crate::model::merge::Side;
use crate::progress_file::{ProgressFile, legacy};

impl Store {
    /// Rewrites the files without Git's conflict markers, and adds a notice.
    pub(super) fn resolve_git_conflict(&mut self) {
        let dir = self.paths.dir.display().to_string();
        let mut dirs = self.paths.dir.ancestors();
        let uses_jujutsu = dirs.any(|dir| atomic_write::is_dir(&*self.disk, &dir.join(".jj")));

        let text = match self.remove_markers() {
            Ok(()) if uses_jujutsu => "merged the progress from both sides of a conflict".into(),
            Ok(()) => format!(
                "merged the progress from both sides of a Git conflict; run `git add {dir}` to mark \
                 it as resolved"
            ),
            Err(error) => format!("your progress has a conflict, and may be incomplete: {error}"),
        };
        self.notices.push(Notice(text));
    }

    fn remove_markers(&mut self) -> Result<(), StateError> {
        log::info!("resolving a Git conflict in {}", self.paths.dir.display());
        let _lock = self.lock()?;
        if self
            .loaded
            .replay
            .is_some_and(|replay| replay.history_has_markers)
        {
            merge_logs::remove_markers(&*self.disk, &self.paths.history)?;
        }

        let loaded = self.load_to_write()?;
        self.catch_up(loaded)
    }

    /// Merges the conflict copies, and adds a notice for each one.
    pub(super) fn merge_conflict_copies(&mut self) {
        let disk = &*self.disk;
        let history = self.paths.history.clone();
        let progress = self.paths.progress.clone();
        let history_copies = conflict_copies::of_file(disk, &history);
        let mut progress_copies = conflict_copies::of_file(disk, &progress);
        progress_copies.extend(legacy::rejected_merges(disk, &progress));

        // The history goes first, because it shows what is news in a copy of the progress.
        for (original, copies) in [(history, history_copies), (progress, progress_copies)] {
            for copy in copies {
                if let Err(error) = self.merge_copy(&original, &copy) {
                    let notice = conflict_copies::not_merged(&copy, &error);
                    self.notices.push(notice);
                }
            }
        }
    }

    /// Merges a conflict copy into `original`, and adds a notice. The copy is renamed last, so the next
    /// start repeats a merge that was interrupted.
    fn merge_copy(&mut self, original: &Path, copy: &Path) -> Result<(), StateError> {
        let _lock = self.lock()?;
        let stat = atomic_write::find(&*self.disk, copy).map_err(StateError::io("read", copy))?;
        if stat.is_none() {
            // Another process has merged it.
            return Ok(());
        }

        let mut plans_differ = false;
        if original == self.paths.history {
            self.merge_history(copy)?;
        } else {
            plans_differ = self.merge_progress(copy)?;
        }

        let Notice(mut text) = conflict_copies::retire(&*self.disk, copy, original)?;
        if plans_differ {
            text += "; it has a different plan, which was not used, so check `backlings plan` and \
                     `backlings roadmap`";
        }
        self.notices.push(Notice(text));
        Ok(())
    }

    fn merge_history(&mut self, copy: &Path) -> Result<(), StateError> {
        // An earlier release's progress file couldn't tell that lines have been inserted.
        let loaded = self.load_to_write()?;
        if loaded.needs_upgrade() {
            self.catch_up(loaded)?;
        }

        merge_logs::merge(&*self.disk, &self.paths.history, copy)?;
        let loaded = self.load_to_write()?;
        self.catch_up(loaded)
    }

    /// Returns whether the copy has a different plan, which was not used.
    fn merge_progress(&mut self, copy: &Path) -> Result<bool, StateError> {
        let file = ProgressFile::read(&*self.disk, copy)?;
        if let ProgressFile::Newer { version, .. } = file {
            let path = copy.to_path_buf();
            return Err(StateError::Newer { path, version });
        }

        let mut loaded = self.load_to_write()?;
        let graph = self.graph()?;
        let import = file.import(&graph);

        let mut merged = loaded.browsing.revert(&loaded.progress);
        import.apply(&mut merged, &graph, Side::Ours);
        loaded.unrecorded = diff(&loaded.recorded, &merged);
        self.catch_up(loaded)?;

        let theirs = file.progress();
        Ok(theirs.is_some_and(|theirs| have_different_plans(self.progress(), theirs)))
    }
}

/// Compares the settings that the learner chose. The tasks follow from those.
fn have_different_plans(ours: &Progress, theirs: &Progress) -> bool {
    if let (Some(one), Some(other)) = (&ours.plan, &theirs.plan)
        && one != other
    {
        return true;
    }

    let (Some(one), Some(other)) = (&ours.interview_plan, &theirs.interview_plan) else {
        return false;
    };
    one.until != other.until
        || one.weekly() != other.weekly()
        || one.level != other.level
        || one.company != other.company
        || one.days_off != other.days_off
}
