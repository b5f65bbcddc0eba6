mod model;

use model::{GraphError, Job, Status, When};
use std::collections::{BTreeMap, BTreeSet};

pub struct Run {
    jobs: Vec<Job>,
    /// The indexes of the jobs that each job needs, directly or indirectly.
    ancestors: Vec<BTreeSet<usize>>,
    statuses: Vec<Status>,
    canceled: bool,
}

/// Stores the ancestors of `job` in `ancestors_of` by depth-first search, or returns a cycle.
/// `path` holds the jobs whose visits are in progress.
fn find_ancestors(
    job: usize,
    needs: &[Vec<usize>],
    path: &mut Vec<usize>,
    ancestors_of: &mut BTreeMap<usize, BTreeSet<usize>>,
) -> Result<(), Vec<usize>> {
    if let Some(cycle_start) = path.iter().position(|&other| other == job) {
        // The earlier jobs on the path lead to the cycle but aren't part of it.
        return Err(path[cycle_start..].to_vec());
    }

    if !ancestors_of.contains_key(&job) {
        let mut ancestors = BTreeSet::from_iter(needs[job].iter().copied());
        path.push(job);
        for &need in &needs[job] {
            find_ancestors(need, needs, path, ancestors_of)?;
            ancestors.extend(&ancestors_of[&need]);
        }
        path.pop();
        ancestors_of.insert(job, ancestors);
    }
    Ok(())
}

impl Run {
    pub fn new(jobs: &[Job]) -> Result<Run, GraphError> {
        let index_of = |name: &String| {
            jobs.iter()
                .position(|job| job.name == *name)
                .ok_or_else(|| GraphError::UnknownJob(name.clone()))
        };
        let needs: Vec<Vec<usize>> = jobs
            .iter()
            .map(|job| job.needs.iter().map(index_of).collect())
            .collect::<Result<_, _>>()?;

        let mut ancestors_of = BTreeMap::new();
        for job in 0..jobs.len() {
            find_ancestors(job, &needs, &mut Vec::new(), &mut ancestors_of).map_err(|cycle| {
                GraphError::Cycle(cycle.iter().map(|&i| jobs[i].name.clone()).collect())
            })?;
        }

        let mut run = Run {
            jobs: jobs.to_vec(),
            ancestors: ancestors_of.into_values().collect(),
            statuses: vec![Status::Waiting; jobs.len()],
            canceled: false,
        };
        run.skip_jobs();
        Ok(run)
    }

    /// Returns each job's status in declaration order.
    pub fn statuses(&self) -> Vec<Status> {
        self.statuses.clone()
    }

    /// Returns the names of the jobs that this call started.
    pub fn start(&mut self, runners: usize) -> Vec<String> {
        let running = self
            .statuses
            .iter()
            .filter(|&&status| status == Status::Running)
            .count();
        let ready = (0..self.jobs.len()).filter(|&job| self.should_run(job) == Some(true));
        let started: Vec<_> = ready.take(runners.saturating_sub(running)).collect();

        for &job in &started {
            self.statuses[job] = Status::Running;
        }
        started
            .iter()
            .map(|&job| self.jobs[job].name.clone())
            .collect()
    }

    pub fn finish(&mut self, name: &str, passed: bool) {
        let job = self.jobs.iter().position(|job| job.name == name);
        let Some(job) = job.filter(|&job| self.statuses[job] == Status::Running) else {
            return;
        };

        if passed || self.jobs[job].continue_on_error {
            self.statuses[job] = Status::Succeeded;
        } else {
            self.statuses[job] = Status::Failed;
            if let Some(group) = self.jobs[job].fail_fast.clone() {
                self.cancel_jobs(|other| other.fail_fast.as_ref() == Some(&group));
            }
        }
        self.skip_jobs();
    }

    pub fn cancel(&mut self) {
        if self.conclusion().is_none() {
            self.canceled = true;
            self.cancel_jobs(|_| true);
        }
    }

    pub fn conclusion(&self) -> Option<Status> {
        if !self.statuses.iter().all(|status| status.concluded()) {
            None
        } else if self.canceled {
            Some(Status::Canceled)
        } else if self.statuses.contains(&Status::Failed) {
            Some(Status::Failed)
        } else {
            Some(Status::Succeeded)
        }
    }

    /// Evaluates a job's condition. Returns `None` unless the job is waiting and all of its
    /// ancestors have concluded.
    fn should_run(&self, job: usize) -> Option<bool> {
        let mut ancestors = self.ancestors[job].iter().map(|&i| self.statuses[i]);
        // Even an `Always` job waits, so that a cleanup can't run before the work it cleans up.
        let all_concluded = ancestors.clone().all(Status::concluded);
        if self.statuses[job] != Status::Waiting || !all_concluded {
            return None;
        }

        // Indirect ancestors count too, so a `Failure` job sees a failure even if the jobs in
        // between were skipped.
        Some(match self.jobs[job].when {
            When::Success => ancestors.all(|status| status == Status::Succeeded),
            When::Failure => ancestors.any(|status| status == Status::Failed),
            When::Always => true,
        })
    }

    /// Skips the jobs whose condition is false. It repeats, because each skip can decide other
    /// jobs.
    fn skip_jobs(&mut self) {
        while let Some(job) = (0..self.jobs.len()).find(|&job| self.should_run(job) == Some(false))
        {
            self.statuses[job] = Status::Skipped;
        }
    }

    fn cancel_jobs(&mut self, selected: impl Fn(&Job) -> bool) {
        for (job, status) in self.jobs.iter().zip(&mut self.statuses) {
            // An `Always` job survives, so that a cleanup runs even after a cancellation.
            if selected(job) && !status.concluded() && job.when != When::Always {
                *status = Status::Canceled;
            }
        }
    }
}

/// Each entry of `runs` is a concurrency group, such as a branch name, and a run.
pub fn submit(runs: &mut Vec<(String, Run)>, group: &str, run: Run) {
    // The new run supersedes the earlier ones in its group.
    for (_, older) in runs.iter_mut().filter(|(other, _)| other == group) {
        older.cancel();
    }
    runs.push((group.into(), run));
}

#[cfg(test)]
mod tests;
