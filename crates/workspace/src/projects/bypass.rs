//! Keeps the bypassed stages in step with the project's code. A stage is *bypassed* while the
//! project has the course's code for it, because the learner took a later stage's starting code.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use backlings_base::logging::LogError;
use backlings_course::Exercise;
use backlings_judge::ProjectTree;
use backlings_progress::{Entry, Event, Progress, StateError, Store};
use backlings_study::catch_up::bypass_stages_before;
use jiff::Timestamp;

use super::starts::{Starts, StartsDir};
use super::{ProjectCode, first_stages};
use crate::Context;

/// Updates the bypassed stages if a command crashed after it had replaced a project's code.
pub fn recover_bypassed_stages(context: &mut Context) {
    for stage in first_stages(&context.course) {
        let project = ProjectCode::new(&context.workspace, &context.course, stage);
        // If this fails, the next command tries again.
        project
            .record_pending_join(&mut context.store)
            .log_error("recording the bypassed stages");
    }
}

impl<'a> ProjectCode<'a> {
    /// Returns the file in which a replacement leaves the stage that it joins the project at. It can't
    /// write the progress itself, because it is holding the store's lock.
    pub(super) fn pending_join_path(&self) -> PathBuf {
        let project = self.stage.project().unwrap_or_default();
        let name = format!(".join-{project}");
        StartsDir::of(self.workspace).path.join(name)
    }

    /// Records that the learner continues from the stage in that file, if there is one.
    pub(super) fn record_pending_join(&self, store: &mut Store) -> Result<(), StateError> {
        let path = self.pending_join_path();
        let name = fs::read_to_string(&path).ok();
        let Some(stage) = name.and_then(|it| self.course.exercise(&it)) else {
            return Ok(());
        };

        let join = |progress: &mut Progress| bypass_stages_before(self.course, progress, stage);
        let mut joined = store.progress().clone();
        join(&mut joined);
        if joined != *store.progress() {
            store.record(&Entry::event(Timestamp::now(), &stage.name, Event::Join))?;
            store.update(join)?;
        }

        // Another process may have recorded it too.
        let _ = fs::remove_file(path);
        Ok(())
    }

    /// Returns this stage and the numbered ones after it, from the first that is bypassed.
    fn since_first_bypassed(&self, progress: &Progress) -> Vec<&'a Exercise> {
        let stages = std::iter::successors(Some(self.stage), |it| self.course.next_stage(it));
        Vec::from_iter(stages.skip_while(|it| !progress.is_bypassed(&it.name)))
    }

    /// Returns whether going back to this stage gives up starting code that the learner took.
    pub(super) fn undoes_bypass(&self, progress: &Progress) -> bool {
        !self.since_first_bypassed(progress).is_empty()
    }

    /// Returns empty starts for the stages that build on that code, so that it is offered again.
    pub(crate) fn abandoned_starts(&self, progress: &Progress) -> Starts<'a> {
        let later = self.since_first_bypassed(progress).into_iter().skip(1);
        let begun = later.filter(|it| StartsDir::of(self.workspace).has_begun(it));
        begun.map(|it| (it, ProjectTree::default())).collect()
    }

    /// Returns the stage that [`Self::start`] belongs to, if going back makes bypassed stages pending.
    pub(crate) fn join_after_reset(&self, progress: &Progress) -> Option<&'a Exercise> {
        let stages = [self.course.earlier_stages(self.stage), vec![self.stage]].concat();
        let begun = stages
            .iter()
            .rposition(|it| StartsDir::of(self.workspace).has_begun(it));
        if !self.undoes_bypass(progress) {
            return None;
        }

        Some(stages[begun.unwrap_or(0)])
    }

    /// Returns the stage at which the learner's own work begins if these stages are bypassed. A ticket has
    /// none.
    pub(crate) fn join_with(&self, bypassed: &BTreeSet<String>) -> Option<&'a Exercise> {
        if !self.stage.is_stage() {
            return None;
        }

        let stages = self.course.stages(self.stage.project()?);
        let last = stages.iter().rposition(|it| bypassed.contains(&it.name));
        stages.get(last.map_or(0, |index| index + 1)).copied()
    }

    /// Like [`Self::join_with`], for code that a release up to 0.14 saved at `time`.
    pub(crate) fn join_as_of(
        &self,
        time: Timestamp,
        store: &Store,
    ) -> Result<Option<&'a Exercise>, StateError> {
        let Some(project) = self.stage.project() else {
            return Ok(None);
        };
        if !self.stage.is_stage() {
            return Ok(None);
        }

        let stages = self.course.all_stages(project);
        let mut last_join = stages[0];
        store.replay(|entry| {
            if entry.is(Event::Join)
                && entry.time() <= Some(time)
                && let Some(stage) = stages.iter().find(|it| it.name == entry.exercise)
            {
                last_join = stage;
            }
        })?;
        Ok(Some(last_join))
    }
}
