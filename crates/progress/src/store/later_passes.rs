//! Finds what an operation's code has passed since, so that undoing the operation takes that back too.

use super::Store;
use crate::error::StateError;
use crate::history::graph::Graph;
use crate::history::saved_code::Results;
use crate::history_views::undo_log::{Undoable, is_step};
use crate::model::Progress;
use crate::model::change::{Change, Key, diff};
use crate::model::passed_parts::exercise_of;
use crate::snapshots::Snapshot;

/// The pass of an exercise or a part.
struct LaterPass {
    /// The name of the snapshot of the code that passed.
    snapshot: String,
    before: Progress,
    after: Progress,
}

impl Store {
    /// Makes `undoable` also take back what some code has passed in `exercises` since the operation,
    /// unless other code has passed more after that. Returns whether there is anything to take back.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn take_back_passes(
        &self,
        undoable: &mut Undoable,
        exercises: &[String],
        is_that_code: impl Fn(&Snapshot) -> bool,
    ) -> Result<bool, StateError> {
        let mut remaining = self.progress().clone();

        for pass in passes_after(&self.graph()?, undoable).iter().rev() {
            let mut gains = diff(&pass.before, &pass.after);
            gains.retain(|change| is_gain_in(exercises, change));
            if gains.is_empty() {
                continue;
            }

            if !is_that_code(&self.snapshot(&pass.snapshot)?) {
                let was_taken_back = Results::of(&pass.after, exercises).go_beyond(&remaining);
                if was_taken_back {
                    continue;
                }
                break;
            }
            // A pass has no snapshot if the disk was full, or if it was restored.
            if Results::of(&remaining, exercises).go_beyond(&pass.after) {
                break;
            }

            for gain in gains {
                remaining.set(gain.key, &gain.name, &gain.from);
            }
        }

        let changes = diff(&remaining, self.progress());
        let has_changes = !changes.is_empty();
        undoable.add_changes(changes);
        Ok(has_changes)
    }
}

/// Returns the passes that have followed an operation, oldest first. Each one ends with a snapshot.
fn passes_after(graph: &Graph, undoable: &Undoable) -> Vec<LaterPass> {
    let mut passes = Vec::new();
    let mut progress = Progress::default();
    // This is `None` until the operation.
    let mut before_pass: Option<Progress> = None;

    for record in graph.records() {
        progress.apply(record);

        let details = &record.details;
        let operation_id = details.operation.as_ref().map(|operation| &operation.id);
        if operation_id == Some(&undoable.operation.id) {
            before_pass = Some(progress.clone());
        }
        let Some(before) = &mut before_pass else {
            continue;
        };

        if is_step(details) || record.is_catch_up() {
            before.clone_from(&progress);
        } else if let Some(snapshot) = &details.snapshot {
            passes.push(LaterPass {
                snapshot: snapshot.path.clone(),
                before: std::mem::replace(before, progress.clone()),
                after: progress.clone(),
            });
        }
    }
    passes
}

/// Passing an exercise again only updates its pass, so that isn't a gain.
fn is_gain_in(exercises: &[String], change: &Change) -> bool {
    let is_gain = match change.key {
        Key::Done => change.from.is_null(),
        Key::Parts | Key::Waiting => true,
        _ => false,
    };
    is_gain && exercises.iter().any(|it| it == exercise_of(&change.name))
}
