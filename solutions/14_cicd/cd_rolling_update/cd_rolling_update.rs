/// `least <= pods <= most`, and `least < most`. Times are in seconds, and `deadline` is at least 1.
#[derive(Debug, Clone, Copy)]
pub struct Limits {
    pub pods: usize,
    pub least: usize,
    pub most: usize,
    pub min_ready: u64,
    pub deadline: u64,
}

#[derive(Debug, Clone, Copy)]
pub struct Pod {
    pub id: u32,
    pub version: u32,
    /// `None` while the pod is not ready.
    pub ready_since: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    Create { version: u32 },
    Delete { id: u32 },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Rolling,
    Stuck,
    Done,
}

pub struct Rollout {
    limits: Limits,
    desired: u32,
    previous: Option<u32>,
    /// `None` until the first step toward the desired version.
    progress_at: Option<u64>,
    /// The number of available new pods at the previous step.
    available_before: usize,
}

impl Rollout {
    /// Creates a controller with this desired version.
    pub fn new(limits: Limits, version: u32) -> Self {
        Self {
            limits,
            desired: version,
            previous: None,
            progress_at: None,
            available_before: 0,
        }
    }

    pub fn step(&mut self, now: u64, pods: &[Pod]) -> (Vec<Action>, Status) {
        let limits = self.limits;
        let is_available = |pod: &Pod| {
            pod.ready_since
                .is_some_and(|since| now - since >= limits.min_ready)
        };
        let (new, old): (Vec<Pod>, Vec<Pod>) =
            pods.iter().partition(|pod| pod.version == self.desired);
        let (serving, broken): (Vec<Pod>, Vec<Pod>) = old.iter().partition(|pod| is_available(pod));
        let new_available = new.iter().filter(|pod| is_available(pod)).count();

        // Pods that are still starting don't count toward the minimum. An unavailable old pod can
        // always go, because deleting it costs no capacity.
        let spare_count = (serving.len() + new_available).saturating_sub(limits.least);
        let leaving = broken.iter().chain(serving.iter().take(spare_count));
        let mut actions: Vec<_> = leaving.map(|pod| Action::Delete { id: pod.id }).collect();

        // The deletions take effect first, so they make room in this same step.
        let room = limits.most.saturating_sub(pods.len() - actions.len());
        let missing = limits.pods.saturating_sub(new.len());
        for _ in 0..room.min(missing) {
            actions.push(Action::Create {
                version: self.desired,
            });
        }

        let done = new_available == limits.pods && pods.len() == limits.pods;

        // The deadline counts from the last progress, so a large rollout isn't stuck just because
        // it takes long.
        if done || !actions.is_empty() || new_available > self.available_before {
            self.progress_at = Some(now);
        }
        self.available_before = new_available;

        let last_progress = *self.progress_at.get_or_insert(now);
        let status = if done {
            Status::Done
        } else if now - last_progress >= limits.deadline {
            Status::Stuck
        } else {
            Status::Rolling
        };
        (actions, status)
    }

    pub fn release(&mut self, version: u32) {
        // Repeating a release must not overwrite the version that `undo` returns to.
        if version != self.desired {
            self.previous = Some(self.desired);
            self.desired = version;
            self.progress_at = None;
        }
    }

    pub fn undo(&mut self) {
        if let Some(version) = self.previous {
            self.release(version);
        }
    }
}

#[cfg(test)]
mod tests;
