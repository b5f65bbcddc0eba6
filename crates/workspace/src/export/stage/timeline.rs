//! Finds the revisions of a project that are worth a commit, in snapshots and in stage starts.

use backlings_course::Exercise;
use backlings_judge::{ProjectListing, ProjectTree};
use backlings_progress::StateError;
use backlings_study::current_names;
use jiff::Timestamp;

use super::replay::{Change, Kind, Scope, replay};
use crate::Context;
use crate::projects::{self, Provided, StartsDir};

/// Where a revision's code came from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// The learner's own code passed the stage.
    Own,
    /// The reference's code passed the stage, perhaps after some edits.
    Reference,
    /// The learner finished the stage from the reference's code for its first parts.
    PartlyReference,
    /// The learner continued from the reference, without passing the stage with it.
    Takeover,
}

/// The project at the end of a stage, without the files that are ignored now.
pub(super) struct Revision<'c> {
    pub(super) stage: &'c Exercise,
    pub(super) at: Timestamp,
    pub(super) origin: Origin,
    pub(super) scope: Scope,
    pub(super) tree: ProjectTree,
}

/// A project's past and present.
pub(super) struct Timeline<'c> {
    /// The revisions, oldest first.
    pub(super) revisions: Vec<Revision<'c>>,
    /// The names of the passed stages whose code is gone.
    pub(super) lost: Vec<String>,
    pub(super) now: Scope,
}

/// Everything that the workspace knows about a project.
pub(super) struct Archive<'c> {
    pub(super) context: &'c Context,
    pub(super) stages: &'c [&'c Exercise],
    pub(super) provided: &'c Provided,
    pub(super) listing: &'c ProjectListing,
    pub(super) current: &'c ProjectTree,
}

impl<'c> Archive<'c> {
    /// Collects a revision for each stage that has passed, and for each reference that the learner
    /// continued from.
    pub(super) fn timeline(&self) -> Result<Timeline<'c>, StateError> {
        let mut changes = self.changes()?;
        let mut takeovers = Vec::new();
        for index in 0..self.stages.len() {
            takeovers.extend(self.takeover(index, &mut changes));
        }

        let replay = replay(self.stages, &changes);
        let current_hash = projects::code_hash(&self.current.files);

        let mut now = replay.now;
        let mut revisions = Vec::new();
        let mut lost = Vec::new();
        let mut passed_hashes = Vec::new();
        for (index, (pass, mut scope)) in replay.passes {
            let stage = self.stages[index];
            if !self.context.store.progress().is_done(&stage.name) {
                continue;
            }

            let Some(tree) = self.code_that_passed(stage, &pass.hash) else {
                lost.push(stage.name.clone());
                continue;
            };

            let hash = projects::code_hash(&tree.files);
            if self.provided.has_code(&hash) {
                scope.taken.insert(index);
                scope.partly_taken = None;
            }
            // The history doesn't say which snapshot was restored, or what Git checked out.
            if hash == current_hash && scope.reached >= now.reached {
                now = scope.clone();
            }
            passed_hashes.push((&stage.name, hash));

            let origin = if !scope.taken.contains(&index) {
                Origin::Own
            } else if scope.partly_taken == Some(index) {
                Origin::PartlyReference
            } else {
                Origin::Reference
            };
            revisions.push(Revision {
                stage,
                at: pass.at,
                origin,
                scope,
                tree,
            });
        }

        for takeover in takeovers {
            let hash = projects::code_hash(&takeover.tree.files);
            let has_passed = passed_hashes.contains(&(&takeover.stage.name, hash));
            let has_gone_back = now.reached < takeover.scope.reached;
            if !has_passed && !has_gone_back {
                revisions.push(takeover);
            }
        }

        revisions.sort_by_key(|revision| revision.at);
        Ok(Timeline {
            revisions,
            lost,
            now,
        })
    }

    /// Reads the history, and adds the passes that are missing from it.
    fn changes(&self) -> Result<Vec<Change>, StateError> {
        let store = &self.context.store;
        let names = current_names(&self.context.course);
        let new_change = |stage, at, kind, hash: &str| Change {
            stage,
            at,
            kind,
            hash: hash.into(),
        };

        let mut changes = Vec::new();
        store.replay(|entry| {
            let entry = entry.with_current_name(&names);
            let stage = self.stages.iter().position(|it| it.name == entry.exercise);
            if let (Some(stage), Some(at), Some(kind)) = (stage, entry.time(), Kind::of(&entry)) {
                changes.push(new_change(stage, at, kind, &entry.hash));
            }
        })?;
        // Restoring a project logs an entry for each of its stages, but replaces the code only once.
        changes.dedup_by(|next, first| {
            first.kind == Kind::Restored && next.kind == first.kind && next.at == first.at
        });

        for (stage, exercise) in self.stages.iter().enumerate() {
            let Some(done) = store.progress().done.get(&exercise.name) else {
                continue;
            };

            let is_logged = changes.iter().any(|logged| {
                logged.stage == stage && matches!(logged.kind, Kind::Passed | Kind::Credited)
            });
            if !is_logged {
                let position = changes.partition_point(|it| it.at <= done.at);
                changes.insert(
                    position,
                    new_change(stage, done.at, Kind::Passed, &done.hash),
                );
            }
        }
        Ok(changes)
    }

    /// Returns the reference for a stage, if the learner continued from it.
    fn takeover(&self, index: usize, changes: &mut [Change]) -> Option<Revision<'c>> {
        let following = self.context.course.following_stages(self.stages[index]);
        let mut places = following.into_iter().rev().map(Some).chain([None]);
        places.find_map(|next| self.takeover_in(index, next, changes))
    }

    /// Looks for the reference of the stage at `index` in the start of `next`, or else in the current code.
    /// If it got there through `reset --language` or in an earlier release, the history has no take,
    /// so the responsible entry of `changes` becomes one.
    fn takeover_in(
        &self,
        index: usize,
        next: Option<&Exercise>,
        changes: &mut [Change],
    ) -> Option<Revision<'c>> {
        let stage = self.stages[index];
        let tree = match next {
            Some(next) => self.start_of(next)?,
            None => self.current.clone(),
        };

        let hash = projects::code_hash(&tree.files);
        let logged_take = changes
            .iter()
            .rposition(|change| change.kind == Kind::Taken && change.hash == hash);
        let position = match logged_take {
            Some(position) => position,
            None if self.provided.has_code(&hash) => {
                let position = self.implied_take(index, next?, changes)?;
                changes[position].stage = index;
                changes[position].kind = Kind::Taken;
                position
            }
            None => return None,
        };
        if changes[position].stage != index {
            return None;
        }

        Some(Revision {
            stage,
            at: changes[position].at,
            origin: Origin::Takeover,
            scope: Scope::of_reference(self.stages, index),
            tree,
        })
    }

    /// Returns the position of the last change that could have put a stage's reference into the start of
    /// `next` without logging a take.
    fn implied_take(&self, index: usize, next: &Exercise, changes: &[Change]) -> Option<usize> {
        changes.iter().rposition(|change| match change.kind {
            Kind::Shown => change.stage == index,
            Kind::Reset => next.name == self.stages[change.stage].name,
            _ => false,
        })
    }

    /// Returns the snapshot of a pass, or else the start of the next stage.
    fn code_that_passed(&self, stage: &Exercise, hash: &str) -> Option<ProjectTree> {
        self.snapshot(stage, hash)
            .or_else(|| self.start_of(self.context.course.next_stage(stage)?))
    }

    /// Returns the snapshot of a pass, unless it is missing or damaged.
    fn snapshot(&self, stage: &Exercise, hash: &str) -> Option<ProjectTree> {
        let store = &self.context.store;
        let snapshots = store.snapshots(&stage.snapshot_dir()).ok()?;
        let found = snapshots.iter().find(|it| it.hash == hash)?;
        self.without_ignored(projects::load_tree(found, store).ok()?)
    }

    fn start_of(&self, stage: &Exercise) -> Option<ProjectTree> {
        self.without_ignored(StartsDir::of(&self.context.workspace).read(stage).ok()?)
    }

    fn without_ignored(&self, mut tree: ProjectTree) -> Option<ProjectTree> {
        tree.retain(|name| !self.listing.leaves_out(name));
        (!tree.files.is_empty()).then_some(tree)
    }
}
