use std::cmp::Reverse;
use std::collections::BTreeSet;

const ATTEMPT_TIMEOUT_SECS: u64 = 60;
/// The delay after each failure. A job that fails once more has failed for good.
const RETRY_DELAYS_SECS: [u64; 2] = [10, 20];

#[derive(Clone, Copy, Debug, PartialEq)]
enum State {
    /// Blocked, delayed or queued. `status` derives which.
    Waiting {
        retry_at: u64,
    },
    Running {
        deadline: u64,
    },
    Done,
    Canceled,
    Failed,
}

#[derive(Debug)]
struct Job {
    id: String,
    priority: i64,
    /// The indices of the direct and indirect needs. They never change, so they are collected once.
    needs: BTreeSet<usize>,
    state: State,
    failures: usize,
    /// Kept apart from `priority`, because a boost can be lowered and ends with its job.
    boost: Option<i64>,
}

impl Job {
    fn is_finished(&self) -> bool {
        matches!(self.state, State::Done | State::Canceled | State::Failed)
    }
}

#[derive(Debug, Default)]
pub struct Scheduler {
    /// In submission order.
    jobs: Vec<Job>,
    now: u64,
}

impl Scheduler {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn submit(&mut self, job: &str, priority: i64) -> bool {
        self.submit_after(job, priority, &[])
    }

    pub fn start_next(&mut self) -> Option<String> {
        // A lower index means an earlier submission, which wins a tie.
        let i = (0..self.jobs.len())
            .filter(|&i| self.status(&self.jobs[i].id) == Some("queued"))
            .max_by_key(|&i| (self.priority(i), Reverse(i)))?;

        let deadline = self.now + ATTEMPT_TIMEOUT_SECS;
        self.jobs[i].state = State::Running { deadline };
        Some(self.jobs[i].id.clone())
    }

    pub fn complete(&mut self, job: &str) -> bool {
        let Some((i, State::Running { .. })) = self.find(job) else {
            return false;
        };
        self.jobs[i].state = State::Done;
        true
    }

    pub fn cancel(&mut self, job: &str) -> bool {
        let Some((i, State::Waiting { .. })) = self.find(job) else {
            return false;
        };
        self.abandon(i, State::Canceled);
        true
    }

    pub fn status(&self, job: &str) -> Option<&str> {
        let (_, state) = self.find(job)?;
        Some(match state {
            State::Waiting { .. } if !self.blockers(job).is_empty() => "blocked",
            State::Waiting { retry_at } if self.now < retry_at => "delayed",
            State::Waiting { .. } => "queued",
            State::Running { .. } => "running",
            State::Done => "done",
            State::Canceled => "canceled",
            State::Failed => "failed",
        })
    }

    pub fn submit_after(&mut self, job: &str, priority: i64, needs: &[&str]) -> bool {
        if self.find(job).is_some() {
            return false;
        }

        // Each dependency already knows all of its own, so no graph search is needed.
        let mut all_needs = BTreeSet::new();
        for need in needs {
            match self.find(need) {
                // This job could never run.
                None | Some((_, State::Canceled | State::Failed)) => return false,
                Some((i, _)) => {
                    all_needs.insert(i);
                    all_needs.extend(&self.jobs[i].needs);
                }
            }
        }

        self.jobs.push(Job {
            id: job.to_string(),
            priority,
            needs: all_needs,
            state: State::Waiting { retry_at: 0 },
            failures: 0,
            boost: None,
        });
        true
    }

    pub fn blockers(&self, job: &str) -> Vec<String> {
        let Some((i, _)) = self.find(job) else {
            return Vec::new();
        };
        let needs = self.jobs[i].needs.iter().map(|&need| &self.jobs[need]);
        let mut ids: Vec<String> = needs
            .filter(|need| need.state != State::Done)
            .map(|need| need.id.clone())
            .collect();
        ids.sort();
        ids
    }

    pub fn fail(&mut self, job: &str) -> bool {
        let Some((i, State::Running { .. })) = self.find(job) else {
            return false;
        };
        self.fail_at(i, self.now);
        true
    }

    pub fn advance_to(&mut self, now: u64) {
        self.now = now;
        for i in 0..self.jobs.len() {
            if let State::Running { deadline } = self.jobs[i].state
                && deadline <= now
            {
                // The attempt failed at its deadline, even if the clock has jumped past it, so the
                // retry delay counts from then.
                self.fail_at(i, deadline);
            }
        }
    }

    pub fn boost(&mut self, job: &str, priority: i64) -> bool {
        let Some(i) = self.find_unfinished(job) else {
            return false;
        };
        self.jobs[i].boost = Some(priority);
        true
    }

    pub fn effective_priority(&self, job: &str) -> Option<i64> {
        self.find_unfinished(job).map(|i| self.priority(i))
    }

    fn find(&self, id: &str) -> Option<(usize, State)> {
        let i = self.jobs.iter().position(|job| job.id == id)?;
        Some((i, self.jobs[i].state))
    }

    fn find_unfinished(&self, id: &str) -> Option<usize> {
        let (i, _) = self.find(id)?;
        (!self.jobs[i].is_finished()).then_some(i)
    }

    /// Returns a job's effective priority. Deriving it from the unfinished jobs each time means
    /// that nothing has to be undone when a boost ends.
    fn priority(&self, i: usize) -> i64 {
        let dependents = self.jobs.iter().filter(|job| job.needs.contains(&i));
        let boosts = dependents
            .chain([&self.jobs[i]])
            .filter(|job| !job.is_finished())
            .filter_map(|job| job.boost);
        boosts.fold(self.jobs[i].priority, i64::max)
    }

    /// Records a failed attempt, and schedules a retry if the job has one left.
    fn fail_at(&mut self, i: usize, time: u64) {
        let job = &mut self.jobs[i];
        if let Some(delay) = RETRY_DELAYS_SECS.get(job.failures) {
            let retry_at = time + delay;
            job.state = State::Waiting { retry_at };
            job.failures += 1;
        } else {
            self.abandon(i, State::Failed);
        }
    }

    /// Ends a job that will never be done, and cancels the jobs that need it.
    fn abandon(&mut self, i: usize, state: State) {
        self.jobs[i].state = state;
        for job in &mut self.jobs {
            if job.needs.contains(&i) {
                job.state = State::Canceled;
            }
        }
    }
}

#[cfg(test)]
mod tests;
