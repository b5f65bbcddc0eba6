use std::collections::{BTreeMap, BTreeSet};

pub type Commit = u32;
pub type Digest = u64;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    Test,
    Staging,
    /// A canary deployment. If it fails, the live commit stays live.
    Production,
    Rollback,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    Built(Commit, Digest),
    /// The flag is `true` if the task succeeded.
    Finished(Stage, Commit, bool),
    Approved(Commit),
    /// A deployment freeze starts (`true`) or ends (`false`). Initially, there is no freeze.
    Freeze(bool),
    Unhealthy(Commit),
    /// A schema migration made the database incompatible with commits older than this one.
    SchemaNeeds(Commit),
}

/// Given: the journal and the workers that run the tasks.
pub trait World {
    /// Appends an event to the journal. The event is durable once this returns.
    fn record(&mut self, event: Event);
    /// Starts a task. Starting a task that is already running is harmless.
    fn start(&mut self, stage: Stage, commit: Commit, digest: Digest);
}

type Task = (Stage, Commit);

#[derive(Default)]
pub struct Pipeline {
    digests: BTreeMap<Commit, Digest>,
    running: BTreeSet<Task>,
    passed: BTreeSet<Task>,
    /// The commit for which each stage was last started.
    last_started: BTreeMap<Stage, Commit>,
    approved: BTreeSet<Commit>,
    /// The commits that were reported unhealthy, or that a rollback failed to restore.
    unhealthy: BTreeSet<Commit>,
    oldest_usable: Commit,
    live: Option<Commit>,
    frozen: bool,
}

impl Pipeline {
    /// Rebuilds the pipeline from these events. On the first start, the journal is empty.
    pub fn recover(journal: &[Event], world: &mut dyn World) -> Self {
        // Replay the journal without starting anything, because most of its tasks have finished.
        // Only those that are still running at the end need a restart.
        let mut pipeline = Self::default();
        for event in journal {
            pipeline.apply(*event);
        }

        pipeline.start(pipeline.running.iter().copied(), world);
        pipeline
    }

    pub fn handle(&mut self, event: Event, world: &mut dyn World) {
        // Record first. Otherwise, a crash could leave a task running that `recover` knows nothing
        // about.
        world.record(event);
        let due = self.apply(event);
        self.start(due, world);
    }

    fn start(&self, tasks: impl IntoIterator<Item = Task>, world: &mut dyn World) {
        for (stage, commit) in tasks {
            world.start(stage, commit, self.digests[&commit]);
        }
    }

    /// Updates the state and returns the tasks to start. It has no other side effects, so it is
    /// safe to replay.
    fn apply(&mut self, event: Event) -> Vec<Task> {
        let mut due = Vec::new();
        match event {
            // The first digest is final, so what reaches production is exactly what was tested.
            Event::Built(commit, _) if self.digests.contains_key(&commit) => {}
            Event::Built(commit, digest) => {
                self.digests.insert(commit, digest);
                due.push((Stage::Test, commit));
            }
            Event::Finished(stage, commit, succeeded) => self.finish(stage, commit, succeeded),
            Event::Approved(commit) => {
                self.approved.insert(commit);
            }
            Event::Freeze(frozen) => self.frozen = frozen,
            Event::Unhealthy(commit) => {
                self.unhealthy.insert(commit);
            }
            // Events can be delayed, so an older one must not lower the limit.
            Event::SchemaNeeds(commit) => self.oldest_usable = self.oldest_usable.max(commit),
        }

        if !self.is_running(Stage::Staging) {
            let candidate = self.newest_passed(Stage::Test, |_| true);
            due.extend(self.task_if_newer(Stage::Staging, candidate));
        }

        // A rollback takes priority over a release, and a freeze doesn't stop it.
        if !self.is_running(Stage::Production) && !self.is_running(Stage::Rollback) {
            due.extend(self.next_rollback().or_else(|| self.next_release()));
        }

        self.running.extend(&due);
        self.last_started.extend(due.iter().copied());
        due
    }

    fn finish(&mut self, stage: Stage, commit: Commit, succeeded: bool) {
        // Ignore a duplicate event.
        if !self.running.remove(&(stage, commit)) {
            return;
        }

        if succeeded {
            self.passed.insert((stage, commit));
            if matches!(stage, Stage::Production | Stage::Rollback) {
                self.live = Some(commit);
            }
        } else if stage == Stage::Rollback {
            self.unhealthy.insert(commit);
        }
    }

    /// Returns the rollback to start if the live commit is unhealthy.
    fn next_rollback(&self) -> Option<Task> {
        let live = self.live?;
        if !self.unhealthy.contains(&live) {
            return None;
        }

        // The previous release isn't always safe, because it may be unhealthy too or predate the
        // schema.
        let target = self.newest_passed(Stage::Production, |commit| self.is_usable(commit))?;
        Some((Stage::Rollback, target))
    }

    /// Returns the production deployment to start, if any.
    fn next_release(&self) -> Option<Task> {
        if self.frozen {
            return None;
        }

        let allowed = |commit| self.approved.contains(&commit) && self.is_usable(commit);
        let candidate = self.newest_passed(Stage::Staging, allowed);
        self.task_if_newer(Stage::Production, candidate)
    }

    /// Returns the task, unless the stage has already been started for this commit or a newer one.
    fn task_if_newer(&self, stage: Stage, commit: Option<Commit>) -> Option<Task> {
        let commit = commit?;
        let is_newer = Some(&commit) > self.last_started.get(&stage);
        is_newer.then_some((stage, commit))
    }

    /// Returns the newest allowed commit that has passed a stage.
    fn newest_passed(&self, passed: Stage, allowed: impl Fn(Commit) -> bool) -> Option<Commit> {
        self.passed
            .iter()
            .rfind(|(stage, commit)| *stage == passed && allowed(*commit))
            .map(|&(_, commit)| commit)
    }

    fn is_usable(&self, commit: Commit) -> bool {
        commit >= self.oldest_usable && !self.unhealthy.contains(&commit)
    }

    fn is_running(&self, stage: Stage) -> bool {
        self.running.iter().any(|&(other, _)| other == stage)
    }
}

#[cfg(test)]
mod tests;
