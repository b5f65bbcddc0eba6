//! The setup that the benchmarks of a project's stages share.

use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::Store;
use backlings_workspace::Workspace;
use tempfile::TempDir;

use super::fixture;

/// A workspace in a temporary directory, which is deleted when this is dropped.
pub(super) struct StageWorkspace {
    pub(super) workspace: Workspace,
    pub(super) temp_dir: TempDir,
}

impl StageWorkspace {
    /// Creates a workspace in which everything but the stages is skipped. Otherwise, watch mode would
    /// build the next exercises' dependencies during a measurement.
    pub(super) fn new(course: &Course) -> anyhow::Result<Self> {
        let temp_dir = TempDir::with_prefix("backlings-bench-")?;
        let workspace = fixture::workspace(&temp_dir.path().join("workspace"), course)?;

        let (mut store, _) = Store::open(&workspace.state())?;
        store.update(|progress| {
            for exercise in course.exercises() {
                if !exercise.is_stage() {
                    progress.set_skipped(&exercise.name, true);
                }
            }
        })?;

        Ok(Self {
            workspace,
            temp_dir,
        })
    }
}

/// Tells `on` that a stage is next, or why it is skipped. Returns whether it can run on this machine.
pub(super) fn announce_stage(stage: &Exercise, on: &mut dyn FnMut(&str)) -> bool {
    if let Some(error) = unavailable(stage) {
        on(&format!("skipping {}: {}", stage.name, error.what));
        return false;
    }

    on(&stage.name);
    true
}
