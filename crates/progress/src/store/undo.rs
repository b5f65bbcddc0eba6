//! Records operations, and reverses their changes to the progress.

use jiff::Timestamp;
use serde::Serialize;

use super::Store;
use super::transaction::Transaction;
use crate::error::StateError;
use crate::history::operation::{Operation, Scope};
use crate::history::record::{Details, Record};
use crate::history::{Entry, Event};
use crate::history_views::undo_log::{self, Direction, UndoLog, Undoable};
use crate::model::change::{Change, Key, diff, json};
use crate::model::merge::Side;
use crate::model::passed_parts::exercise_of;
use crate::model::{Names, Progress};

impl Store {
    /// Makes every change that `work` writes a step of `operation`. Inside another operation, the steps
    /// belong to that one.
    pub fn in_operation<T>(
        &mut self,
        operation: Operation,
        work: impl FnOnce(&mut Self) -> T,
    ) -> T {
        self.in_scope(Scope::Performing(operation), work)
    }

    /// Makes every change that `work` writes a step of reversing `undoable`, so that it can be reversed
    /// in turn. `work` has to end with [`Self::undo`].
    pub fn in_reversal<T>(&mut self, undoable: &Undoable, work: impl FnOnce(&mut Self) -> T) -> T {
        let scope = match undoable.direction {
            Direction::Undo => Scope::Undoing(undoable.operation.clone()),
            Direction::Redo => Scope::Performing(undoable.operation.redone()),
        };
        self.in_scope(scope, work)
    }

    fn in_scope<T>(&mut self, scope: Scope, work: impl FnOnce(&mut Self) -> T) -> T {
        if self.scope.is_some() {
            return work(self);
        }

        self.scope = Some(scope);
        self.operation_has_steps = false;
        let value = work(self);
        self.scope = None;
        value
    }

    /// Returns whether the operation that is under way, or else the last one of this store, has recorded
    /// anything.
    pub fn operation_has_steps(&self) -> bool {
        self.operation_has_steps
    }

    /// Logs the code that the current operation is about to replace, if there is an operation. Call
    /// this first, so that an interrupted replacement can be undone too.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn log_replaced(&mut self, code: &impl Serialize) -> Result<(), StateError> {
        if self.scope.is_none() {
            return Ok(());
        }

        self.transact(|transaction, _| {
            transaction.log(Record::change(Details {
                replaces: json(code),
                ..Details::default()
            }));
            Ok(())
        })
    }

    /// Returns the last operation that hasn't been undone. `names` updates its exercises' names.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn last_operation(&self, names: &Names) -> Result<Option<Undoable>, StateError> {
        Ok(self.undo_log(names)?.to_undo.into_iter().next())
    }

    /// Returns what can be undone and redone. `names` updates the exercises' names.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn undo_log(&self, names: &Names) -> Result<UndoLog, StateError> {
        let (index, steps) = self.look_up(names, &|index| index.steps.iter().collect())?;

        let mut reader = undo_log::Reader::default();
        for (place, step) in index.steps.iter().zip(steps) {
            reader.add(step, place.position, names);
        }
        Ok(reader.finish(index.last_work))
    }

    /// Reverses the changes to the progress, and marks the operation as undone or redone. `restored` names the
    /// exercises whose code has been put back, and `adjust` makes the progress fit that code.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn undo(
        &mut self,
        undoable: &Undoable,
        restored: &[String],
        adjust: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        let mut details = Details::default();
        let id = undoable.operation.id.clone();
        match undoable.direction {
            Direction::Undo => details.undoes = id,
            Direction::Redo => details.redoes = id,
        }

        self.in_reversal(undoable, |store| {
            store.transact(|transaction, _| {
                let mut target = reverted(transaction.progress(), &undoable.changes);
                adjust(&mut target);

                log_results(transaction, &target, restored);
                if undoable.direction == Direction::Redo {
                    // The statistics need to know that the learner's code is gone again.
                    for name in &undoable.reset_exercises {
                        transaction.log(&Entry::event(Timestamp::now(), name, Event::Reset));
                    }
                }

                details.changes = diff(transaction.progress(), &target);
                transaction.log(Record::change(details));
                Ok(())
            })
        })
    }
}

/// Returns the progress without `changes`. What the learner has achieved or chosen since then stays.
fn reverted(progress: &Progress, changes: &[Change]) -> Progress {
    let mut reverted = progress.clone();
    let mut former_exercise = None;

    for change in changes {
        let inverse = change.clone().reversed();
        if progress.get(inverse.key, &inverse.name) == inverse.from {
            reverted.set(inverse.key, &inverse.name, &inverse.to);
        } else if inverse.key.is_result() {
            reverted.resolve(&inverse, Side::Ours);
        } else if inverse.key == Key::Current {
            former_exercise = inverse.to.as_str().map(String::from);
        }
    }

    reverted.drop_reviews_without_a_pass();
    if reverted.has_work_at(former_exercise.as_deref()) {
        reverted.current = former_exercise;
    }
    reverted
}

/// Logs the events that lead to the results in `target`. The statistics only understand those.
fn log_results(transaction: &mut Transaction, target: &Progress, restored: &[String]) {
    let now = Timestamp::now();
    let before = transaction.progress().clone();

    let mut names: Vec<String> = diff(&before, target)
        .into_iter()
        .filter(|change| matches!(change.key, Key::Done | Key::Review | Key::Parts))
        .map(|change| exercise_of(&change.name).to_string())
        .collect();
    names.extend_from_slice(restored);
    names.sort();
    names.dedup();

    for name in &names {
        let entry = if before.is_done(name) && !target.is_done(name) {
            Entry::event(now, name, Event::Reopen)
        } else if target.in_review(name) && !before.in_review(name) {
            Entry::event(now, name, Event::Review)
        } else if before.awaits_pass(name) && !target.awaits_pass(name) {
            Entry::restored(now, name, target.done.get(name))
        } else {
            Entry::restored(now, name, None)
        };
        transaction.log(&entry);
    }
}
