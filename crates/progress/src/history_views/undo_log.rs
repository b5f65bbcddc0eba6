//! Reads from the history which operations can be undone and redone, and what work has followed them.
//!
//! An undo logs what it replaces, just as an operation does. A redo reverses those steps, and is an
//! operation of its own.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::history::operation::{Operation, OperationKind};
use crate::history::record::{Details, Record};
use crate::history::{Entry, Event};
use crate::model::change::{Change, Key, json};
use crate::model::passed_parts::with_current_name;
use crate::model::{Names, Progress};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Undo,
    Redo,
}

/// The steps of an operation, which `undo` reverses, or the steps of its undoing, which `redo` reverses.
#[derive(Clone, Debug)]
pub struct Undoable {
    pub operation: Operation,
    pub direction: Direction,
    /// The time of the last step.
    pub at: Timestamp,
    /// The number of the only part whose reference the operation took.
    pub taken_part: Option<usize>,
    /// The position of the last step in the history.
    position: usize,
    /// What the steps changed in the progress, from the first old value to the last new one.
    pub(crate) changes: Vec<Change>,
    /// The exercises that the operation has reset.
    pub(crate) reset_exercises: BTreeSet<String>,
    replaced: Vec<Value>,
    /// If `redo` has repeated the operation, what it replaced the first time.
    first_replaced: Option<Vec<Value>>,
}

impl Undoable {
    /// Returns what was passed to [`crate::Store::log_replaced`], in that order.
    ///
    /// # Errors
    /// Fails if the history describes the code in a way that this release can't read.
    pub fn replaced<T: DeserializeOwned>(&self) -> serde_json::Result<Vec<T>> {
        self.replaced.iter().map(T::deserialize).collect()
    }

    /// Like [`Self::replaced`], for the operation's first run. A redo also brings back later edits.
    ///
    /// # Errors
    /// See [`Self::replaced`].
    pub fn first_replaced<T: DeserializeOwned>(&self) -> serde_json::Result<Vec<T>> {
        self.first_steps().iter().map(T::deserialize).collect()
    }

    fn first_steps(&self) -> &[Value] {
        self.first_replaced.as_ref().unwrap_or(&self.replaced)
    }

    /// Makes `undo` also reverse these later changes.
    pub(crate) fn add_changes(&mut self, later: Vec<Change>) {
        self.changes.extend(later);
        self.changes = net_changes(&self.changes);
    }

    /// Returns whether the interview plan has changed since the operation changed it. It then can't be
    /// put back, and has to be planned again.
    pub fn has_outdated_plan(&self, progress: &Progress) -> bool {
        self.changes.iter().any(|change| {
            change.key == Key::InterviewPlan && progress.get(change.key, &change.name) != change.to
        })
    }

    pub fn changes_progress(&self) -> bool {
        // Starting over also forgets the solutions that were seen.
        !self.changes.is_empty() || self.operation.kind == OperationKind::StartOver
    }
}

/// What the learner has done since an operation, apart from other operations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LaterWork {
    /// The exercises that they have tested or asked for help with.
    pub exercises: Vec<String>,
    /// Those of them that have passed.
    pub passes: Vec<String>,
    /// Whether they have chosen another roadmap, schedule or language, which can't be undone.
    pub has_choices: bool,
}

#[derive(Default)]
pub struct UndoLog {
    /// What `undo` reverses, in that order.
    pub to_undo: Vec<Undoable>,
    /// What `redo` reverses, in that order. A new operation empties the list.
    pub to_redo: Vec<Undoable>,
    last_work: LastWork,
}

/// The positions in the history of the learner's latest work, apart from operations.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct LastWork {
    exercises: BTreeMap<String, usize>,
    passes: BTreeMap<String, usize>,
    choice: usize,
}

impl LastWork {
    pub(crate) fn add_entry(&mut self, entry: &Entry<'_>, position: usize, names: &Names) {
        let name = names
            .get(&*entry.exercise)
            .map_or(&*entry.exercise, String::as_str);

        if !entry.verdict.is_empty() || entry.is(Event::Hint) || entry.is(Event::Solution) {
            self.exercises.insert(name.into(), position);
        }
        if entry.passed() {
            self.passes.insert(name.into(), position);
        }
    }

    pub(crate) fn add_choices(&mut self, details: &Details, position: usize) {
        // A merge only repeats the choices of the other branch.
        if details.merges.is_empty() && details.changes.iter().any(is_choice) {
            self.choice = position;
        }
    }
}

impl UndoLog {
    /// Returns whether the latest operation, undo or redo has made `place` the current exercise, and
    /// nothing has passed since.
    pub fn has_just_moved_to(&self, place: &str) -> bool {
        let candidates = self.to_undo.iter().chain(&self.to_redo);
        let Some(latest) = candidates.max_by_key(|undoable| undoable.position) else {
            return false;
        };

        let is_move = |change: &Change| change.key == Key::Current && change.to == place;
        latest.changes.iter().any(is_move) && self.work_after(latest).passes.is_empty()
    }

    pub fn work_after(&self, undoable: &Undoable) -> LaterWork {
        let later = |positions: &BTreeMap<String, usize>| {
            positions
                .iter()
                .filter(|(_, position)| **position > undoable.position)
                .map(|(name, _)| name.clone())
                .collect()
        };

        LaterWork {
            exercises: later(&self.last_work.exercises),
            passes: later(&self.last_work.passes),
            has_choices: self.last_work.choice > undoable.position,
        }
    }
}

/// Returns whether a record is a step of an operation, or of undoing one.
pub(crate) fn is_step(details: &Details) -> bool {
    details.operation.is_some() || details.undoing.is_some() || !details.undoes.is_empty()
}

/// Builds an [`UndoLog`] from the history's [steps](is_step), in replay order.
#[derive(Default)]
pub(crate) struct Reader {
    position: usize,
    /// The steps of each operation, keyed by its ID.
    operations: HashMap<String, Undoable>,
    /// The steps of undoing each operation that can still be redone.
    undos: HashMap<String, Undoable>,
    undone_ids: HashSet<String>,
}

impl Reader {
    pub(crate) fn add(&mut self, step: Record, position: usize, names: &Names) {
        self.position = position;
        let entry = step.entry.with_current_name(names);
        let details = step.details;

        if !details.undoes.is_empty() {
            self.undone_ids.insert(details.undoes.clone());
        }
        self.undos.remove(&details.redoes);

        if let Some(operation) = details.operation.clone() {
            let has_effect = !details.changes.is_empty() || !details.replaces.is_null();
            if has_effect && !operation.is_redo {
                self.undos.clear();
            }
            self.add_step(operation, Direction::Undo, &entry, details, names);
        } else if let Some(operation) = details.undoing.clone() {
            self.add_step(operation, Direction::Redo, &entry, details, names);
        } else {
            // Release 0.15 didn't log what its undo replaced, so `redo` can't get past it.
            self.undos.clear();
        }
    }

    fn add_step(
        &mut self,
        operation: Operation,
        direction: Direction,
        entry: &Entry<'_>,
        details: Details,
        names: &Names,
    ) {
        // Only the original operation records its part, so each undo and redo inherits it.
        let origin = match direction {
            Direction::Undo => &details.redoes,
            Direction::Redo => &operation.id,
        };
        let inherited_part = self.operations.get(origin).and_then(|it| it.taken_part);
        let taken_part = details.shown_part.map(|it| it.number).or(inherited_part);

        let repeated = self.operations.get(&details.redoes);
        let first_replaced = repeated.map(|it| it.first_steps().to_vec());

        let known = match direction {
            Direction::Undo => &mut self.operations,
            Direction::Redo => &mut self.undos,
        };
        let steps = known.entry(operation.id.clone()).or_insert(Undoable {
            operation,
            direction,
            at: Timestamp::UNIX_EPOCH,
            taken_part: None,
            position: 0,
            changes: Vec::new(),
            reset_exercises: BTreeSet::new(),
            replaced: Vec::new(),
            first_replaced: None,
        });

        steps.at = entry.time().unwrap_or(steps.at);
        steps.position = self.position;
        steps.taken_part = steps.taken_part.or(taken_part);
        if first_replaced.is_some() {
            steps.first_replaced = first_replaced;
        }
        for change in details.changes {
            steps.changes.push(with_current_names(change, names));
        }
        if !details.replaces.is_null() {
            steps.replaced.push(details.replaces);
        }
        if entry.is(Event::Reset) {
            steps.reset_exercises.insert(entry.exercise.to_string());
        }
    }

    pub(crate) fn finish(mut self, last_work: LastWork) -> UndoLog {
        for (id, undo) in &mut self.undos {
            if let Some(operation) = self.operations.get(id) {
                undo.reset_exercises.clone_from(&operation.reset_exercises);
            }
        }
        // An interrupted undo has to be finished before it can be redone.
        self.undos.retain(|id, _| self.undone_ids.contains(id));
        self.operations
            .retain(|id, _| !self.undone_ids.contains(id));

        let mut to_undo = latest_first(self.operations);
        to_undo.retain(|it| it.changes_progress() || !it.replaced.is_empty());
        UndoLog {
            to_undo,
            to_redo: latest_first(self.undos),
            last_work,
        }
    }
}

fn is_choice(change: &Change) -> bool {
    matches!(
        change.key,
        Key::Roadmap | Key::Languages | Key::Schedule | Key::WarmUp | Key::FirstProject
    )
}

fn latest_first(undoables: HashMap<String, Undoable>) -> Vec<Undoable> {
    let mut undoables: Vec<Undoable> = undoables.into_values().collect();
    undoables.sort_by_key(|it| Reverse(it.position));
    for undoable in &mut undoables {
        undoable.changes = net_changes(&undoable.changes);
    }
    undoables
}

fn net_changes(changes: &[Change]) -> Vec<Change> {
    let mut net: BTreeMap<(Key, &str), Change> = BTreeMap::new();
    for change in changes {
        net.entry((change.key, &change.name))
            .and_modify(|first| first.to = change.to.clone())
            .or_insert_with(|| change.clone());
    }
    net.into_values().filter(|it| it.from != it.to).collect()
}

fn with_current_names(mut change: Change, names: &Names) -> Change {
    if change.key.is_per_exercise() {
        change.name = with_current_name(&change.name, names);
    }
    if matches!(change.key, Key::Current | Key::ReturnTo) {
        for place in [&mut change.from, &mut change.to] {
            if let Some(name) = place.as_str().and_then(|former| names.get(former)) {
                *place = json(name);
            }
        }
    }
    change
}
