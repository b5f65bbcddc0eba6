//! Lets a learner who is stuck in one part of a stage continue from the reference's commit for it.

use backlings_course::Language;
use backlings_judge::ProjectTree;
use backlings_progress::{Operation, OperationKind, PartNumber, Progress, Store};

use super::error::ResetError;
use super::joining::{add_map, reference_start};
use super::provenance::code_hash;
use super::replace::Replacement;
use super::starts::StartsDir;
use super::{ProjectCode, project_language};
use crate::files::Saved;

impl ProjectCode<'_> {
    /// Returns the command that continues from the reference's commit for the current part, if it has one
    /// in the project's language.
    pub fn take_part_command(&self, progress: &Progress) -> Option<String> {
        let stage = self.stage;
        let language = project_language(self.workspace, stage)?;
        let would_undo_stages = stage.is_side_stage() && self.is_past(progress);
        if would_undo_stages || !self.course.has_part_commits(stage, language) {
            return None;
        }

        let name = &stage.name;
        Some(format!("backlings solution {name} --spoil --take --part"))
    }

    /// Replaces the project with the reference as it is when a part is done, after saving a snapshot.
    ///
    /// # Errors
    /// See [`Self::take_reference`].
    ///
    /// # Panics
    /// Panics if the reference has no commit for the part.
    pub fn take_part(
        &self,
        language: Language,
        part: PartNumber,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let course = self.course;
        let stage = self.stage;

        let mut files = course
            .reference_after_parts(stage, language)?
            .swap_remove(part.number - 1);
        add_map(course, stage, language, &mut files)?;
        let hash = code_hash(&files);

        // Someone who hasn't reached the stage joins the project here.
        let has_begun = StartsDir::of(self.workspace).has_begun(stage);
        let joins = !has_begun && course.previous_stage(stage).is_some();
        let mut starts = self.abandoned_starts(store.progress());
        if joins {
            starts.push((stage, reference_start(course, stage, language)?));
        }

        let mut replacement = Replacement::new(ProjectTree::from(files), starts, "reference");
        if joins || self.undoes_bypass(store.progress()) {
            replacement.joins_at = Some(stage);
        }

        let operation = Operation::new(OperationKind::Take, &[&stage.name]);
        store.in_operation(operation, |store| {
            let saved = self.replace(replacement, store)?;
            store.record_part_take(&stage.name, part, &hash)?;
            Ok(saved)
        })
    }
}
