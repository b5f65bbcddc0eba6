//! The Deployment and ReplicaSet controllers, combined. A missing pod is always created from the
//! newest revision.

use super::{Cluster, Pod};
use crate::Program;
use crate::field::Field;
use crate::quantity::Share;

/// The maximum number of pods, regardless of what a manifest requests.
const QUOTA: i64 = 100;

#[derive(Clone)]
pub(super) struct Rollout {
    pub written_replicas: Option<i64>,
    /// `maxSurge` and `maxUnavailable`, or `None` for the `Recreate` strategy.
    rolling: Option<(Share, Share)>,
    paused: bool,
    min_ready: i64,
    deadline: i64,
    /// When the current rollout last made progress.
    progressed: Option<i64>,
    pods_made: i64,
}

impl Rollout {
    pub fn read(spec: &Field) -> Self {
        let share = |key| Share::read(&spec.at("strategy.rollingUpdate").at(key));
        Self {
            written_replicas: spec.at("replicas").value.as_i64(),
            rolling: share("maxSurge").zip(share("maxUnavailable")),
            paused: spec.at("paused").is_true(),
            min_ready: spec.at("minReadySeconds").int(),
            deadline: spec.at("progressDeadlineSeconds").int(),
            progressed: Some(0),
            pods_made: 0,
        }
    }
}

impl Cluster {
    /// Simulates `kubectl set image`, or `kubectl rollout undo` if `program` is the previous
    /// version.
    pub fn release(&mut self, program: Program) {
        self.program = program;
        self.rollout.progressed = Some(self.now);
    }

    /// Simulates running `kubectl apply` on the same file again, which resets `replicas` if the
    /// file sets it.
    pub fn apply_again(&mut self) {
        if let Some(replicas) = self.rollout.written_replicas {
            self.replicas = replicas;
            self.log.note(
                self.now,
                format!("kubectl apply sets replicas to {replicas}"),
            );
        }
    }

    /// Returns whether exactly the desired number of pods exist and all are up to date and
    /// available.
    pub fn rolled_out(&self) -> bool {
        self.pods() == self.replicas
            && self
                .pods
                .iter()
                .all(|pod| self.is_new(pod) && self.is_available(pod))
    }

    fn is_new(&self, pod: &Pod) -> bool {
        pod.program.image == self.program.image
    }

    fn is_available(&self, pod: &Pod) -> bool {
        pod.ready_since
            .is_some_and(|since| since + self.rollout.min_ready <= self.now)
    }

    pub(super) fn reconcile(&mut self) {
        if self.rollout.paused {
            return self.log.note(self.now, "the Deployment is paused".into());
        }
        if self.rolled_out() {
            self.rollout.progressed = None;
            return;
        }
        let before = (self.rollout.pods_made, self.pods());
        while self.count(&|pod| self.is_new(pod)) > self.replicas {
            self.remove(true);
        }
        if let Some((surge, unavailable)) = self.rollout.rolling {
            let surge = surge.rounded_up(self.replicas);
            // If both values round to 0, one pod is allowed to be unavailable.
            let needed = self.replicas
                - unavailable
                    .rounded_down(self.replicas)
                    .max((surge == 0).into());
            while self.count(&|pod| !self.is_new(pod) || self.is_available(pod)) > needed
                && self.remove(false)
            {}
            self.create(self.replicas + surge);
        } else {
            while self.remove(false) {}
            if self.leaving.is_empty() || self.rollout.progressed.is_none() {
                self.create(self.replicas);
            }
        }
        self.watch_deadline(before != (self.rollout.pods_made, self.pods()));
    }

    /// Removes the least useful pod from the new or old revision. Returns whether there was one to
    /// remove.
    fn remove(&mut self, new: bool) -> bool {
        let candidates = self
            .pods
            .iter()
            .enumerate()
            .filter(|(_, pod)| self.is_new(pod) == new);
        let Some((index, _)) = candidates
            .min_by_key(|(_, pod)| (pod.node.is_some(), pod.ready_since.is_some(), -pod.id))
        else {
            return false;
        };
        self.terminate(index);
        true
    }

    fn create(&mut self, most: i64) {
        while self.pods() < most.min(QUOTA) && self.count(&|pod| self.is_new(pod)) < self.replicas {
            self.rollout.pods_made += 1;
            self.pods.push(Pod {
                id: self.rollout.pods_made,
                program: self.program,
                node: None,
                process: None,
                ready_since: None,
            });
        }
    }

    fn watch_deadline(&mut self, changed: bool) {
        let Some(progressed) = self.rollout.progressed else {
            return;
        };
        if changed
            || self
                .pods
                .iter()
                .any(|pod| pod.ready_since == Some(self.now - 1))
        {
            self.rollout.progressed = Some(self.now);
        } else if self.now - progressed == self.rollout.deadline {
            self.record.deadline_exceeded = true;
            self.log.note(self.now, "ProgressDeadlineExceeded".into());
        }
    }
}
