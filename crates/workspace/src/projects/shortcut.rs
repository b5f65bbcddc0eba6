//! Offers and applies a stage's optional patch.

use backlings_course::project::patch;
use backlings_judge::ProjectTree;
use backlings_progress::{Operation, OperationKind, Progress, Store};
use backlings_study::note::PatchOffer;

use super::changes::Current;
use super::error::ResetError;
use super::replace::Replacement;
use super::{ProjectCode, project_language};
use crate::files::Saved;

impl ProjectCode<'_> {
    /// Returns the offer of the stage's patch, until the learner has passed a part.
    pub fn patch_offer(&self, progress: &Progress) -> Option<PatchOffer> {
        let stage = self.stage;
        stage.stage()?.shortcut.as_ref()?;
        let is_under_way =
            progress.has_passed_own_tests(&stage.name) || progress.has_passed_parts(&stage.name);
        if is_under_way || self.starting_code(progress).is_some() {
            return None;
        }

        let language = project_language(self.workspace, stage)?;
        let (shortcut, file) = stage.shortcut(language)?;
        Some(PatchOffer {
            stage: stage.name.clone(),
            language,
            does: shortcut.does.clone(),
            path: format!("{}/{file}", stage.dir()),
            applies: self.patched_code().is_ok_and(|code| code.is_some()),
        })
    }

    /// Applies the stage's patch, after saving a snapshot. If it doesn't apply, this changes nothing
    /// and returns `None`.
    ///
    /// # Errors
    /// Fails if a file can't be read or written.
    pub fn apply_patch(&self, store: &mut Store) -> Result<Option<Saved>, ResetError> {
        let Some(code) = self.patched_code()? else {
            return Ok(None);
        };

        let operation = Operation::new(OperationKind::Patch, &[&self.stage.name]);
        let new = Replacement::new(code, Vec::new(), "patch");
        store.in_operation(operation, |store| self.replace(new, store).map(Some))
    }

    fn patched_code(&self) -> Result<Option<ProjectTree>, ResetError> {
        let language = project_language(self.workspace, self.stage);
        let Some((_, file)) = language.and_then(|it| self.stage.shortcut(it)) else {
            return Ok(None);
        };
        let diff = self.course.given(self.stage, &file)?;

        let mut code = Current::read(&self.workspace.project_dir(self.stage))?.tree;
        let applies = patch::apply(&diff.text(), &mut code.files).is_ok();
        Ok(applies.then_some(code))
    }
}
