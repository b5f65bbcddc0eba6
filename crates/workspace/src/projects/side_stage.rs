//! Handles side stages. A learner may do one long after the stages that follow it in the course, so
//! nothing here takes the project back to an earlier state.

use backlings_course::{Course, Exercise, Language};
use backlings_judge::ProjectTree;
use backlings_progress::{Operation, OperationKind, Progress, StateError, Store};

use super::ProjectCode;
use super::error::ResetError;
use super::provenance::record_take;
use super::replace::{Replacement, has_work};
use super::starts::StartsDir;
use crate::files::Saved;

impl<'a> ProjectCode<'a> {
    /// Adds the reference's files for a side stage to the project, after saving a snapshot. Returns
    /// `None` if the project is still a starter, which needs the whole reference instead.
    ///
    /// # Errors
    /// See [`Self::take_reference`].
    pub fn add_reference_files(
        &self,
        language: Language,
        store: &mut Store,
    ) -> Result<Option<Saved>, ResetError> {
        let stage = self.stage;
        let mut project = ProjectTree::read(&self.workspace.project_dir(stage))?;
        if !has_work(self.course, stage, &project) {
            return Ok(None);
        }

        let reference_files = self.course.added_files(stage, language)?;
        project.retain(|name| reference_files.iter().all(|file| file.name != name));
        let code = ProjectTree::new(
            [project.files, reference_files].concat(),
            project.attributes,
        );
        let replacement = Replacement::new(code, Vec::new(), "reference");

        let operation = Operation::new(OperationKind::Take, &[&stage.name]);
        store.in_operation(operation, |store| {
            let saved = self.replace(replacement, store)?;
            record_take(stage, None, store)?;
            Ok(Some(saved))
        })
    }

    /// Returns whether the learner has passed or taken a numbered stage that follows a side stage.
    pub fn is_past(&self, progress: &Progress) -> bool {
        let later = numbered_stages_after(self.course, self.stage);
        let starts = StartsDir::of(self.workspace);

        later.iter().any(|stage| progress.is_done(&stage.name))
            || later.iter().skip(1).any(|stage| starts.has_begun(stage))
    }

    /// Returns the numbered stage after a side stage, unless the learner has already moved on to it.
    /// That stage can then begin from the side stage's code, so that resetting it keeps that work.
    pub(super) fn untried_stage_after(
        &self,
        store: &Store,
    ) -> Result<Option<&'a Exercise>, StateError> {
        let later = numbered_stages_after(self.course, self.stage);
        let mut has_moved_on = self.is_past(store.progress());
        store.history(|entry| {
            has_moved_on |=
                !entry.verdict.is_empty() && later.iter().any(|it| it.name == entry.exercise);
        })?;
        if has_moved_on {
            return Ok(None);
        }

        Ok(later.first().copied())
    }
}

pub(super) fn numbered_stages_after<'c>(course: &'c Course, side: &Exercise) -> Vec<&'c Exercise> {
    let stages = std::iter::successors(course.previous_stage(side), |it| course.next_stage(it));
    stages.skip(1).collect()
}
