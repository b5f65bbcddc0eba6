use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub type TaskId = usize;

/// The vruntime that one tick costs at weight 1. It is divisible by every weight.
pub const SCALE: u64 = 2520;

#[derive(Clone, Copy, Debug)]
pub struct Task {
    pub id: TaskId,
    /// The CPU time that the task needs before it sleeps, in ticks. At least 1.
    pub burst: u64,
    /// From 1 to 10. Only `FairShare` uses it.
    pub weight: u64,
}

pub trait Policy {
    /// Makes a task runnable. It is never called for a task that is already runnable.
    fn wake(&mut self, task: Task);
    fn tick(&mut self) -> Option<TaskId>;
}

#[derive(Debug, Default)]
pub struct Srtf {
    /// The remaining ticks and the ID of each runnable task.
    queue: BTreeSet<(u64, TaskId)>,
}

impl Policy for Srtf {
    fn wake(&mut self, task: Task) {
        self.queue.insert((task.burst, task.id));
    }

    fn tick(&mut self) -> Option<TaskId> {
        // Choosing again on every tick lets a shorter task preempt the running one.
        let (remaining, id) = self.queue.pop_first()?;
        if remaining > 1 {
            self.queue.insert((remaining - 1, id));
        }
        Some(id)
    }
}

#[derive(Debug, Default)]
pub struct RoundRobin {
    quantum: u64,
    queue: VecDeque<Task>,
    /// The ticks that the task at the front has used in its current turn.
    used: u64,
}

impl RoundRobin {
    /// `quantum` is at least 1.
    pub fn new(quantum: u64) -> Self {
        Self {
            quantum,
            ..Self::default()
        }
    }
}

impl Policy for RoundRobin {
    fn wake(&mut self, task: Task) {
        self.queue.push_back(task);
    }

    fn tick(&mut self) -> Option<TaskId> {
        // Preempt at the start of the next tick rather than at the end of the last one, so the task
        // goes behind any that woke in between.
        if self.used == self.quantum {
            self.queue.rotate_left(1);
            self.used = 0;
        }

        let task = self.queue.front_mut()?;
        let id = task.id;
        task.burst -= 1;
        self.used += 1;

        if task.burst == 0 {
            // The next task starts with a full quantum.
            self.queue.pop_front();
            self.used = 0;
        }
        Some(id)
    }
}

#[derive(Debug, Default)]
pub struct FairShare {
    /// The runnable tasks, ordered by vruntime and then by ID.
    queue: BTreeMap<(u64, TaskId), Task>,
    /// The vruntime of each sleeping task.
    sleeping: BTreeMap<TaskId, u64>,
    floor: u64,
}

impl Policy for FairShare {
    fn wake(&mut self, task: Task) {
        // Without the floor, a new or long-sleeping task would monopolize the CPU until its
        // vruntime caught up with the others.
        let saved_vruntime = self.sleeping.remove(&task.id);
        let vruntime = saved_vruntime.unwrap_or(0).max(self.floor);
        self.queue.insert((vruntime, task.id), task);
    }

    fn tick(&mut self) -> Option<TaskId> {
        let ((vruntime, id), mut task) = self.queue.pop_first()?;
        self.floor = vruntime;

        // A higher weight makes the vruntime grow more slowly, so the task runs more often.
        let new_vruntime = vruntime + SCALE / task.weight;
        task.burst -= 1;

        if task.burst == 0 {
            self.sleeping.insert(id, new_vruntime);
        } else {
            self.queue.insert((new_vruntime, id), task);
        }
        Some(id)
    }
}

#[cfg(test)]
mod tests;
