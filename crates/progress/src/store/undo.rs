//! Records operations, finds the last one, and reverses its changes to the progress.

use std::collections::{BTreeMap, HashSet};

use jiff::Timestamp;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::Store;
use super::transaction::Transaction;
use crate::change::{Change, Key, diff, json};
use crate::error::StateError;
use crate::history::record::{Details, Record};
use crate::history::{Entry, Event};
use crate::merge::Side;
use crate::operation::Operation;
use crate::state::{Names, Progress};

/// An operation that hasn't been undone.
#[derive(Clone, Debug)]
pub struct Undoable {
    pub operation: Operation,
    /// What it changed in the progress, from the first old value to the last new one.
    changes: Vec<Change>,
    replaced: Vec<Value>,
}

impl Undoable {
    /// Returns what was passed to [`Store::log_replaced`], in that order.
    ///
    /// # Errors
    /// Fails if the history describes the code in a way that this release can't read.
    pub fn replaced<T: DeserializeOwned>(&self) -> serde_json::Result<Vec<T>> {
        self.replaced.iter().map(T::deserialize).collect()
    }

    /// Returns whether the interview plan has changed since the operation changed it. It then can't be
    /// put back, and has to be planned again.
    pub fn has_outdated_plan(&self, progress: &Progress) -> bool {
        self.changes.iter().any(|change| {
            change.key == Key::InterviewPlan && progress.get(change.key, &change.name) != change.to
        })
    }
}

impl Store {
    /// Makes every change that `work` writes a step of `operation`. Inside another operation, the steps
    /// belong to that one.
    pub fn in_operation<T>(
        &mut self,
        operation: Operation,
        work: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let outer = self.operation.clone();
        self.operation.get_or_insert(operation);
        let value = work(self);
        self.operation = outer;
        value
    }

    /// Logs the code that the current operation is about to replace, if there is an operation. Call
    /// this first, so that an interrupted replacement can be undone too.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn log_replaced(&mut self, code: &impl Serialize) -> Result<(), StateError> {
        if self.operation.is_none() {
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
        let graph = self.graph()?;
        let undone_ids: HashSet<&str> = graph.records().map(|it| &*it.details.undoes).collect();
        let can_be_undone = |record: &Record| {
            let operation = record.details.operation.as_ref();
            operation.is_some_and(|operation| !undone_ids.contains(&*operation.id))
        };

        // Only the clocks can order the operations of two computers.
        let candidates = graph.latest(can_be_undone).into_iter();
        let Some(last_record) = candidates.max_by_key(|record| record.entry.time()) else {
            return Ok(None);
        };
        let Some(operation) = &last_record.details.operation else {
            return Ok(None);
        };

        let steps: Vec<&Record> = graph
            .records()
            .filter(|record| record.details.operation.as_ref() == Some(operation))
            .collect();
        let replaced = steps
            .iter()
            .map(|step| step.details.replaces.clone())
            .filter(|code| !code.is_null())
            .collect();
        Ok(Some(Undoable {
            operation: operation.clone(),
            changes: net_changes(&steps, names),
            replaced,
        }))
    }

    /// Reverses an operation's changes to the progress, and marks it as undone. `restored` names the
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
        self.transact(|transaction, _| {
            let mut target = reverted(transaction.progress(), &undoable.changes);
            adjust(&mut target);

            log_results(transaction, &target, restored);
            transaction.log(Record::change(Details {
                changes: diff(transaction.progress(), &target),
                undoes: undoable.operation.id.clone(),
                ..Details::default()
            }));
            Ok(())
        })
    }
}

fn net_changes(steps: &[&Record], names: &Names) -> Vec<Change> {
    let mut net: BTreeMap<(Key, String), Change> = BTreeMap::new();
    for step in steps {
        for change in &step.details.changes {
            let change = with_current_names(change.clone(), names);
            let to = change.to.clone();
            net.entry((change.key, change.name.clone()))
                .or_insert(change)
                .to = to;
        }
    }
    net.into_values().filter(|it| it.from != it.to).collect()
}

fn with_current_names(mut change: Change, names: &Names) -> Change {
    if change.key.is_per_exercise()
        && let Some(name) = names.get(&change.name)
    {
        change.name.clone_from(name);
    }
    if change.key == Key::Current {
        for place in [&mut change.from, &mut change.to] {
            if let Some(name) = place.as_str().and_then(|former| names.get(former)) {
                *place = json(name);
            }
        }
    }
    change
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

/// Logs the events that lead to the results in `target`. The statistics and earlier releases only
/// understand those.
fn log_results(transaction: &mut Transaction, target: &Progress, restored: &[String]) {
    let now = Timestamp::now();
    let before = transaction.progress().clone();

    let mut names: Vec<String> = diff(&before, target)
        .into_iter()
        .filter(|change| matches!(change.key, Key::Done | Key::Review | Key::Parts))
        .map(|change| change.name)
        .collect();
    names.extend_from_slice(restored);
    names.sort();
    names.dedup();

    for name in &names {
        let mut entry = if before.is_done(name) && !target.is_done(name) {
            Entry::event(now, name, Event::Reopen)
        } else if target.in_review(name) && !before.in_review(name) {
            Entry::event(now, name, Event::Review)
        } else if before.awaits_pass(name) && !target.awaits_pass(name) {
            Entry::restored(now, name, target.done.get(name))
        } else {
            Entry::restored(now, name, None)
        };
        entry.parts = target.parts.get(name).copied();
        transaction.log(&entry);
    }
}
