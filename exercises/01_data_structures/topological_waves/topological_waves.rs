//! Topological sort: a migration planner
//!
//! Two hundred database migrations, each of which names others that must have run before.
//! Independent ones may run side by side, so they are to run in waves: everything that needs
//! nothing, then everything that only needed that, and so on. If the dependencies run in a
//! circle, no order is right, and somebody has to be told which circle it is. Build
//! tools, package managers and schedulers of data pipelines ask the same question.
//!
//! Write `plan(tasks)`:
//!
//! 1. Each task stands in the earliest wave that is possible: the first if it needs nothing,
//!    otherwise the one after the last of those that it needs. The names in a wave are
//!    sorted. A task may name the same need twice.
//! 2. Two tasks of the same name are an error, `Duplicate`, and so is a need that is the
//!    name of no task, `Unknown`.
//! 3. If needs run in a circle, the error `Cycle` names one: each task of it needs the next
//!    one, and the last the first. Each stands in it once, and no other task, though it may
//!    have to wait for the circle. A task that needs itself is a circle of one.
//! 4. If there are several errors, any one of them is reported.
//! 5. The work grows with tasks and needs, not with their square: `needs` is asked at most
//!    twice for each task, and `name` at most 40 times on average.
//! 6. There is no recursion: chains and circles may be long.
//!
//! An example: `b` needs `a`, `c` needs `a`, `d` needs `b` and `c`, `e` needs nothing. The
//! waves are [a, e], [b, c], [d]. If `a` also needed `d`, a circle would be [a, d, b].
//!
//! How it is judged: examples; 1,500 random sets of tasks in random order, compared with the
//! longest chain of needs before each task; circles of 1 to 30 planted among other tasks,
//! and followed task by task; a chain of 2,000 tasks, on which the calls are counted; a chain
//! and a circle of 40,000. A test that has not ended after two seconds fails.

use std::collections::HashMap;

/// Something to be done.
pub trait Task {
    fn name(&self) -> &str;

    /// The names of the tasks that must be done before.
    fn needs(&self) -> &[String];
}

/// Why there is no plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanError {
    /// Two tasks have this name.
    Duplicate(String),
    /// A task needs one that is not there.
    Unknown { task: String, needs: String },
    /// Each of these tasks needs the next one, and the last one needs the first.
    Cycle(Vec<String>),
}

/// The waves in which the tasks can run.
pub fn plan(tasks: &[impl Task]) -> Result<Vec<Vec<String>>, PlanError> {
    let needs = needs(tasks)?;
    let name = |&task: &usize| tasks[task].name().to_string();
    let (waves, waiting) = waves(&needs);
    if let Some(cycle) = cycle(&needs, &waiting) {
        return Err(PlanError::Cycle(cycle.iter().map(name).collect()));
    }
    let sorted = |wave: Vec<usize>| {
        let mut names: Vec<String> = wave.iter().map(name).collect();
        names.sort();
        names
    };
    Ok(waves.into_iter().map(sorted).collect())
}

/// For each task the positions of those that it needs.
fn needs(tasks: &[impl Task]) -> Result<Vec<Vec<usize>>, PlanError> {
    todo!("step 1: find the position of each name; refuse names that come twice or are missing")
}

/// The waves, and for each task how many needs it still waits for when no wave is left.
fn waves(needs: &[Vec<usize>]) -> (Vec<Vec<usize>>, Vec<usize>) {
    todo!(
        "step 2: count what each task waits for; whoever waits for nothing more is in the next wave"
    )
}

/// A circle among the tasks that are still waiting, if there are any.
fn cycle(needs: &[Vec<usize>], waiting: &[usize]) -> Option<Vec<usize>> {
    todo!(
        "step 3: go from a waiting task to a need of it that waits as well, and on, until one comes again"
    )
}

#[cfg(test)]
mod tests;
