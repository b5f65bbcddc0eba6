//! Ends a stage's wait for its check, because the check has failed or the stage's code is gone.

use backlings_course::Course;
use backlings_judge::Sources;
use backlings_progress::{StateError, Store};
use backlings_study::return_to_needed_stage;

use super::ProjectCode;

/// Makes a waiting stage an ordinary pending one. A learner whose stage needs it goes back to it.
pub(crate) fn end_wait(course: &Course, stage: &str, store: &mut Store) -> Result<(), StateError> {
    store.update(|progress| {
        progress.stop_waiting(stage);
        return_to_needed_stage(course, progress, &[stage]);
    })
}

impl ProjectCode<'_> {
    /// Ends the waits of this stage and the later ones after the project was replaced, unless it now has
    /// the code that began them.
    pub(super) fn end_replaced_waits(&self, store: &mut Store) -> Result<(), StateError> {
        let mut stages = vec![self.stage];
        stages.extend(self.course.later_stages(self.stage));

        for stage in stages {
            let Some(hash) = store.progress().waiting_hash(&stage.name) else {
                continue;
            };

            let on_disk = Sources::read(self.workspace.root(), stage);
            if !on_disk.is_ok_and(|sources| sources.hash.to_string() == hash) {
                end_wait(self.course, &stage.name, store)?;
            }
        }
        Ok(())
    }
}
