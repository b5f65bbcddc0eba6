//! Undoing a take also takes back what the unedited reference has passed.

use backlings_course::{Course, Exercise};
use backlings_progress::{Direction, OperationKind, Progress, Snapshot, Store, Undoable};
use backlings_study::Sequence;

use crate::files::Replaced;
use crate::{WorkingCopy, Workspace, projects};

/// Returns the stage whose reference was taken, if that is what is being undone.
fn taken_stage<'c>(course: &'c Course, undoable: &Undoable) -> Option<&'c Exercise> {
    let operation = &undoable.operation;
    if undoable.direction != Direction::Undo || operation.kind != OperationKind::Take {
        return None;
    }
    course.exercise(&operation.exercise)
}

/// Adds the reference's passes to what `undoable` reverses, and returns whether there are any.
pub(super) fn include_its_passes(
    workspace: &Workspace,
    course: &Course,
    undoable: &mut Undoable,
    store: &Store,
) -> anyhow::Result<bool> {
    let Some(stage) = taken_stage(course, undoable) else {
        return Ok(false);
    };
    let steps: Vec<Replaced> = undoable.first_replaced()?;
    let Some(Replaced::Project(taken)) = steps.first() else {
        return Ok(false);
    };

    let is_taken_code = |snapshot: &Snapshot| {
        let tree = projects::load_tree(snapshot, store);
        tree.is_ok_and(|tree| projects::code_hash(&tree.files) == taken.result)
    };
    let stages = WorkingCopy::new(workspace, course, stage).answered();
    Ok(store.take_back_passes(undoable, &stages, is_taken_code)?)
}

/// Brings the learner back if the reference's pass has led them on, and no longer counts.
pub(super) fn return_to_its_stage(
    course: &Course,
    undoable: &Undoable,
    before: &Progress,
    progress: &mut Progress,
) {
    let Some(stage) = taken_stage(course, undoable) else {
        return;
    };

    let mut stages = course.earlier_stages(stage);
    stages.push(stage);
    let reopened = stages.iter().find(|it| {
        before.has_passed_own_tests(&it.name) && !progress.has_passed_own_tests(&it.name)
    });
    if let Some(reopened) = reopened {
        let sequence = Sequence::of(course, progress);
        progress.set_current(sequence.resume_at(&reopened.name));
    }
}
