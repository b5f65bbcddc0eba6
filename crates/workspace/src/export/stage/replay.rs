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
    Restored,
}

impl Kind {
    pub(super) fn of(entry: &Entry<'_>) -> Option<Self> {
        if entry.passed() {
            Some(Self::Passed)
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
    let mut passes = BTreeMap::new();
    let mut now = Scope::default();
    // The code that `restore` would bring back.
    let mut previous_scope = None;
    let mut reset_stage = None;

    for change in changes {
        let stage = change.stage;
        match change.kind {
            Kind::Passed => {
                now.reached = now.reached.max(Some(stage));
                previous_scope = None;

                let was_reset = reset_stage == Some(stage);
                if was_reset {
                    reset_stage = None;
                }

                // A stage's first pass counts, unless the stage was reset and solved again.
                let has_later_pass = passes.keys().any(|passed_stage| *passed_stage > stage);
                let is_redone = was_reset && !has_later_pass;
                if is_redone || !passes.contains_key(&stage) {
                    passes.insert(stage, (change, now.clone()));
                }
            }
            Kind::Taken => {
                previous_scope = Some(now);
                now = Scope::of_reference(stages, stage);
            }
            Kind::PartTaken => {
                previous_scope = Some(now);
                now = Scope {
                    reached: stage.checked_sub(1),
                    partly_taken: Some(stage),
                    ..Scope::of_reference(stages, stage)
                };
            }
            Kind::Added => {
                previous_scope = Some(now.clone());
                now.taken.insert(stage);
            }
            Kind::Reset => {
                previous_scope = Some(now.clone());
                reset_stage = Some(stage);

                if stages[stage].is_side_stage() {
                    now.taken.remove(&stage);
                } else {
                    let last_pass_before = passes.range(..stage).next_back().map(|(it, _)| *it);
                    now.go_back_to_start_of(stage, last_pass_before);
                }
            }
            Kind::Restored => {
                if let Some(previous_scope) = &mut previous_scope {
                    std::mem::swap(previous_scope, &mut now);
                }
            }
            Kind::Credited | Kind::Shown => {}
        }
    }

    Replay { passes, now }
}
