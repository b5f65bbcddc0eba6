//! Works out from the history when each stage was finished, and whose code finished it. Stages are
//! identified by their index among all stages of the project.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::Exercise;
use backlings_progress::{Entry, Event};
use jiff::Timestamp;

/// An entry of the history that concerns the project.
pub(super) struct Change {
    pub(super) stage: usize,
    pub(super) at: Timestamp,
    pub(super) kind: Kind,
    pub(super) hash: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Passed,
    /// The stage passed its own tests, and the next one began from that code.
    BeganWaiting,
    /// The stage passed as a regression test of a later one, so it has no code of its own.
    Credited,
    /// The solution was shown. Earlier releases logged nothing else when it was taken.
    Shown,
    /// The reference replaced the project.
    Taken,
    /// The reference as of one of the stage's parts replaced the project.
    PartTaken,
    /// The reference's files for a side stage were added to the project.
    Added,
    Reset,
    /// The stage lost its pass, through a reset or because the reference that passed it was undone.
    Reopened,
    Restored,
}

impl Kind {
    pub(super) fn of(entry: &Entry<'_>) -> Option<Self> {
        if entry.passed() {
            Some(Self::Passed)
        } else if entry.is(Event::OwnTestsPassed) {
            Some(Self::BeganWaiting)
        } else if entry.is(Event::Reopen) {
            Some(Self::Reopened)
        } else if entry.is_part_solution() {
            entry.is(Event::Take).then_some(Self::PartTaken)
        } else if entry.is(Event::Solution) {
            Some(Self::Shown)
        } else if entry.is(Event::Take) && entry.hash.is_empty() {
            Some(Self::Added)
        } else if entry.is(Event::Take) {
            Some(Self::Taken)
        } else if entry.is(Event::Reset) {
            Some(Self::Reset)
        } else if entry.passed_at == entry.at {
            Some(Self::Credited)
        } else if entry.is(Event::Restore) {
            Some(Self::Restored)
        } else {
            None
        }
    }
}

/// What the project's code consists of at some point.
#[derive(Clone, Default)]
pub(super) struct Scope {
    /// The last stage that the code implements.
    pub(super) reached: Option<usize>,
    /// The stages that were taken from the reference.
    pub(super) taken: BTreeSet<usize>,
    /// The one among those whose later parts were left to the learner.
    pub(super) partly_taken: Option<usize>,
}

impl Scope {
    pub(super) fn of_reference(stages: &[&Exercise], stage: usize) -> Self {
        let earlier = (0..stage).filter(|it| !stages[*it].is_optional_stage());
        Self {
            reached: Some(stage),
            taken: earlier.chain([stage]).collect(),
            partly_taken: None,
        }
    }

    /// Removes `stage` and the later ones. The earlier stages that have passed stay in the code.
    fn go_back_to_start_of(&mut self, stage: usize, last_pass_before: Option<usize>) {
        let furthest = [self.reached, last_pass_before].into_iter().flatten().max();
        self.reached = match furthest {
            Some(furthest) if stage > 0 => Some(furthest.min(stage - 1)),
            _ => None,
        };
        self.taken.retain(|taken_stage| *taken_stage < stage);
    }
}

/// The result of replaying the history.
pub(super) struct Replay<'a> {
    /// The pass that finished each stage. That is the first one, unless the learner started the
    /// stage over before moving on. Later passes may include the work of other stages.
    pub(super) passes: BTreeMap<usize, (&'a Change, Scope)>,
    pub(super) now: Scope,
}

/// Follows the changes in order, and tracks what the project's code consists of after each.
pub(super) fn replay<'a>(stages: &[&Exercise], changes: &'a [Change]) -> Replay<'a> {
    let mut tracker = Tracker::default();
    for change in changes {
        tracker.follow(stages, change);
    }

    Replay {
        passes: tracker.passes,
        now: tracker.now,
    }
}

#[derive(Default)]
struct Tracker<'a> {
    passes: BTreeMap<usize, (&'a Change, Scope)>,
    now: Scope,
    /// The code that `restore` would bring back.
    previous_scope: Option<Scope>,
    reset_stage: Option<usize>,
    /// The code that the latest take has replaced.
    before_take: Option<Scope>,
    /// That code as of each stage's pass. It comes back if the pass is undone along with the take.
    before_passed_take: BTreeMap<usize, Scope>,
    /// The stages whose pass was undone, each with the time of that.
    taken_back: BTreeMap<usize, Timestamp>,
    /// When and with which code each stage began to wait, while that is the next stage's start.
    waited_with: BTreeMap<usize, (&'a Change, Scope)>,
}

impl<'a> Tracker<'a> {
    fn follow(&mut self, stages: &[&Exercise], change: &'a Change) {
        let stage = change.stage;
        match change.kind {
            Kind::Passed => self.pass(change),
            Kind::BeganWaiting => {
                self.waited_with.insert(stage, (change, self.now.clone()));
            }
            Kind::Taken => {
                self.waited_with.remove(&stage);
                self.take(Scope::of_reference(stages, stage));
            }
            Kind::PartTaken => self.take(Scope {
                reached: stage.checked_sub(1),
                partly_taken: Some(stage),
                ..Scope::of_reference(stages, stage)
            }),
            Kind::Added => {
                let mut scope = self.now.clone();
                scope.taken.insert(stage);
                self.take(scope);
            }
            Kind::Reset => self.reset(stages, stage),
            Kind::Reopened => self.take_back(change),
            Kind::Restored => self.restore(change),
            Kind::Credited | Kind::Shown => {}
        }
    }

    fn pass(&mut self, change: &'a Change) {
        let stage = change.stage;
        self.now.reached = self.now.reached.max(Some(stage));
        self.previous_scope = None;

        // A stage's first pass counts, unless it was undone, or the stage was reset and solved again.
        let was_reset = self.reset_stage.take_if(|it| *it == stage).is_some();
        let was_taken_back = self.taken_back.remove(&stage).is_some();
        let has_later_pass = self
            .passes
            .keys()
            .any(|other| *other > stage && !self.taken_back.contains_key(other));
        let is_redone = was_taken_back || (was_reset && !has_later_pass);

        if is_redone || !self.passes.contains_key(&stage) {
            let pass = self.own_code_before_take(stage);
            self.passes
                .insert(stage, pass.unwrap_or((change, self.now.clone())));
        }
        if let Some(scope) = &self.before_take {
            self.before_passed_take.insert(stage, scope.clone());
        }
    }

    /// Returns the learner's code that passed a stage's own tests, if the reference has replaced it since.
    fn own_code_before_take(&self, stage: usize) -> Option<(&'a Change, Scope)> {
        let (change, scope) = self.waited_with.get(&stage)?;
        if scope.taken.contains(&stage) || !self.now.taken.contains(&stage) {
            return None;
        }

        let scope = Scope {
            reached: Some(stage),
            ..scope.clone()
        };
        Some((change, scope))
    }

    fn take(&mut self, reference: Scope) {
        let replaced = std::mem::replace(&mut self.now, reference);
        self.before_take = Some(replaced.clone());
        self.previous_scope = Some(replaced);
    }

    fn reset(&mut self, stages: &[&Exercise], stage: usize) {
        self.previous_scope = Some(self.now.clone());
        self.reset_stage = Some(stage);
        self.before_passed_take.remove(&stage);
        self.waited_with.remove(&stage);

        if stages[stage].is_side_stage() {
            self.now.taken.remove(&stage);
            return;
        }

        let last_pass_before = self.passes.range(..stage).next_back().map(|(it, _)| *it);
        self.now.go_back_to_start_of(stage, last_pass_before);

        let previous_stage = (0..stage).rfind(|it| !stages[*it].is_side_stage());
        if let Some((_, start)) = previous_stage.and_then(|it| self.waited_with.get(&it)) {
            self.now.taken.clone_from(&start.taken);
        }
    }

    /// A reset has already gone back, so only an undone take changes anything here.
    fn take_back(&mut self, change: &Change) {
        let stage = change.stage;
        if let Some(before_take) = self.before_passed_take.get(&stage) {
            self.now = before_take.clone();
            self.previous_scope = self.passes.get(&stage).map(|(_, scope)| scope.clone());
            self.taken_back.insert(stage, change.at);
        }
    }

    fn restore(&mut self, change: &Change) {
        // An undo logs an entry for each stage, but replaces the code only once.
        if self.taken_back.values().any(|at| *at == change.at) {
            return;
        }

        if let Some(previous_scope) = &mut self.previous_scope {
            std::mem::swap(previous_scope, &mut self.now);
        }
        // `redo` has brought the reference back, along with its pass.
        let taken = &self.now.taken;
        self.taken_back.retain(|stage, _| !taken.contains(stage));
    }
}
