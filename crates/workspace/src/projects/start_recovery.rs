//! Finds the code that a stage began from when a commit has left out its start, or when Git has merged
//! the starts of two computers.

use backlings_base::fs_util::entries;
use backlings_base::logging::LogError;
use backlings_course::{Exercise, VerdictName};
use backlings_judge::{ProjectTree, list_project};
use backlings_progress::{Damage, StateError, Store};

use super::error::{ResetError, StartDamage};
use super::joining::reference_start;
use super::side_stage::numbered_stages_after;
use super::snapshot::{keep_current, left_behind_remark, load_tree};
use super::starts::StartsDir;
use super::{ProjectCode, project_language, starter_language};
use crate::{Context, git};

/// Replaces each start that Git has mixed with that of one computer, and returns notes about that.
pub fn repair_mixed_starts(context: &Context) -> Vec<String> {
    let workspace = &context.workspace;
    let starts = StartsDir::of(workspace);
    let dirs = entries(&starts.path);
    let stages = dirs
        .iter()
        .filter_map(|dir| context.course.exercise(dir.file_name()?.to_str()?));

    let mut notes = Vec::new();
    for stage in stages.filter(|stage| starts.is_mixed(stage)) {
        if git::is_work_set_aside(workspace) {
            break;
        }

        // After a failure, the command that needs this start explains the problem.
        let repaired =
            ProjectCode::new(workspace, &context.course, stage).repair_start(&context.store);
        if repaired.log_error("repairing a mixed start").is_some() {
            notes.push(format!(
                "two computers began {} from different code; `backlings reset` now returns to the \
                 code of one of them",
                stage.name
            ));
        }
    }
    notes
}

impl ProjectCode<'_> {
    /// Like [`Self::start`], but another copy of the same code stands in for a damaged start.
    ///
    /// # Errors
    /// Fails if there is no such copy.
    pub(crate) fn start_to_restore(&self, store: &Store) -> Result<ProjectTree, ResetError> {
        if self.stage.is_stage() {
            let earlier = self.course.earlier_stages(self.stage).into_iter().rev();
            for stage in [self.stage].into_iter().chain(earlier) {
                let project = ProjectCode { stage, ..*self };
                if let Some(start) = project.own_start(store)? {
                    return Ok(start);
                }
            }
        }
        self.start()
    }

    /// Names the learner's files that [`Self::start_to_restore`] has no copy of.
    pub(crate) fn incomplete_start_remark(&self, store: &Store) -> Option<String> {
        let starts = StartsDir::of(self.workspace);
        let earlier = self.course.earlier_stages(self.stage).into_iter().rev();
        let mut stages = [self.stage].into_iter().chain(earlier);
        let stage = stages.find(|stage| starts.has_begun(stage))?;

        let missing = self.without_ignored(starts.missing_files(stage));
        let project = ProjectCode { stage, ..*self };
        let is_incomplete = !missing.is_empty() && project.identical_copy(store).is_none();
        is_incomplete.then(|| left_behind_remark(&missing))
    }

    fn repair_start(&self, store: &Store) -> Result<(), ResetError> {
        let code = self.start_to_restore(store)?;
        let _lock = self.workspace.state_dir().lock()?;
        Ok(StartsDir::of(self.workspace).begin(self.stage, &code)?)
    }

    /// Returns the code that this stage began from, or `None` if it hasn't begun.
    fn own_start(&self, store: &Store) -> Result<Option<ProjectTree>, ResetError> {
        let starts = StartsDir::of(self.workspace);
        let start = starts.read(self.stage)?;
        let missing_files = self.without_ignored(starts.missing_files(self.stage));

        let damage = if starts.is_mixed(self.stage) {
            StartDamage::Mixed
        } else if !missing_files.is_empty() {
            let required = self.working_copy().starting_names();
            if !missing_files.iter().any(|name| required.contains(name)) {
                let dir = self.workspace.project_dir(self.stage);
                let copy = self.identical_copy(store);
                return Ok(copy.or_else(|| Some(keep_current(start, &missing_files, &dir))));
            }
            StartDamage::Incomplete(missing_files)
        } else if start.files.is_empty() {
            if !self.should_have_begun(store)? {
                return Ok(None);
            }
            StartDamage::Missing
        } else if starts.identifies(self.stage, &start.files) {
            return Ok(Some(start));
        } else {
            // A formatter or other line endings change the ID too, so the start may well be usable.
            return Ok(Some(self.identical_copy(store).unwrap_or(start)));
        };

        match self
            .identical_copy(store)
            .or_else(|| self.previous_pass(store))
        {
            Some(copy) => Ok(Some(copy)),
            None => {
                let own_language = project_language(self.workspace, self.stage);
                Err(ResetError::Start {
                    stage: self.stage.name.clone(),
                    damage,
                    language: starter_language(self.course, self.stage, own_language),
                })
            }
        }
    }

    /// Returns whether the history shows that the stage got a start, which no command has removed since.
    fn should_have_begun(&self, store: &Store) -> Result<bool, StateError> {
        let progress = store.progress();
        let Some(previous) = self.course.previous_stage(self.stage) else {
            return Ok(false);
        };
        if progress.is_bypassed(&previous.name) {
            // The learner may have joined at a later stage, and then unskipped this one.
            let starts = StartsDir::of(self.workspace);
            let later = numbered_stages_after(self.course, self.stage);
            let may_have_joined_later = progress.is_bypassed(&self.stage.name)
                || self.stage.is_side_stage()
                || later.iter().any(|stage| starts.has_begun(stage));
            return Ok(!may_have_joined_later);
        }
        let Some(done) = progress.done.get(&previous.name) else {
            return Ok(false);
        };
        if StartsDir::of(self.workspace)
            .displaced_since(self.stage, done.at)
            .is_some()
        {
            return Ok(false);
        }

        // A stage that was only credited for a later pass has no code of its own.
        let mut has_passed = false;
        store.history(|entry| {
            has_passed |= entry.exercise == previous.name
                && entry.verdict == VerdictName::Passed.as_str()
                && entry.hash == done.hash;
        })?;
        Ok(has_passed)
    }

    /// Looks for the code that the start's ID names, in the snapshots and then in the references.
    fn identical_copy(&self, store: &Store) -> Option<ProjectTree> {
        let course = self.course;
        let stage = self.stage;

        // The pass of a side stage can begin this one too.
        let mut sources = Vec::new();
        if let Some(previous) = course.previous_stage(stage) {
            sources.push(previous);
            sources.extend(course.following_stages(previous));
        }
        let passes = sources.into_iter().flat_map(|it| self.passes(it, store));
        let references = course
            .project_languages(stage)
            .iter()
            .filter_map(|&language| reference_start(course, stage, language).ok());

        let starts = StartsDir::of(self.workspace);
        passes
            .chain(references)
            .find(|code| starts.identifies(stage, &code.files))
    }

    fn previous_pass(&self, store: &Store) -> Option<ProjectTree> {
        let previous = self.course.previous_stage(self.stage)?;
        if !store.progress().is_done(&previous.name) {
            return None;
        }
        self.passes(previous, store).next()
    }

    /// Returns the code of a stage's intact snapshots, newest first.
    fn passes(&self, stage: &Exercise, store: &Store) -> impl Iterator<Item = ProjectTree> {
        let snapshots = store.snapshots(&stage.snapshot_dir());
        let mut snapshots = snapshots
            .log_error("listing the snapshots")
            .unwrap_or_default();
        snapshots.retain(|snapshot| snapshot.why == VerdictName::Passed.as_str());
        snapshots.retain(|snapshot| match store.damage(snapshot) {
            None => true,
            Some(Damage::Incomplete(names)) => self.without_ignored(names).is_empty(),
            Some(Damage::Missing | Damage::Mixed) => false,
        });

        let newest_first = snapshots.into_iter().rev();
        newest_first.filter_map(|it| load_tree(&it, store).log_error("reading a snapshot"))
    }

    /// Removes the names that the project ignores, whose copies Git doesn't carry.
    fn without_ignored(&self, mut names: Vec<String>) -> Vec<String> {
        if !names.is_empty()
            && let Ok(project) = list_project(&self.workspace.project_dir(self.stage))
        {
            names.retain(|name| !project.leaves_out(name));
        }
        names
    }
}
