//! # Practical round: a job scheduler
//!
//! Your company runs reports, exports and imports as background jobs. Write the scheduler that
//! hands each worker its next job. It only decides what runs and tracks each job's status, and it
//! doesn't run anything itself.
//!
//! There are four parts. When one passes, watch mode and `backlings show` reveal the next.
//! Earlier rules still apply unless a part says otherwise, and each example starts from scratch.
//!
//! ## Part 1: Priorities
//!
//! 1. `submit` adds a job with the status `"queued"` and returns `true`. If a job with that ID has
//!    ever been added, it changes nothing and returns `false`.
//! 2. `start_next` chooses the queued job with the highest priority, which may be negative. A tie
//!    goes to the job that was submitted first. It makes that job `"running"` and returns its ID,
//!    or returns `None` if no job is queued. Any number of jobs can be running at once.
//! 3. `complete` makes a running job `"done"`, and `cancel` makes a queued job `"canceled"`. Both
//!    return `true`. For an unknown ID or any other status, they change nothing and return `false`.
//! 4. `status` returns a job's status, or `None` for an unknown ID.
//!
//! IDs consist of lowercase ASCII letters.
//!
//! Example:
//!
//! ```text
//! submit("report", 1)  -> true
//! submit("export", 5)  -> true
//! start_next()         -> Some("export")
//! cancel("export")     -> false
//! complete("export")   -> true
//! status("export")     -> Some("done")
//! status("report")     -> Some("queued")
//! ```
//!
//! How it's tested: the tests call only the public methods, with the examples, edge cases and
//! random sequences of calls. The tests of every finished part keep running. The inputs are small,
//! and speed isn't tested.

use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Debug, Default)]
pub struct Scheduler {
    // Add your own fields and types.
}

impl Scheduler {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn submit(&mut self, job: &str, priority: i64) -> bool {
        part_1()
    }

    pub fn start_next(&mut self) -> Option<String> {
        part_1()
    }

    pub fn complete(&mut self, job: &str) -> bool {
        part_1()
    }

    pub fn cancel(&mut self, job: &str) -> bool {
        part_1()
    }

    pub fn status(&self, job: &str) -> Option<&str> {
        part_1()
    }
}

// A placeholder for the methods above. Delete it when you have written them.
fn part_1() -> ! {
    todo!("step 1: queue the jobs and track their status")
}

#[cfg(test)]
mod tests;
