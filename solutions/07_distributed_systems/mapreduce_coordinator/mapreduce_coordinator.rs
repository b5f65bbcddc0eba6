use std::collections::BTreeMap;

pub const FNV_OFFSET: u64 = 0xcbf2_9ce4_8422_2325;
pub const FNV_PRIME: u64 = 0x0100_0000_01b3;

pub type Worker = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Task {
    Map(usize),
    Reduce(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Assignment {
    Run {
        task: Task,
        attempt: u64,
        inputs: Vec<Worker>,
    },
    Wait,
    Done,
}

/// Tasks are numbered from 0, and times are in milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Job {
    pub maps: usize,
    pub reduces: usize,
    pub lease: u64,
    pub backup_after: u64,
}

pub fn partition(key: &str, reduces: usize) -> usize {
    // Every worker must choose the same partition for a key, so the hash can't be randomly seeded
    // as `HashMap`'s is.
    let mut hash = FNV_OFFSET;
    for byte in key.bytes() {
        hash = (hash ^ u64::from(byte)).wrapping_mul(FNV_PRIME);
    }
    (hash % reduces as u64) as usize
}

struct Attempt {
    task: Task,
    worker: Worker,
    started: u64,
}

pub struct Coordinator {
    job: Job,
    /// The live attempts, by ID.
    live: BTreeMap<u64, Attempt>,
    /// The worker whose attempt completed each task.
    completed: BTreeMap<Task, Worker>,
    last_attempt: u64,
}

impl Coordinator {
    pub fn new(job: Job) -> Self {
        Self {
            job,
            live: BTreeMap::new(),
            completed: BTreeMap::new(),
            last_attempt: 0,
        }
    }

    pub fn request(&mut self, worker: Worker, now: u64) -> Assignment {
        self.expire(now);

        let maps = self.incomplete(Task::Map, self.job.maps);
        let reduces = self.incomplete(Task::Reduce, self.job.reduces);
        if reduces.is_empty() {
            return Assignment::Done;
        }

        // A reduce task reads the output of every map task, so it has to wait for all of them.
        let phase = if maps.is_empty() { reduces } else { maps };
        let unassigned = phase
            .iter()
            .find(|&&task| self.live_attempts(task).is_empty());
        // A backup only helps on a different machine, and one backup per task limits the waste.
        let straggler = phase
            .iter()
            .find(|&&task| match self.live_attempts(task)[..] {
                [only] => only.worker != worker && now - only.started >= self.job.backup_after,
                _ => false,
            });
        let Some(&task) = unassigned.or(straggler) else {
            return Assignment::Wait;
        };

        let inputs = match task {
            Task::Map(_) => Vec::new(),
            Task::Reduce(_) => (0..self.job.maps)
                .filter_map(|map| self.completed.get(&Task::Map(map)).copied())
                .collect(),
        };

        self.last_attempt += 1;
        let attempt = self.last_attempt;
        self.live.insert(
            attempt,
            Attempt {
                task,
                worker,
                started: now,
            },
        );
        Assignment::Run {
            task,
            attempt,
            inputs,
        }
    }

    pub fn complete(&mut self, attempt: u64, now: u64) -> bool {
        // Expire first, because this attempt's lease may have run out since the last call.
        self.expire(now);
        let Some(winner) = self.live.remove(&attempt) else {
            return false;
        };

        // The first attempt to finish wins. Ending the others means that only one output is
        // committed.
        self.live.retain(|_, other| other.task != winner.task);
        self.completed.insert(winner.task, winner.worker);
        true
    }

    pub fn worker_lost(&mut self, worker: Worker) {
        self.live.retain(|_, attempt| attempt.worker != worker);

        // Map output is lost with the worker's local disk, but reduce output is in shared storage.
        self.completed
            .retain(|task, holder| *holder != worker || matches!(task, Task::Reduce(_)));
    }

    /// Ends the attempts whose lease has run out.
    fn expire(&mut self, now: u64) {
        self.live
            .retain(|_, attempt| now - attempt.started < self.job.lease);
    }

    /// Returns the incomplete tasks of one phase, in order. `kind` is `Task::Map` or
    /// `Task::Reduce`.
    fn incomplete(&self, kind: fn(usize) -> Task, count: usize) -> Vec<Task> {
        (0..count)
            .map(kind)
            .filter(|task| !self.completed.contains_key(task))
            .collect()
    }

    fn live_attempts(&self, task: Task) -> Vec<&Attempt> {
        self.live
            .values()
            .filter(|attempt| attempt.task == task)
            .collect()
    }
}

#[cfg(test)]
mod tests;
