use std::collections::HashMap;

/// A unit of work.
pub trait Task {
    fn name(&self) -> &str;

    /// Returns the names of the tasks that this task depends on.
    fn needs(&self) -> &[String];
}

/// The reason that no plan exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanError {
    /// Two tasks have this name.
    Duplicate(String),
    /// A task depends on a task that doesn't exist.
    Unknown { task: String, needs: String },
    /// Each of these tasks depends on the next, and the last depends on the first.
    Cycle(Vec<String>),
}

/// Returns the waves in which the tasks can run.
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

/// Returns the indexes of each task's dependencies.
fn needs(tasks: &[impl Task]) -> Result<Vec<Vec<usize>>, PlanError> {
    // Look names up in a map, because searching the tasks for each one would be quadratic.
    let mut index_by_name = HashMap::new();
    for (i, task) in tasks.iter().enumerate() {
        if index_by_name.insert(task.name(), i).is_some() {
            return Err(PlanError::Duplicate(task.name().to_string()));
        }
    }

    let mut all_dependencies = vec![];
    for task in tasks {
        let mut dependencies = vec![];
        for need in task.needs() {
            let Some(&index) = index_by_name.get(need.as_str()) else {
                return Err(PlanError::Unknown {
                    task: task.name().to_string(),
                    needs: need.clone(),
                });
            };
            dependencies.push(index);
        }
        all_dependencies.push(dependencies);
    }
    Ok(all_dependencies)
}

/// Returns the waves, and each task's number of unfinished dependencies after the last wave.
fn waves(needs: &[Vec<usize>]) -> (Vec<Vec<usize>>, Vec<usize>) {
    // This is Kahn's algorithm. A dependency that is listed twice counts twice in both `waiting`
    // and `dependents`, so the two stay consistent.
    let mut waiting: Vec<usize> = needs.iter().map(Vec::len).collect();
    let mut dependents = vec![vec![]; needs.len()];
    for (task, dependencies) in needs.iter().enumerate() {
        for &need in dependencies {
            dependents[need].push(task);
        }
    }

    let mut waves = vec![];
    let mut ready: Vec<usize> = (0..needs.len()).filter(|&i| waiting[i] == 0).collect();
    while !ready.is_empty() {
        // Only the dependents of this wave can become ready, so don't rescan all tasks.
        let mut next_wave = vec![];
        for &dependent in ready.iter().flat_map(|&done| &dependents[done]) {
            waiting[dependent] -= 1;
            if waiting[dependent] == 0 {
                next_wave.push(dependent);
            }
        }
        waves.push(ready);
        ready = next_wave;
    }
    (waves, waiting)
}

/// Finds a cycle among the blocked tasks, if there are any.
fn cycle(needs: &[Vec<usize>], waiting: &[usize]) -> Option<Vec<usize>> {
    let mut task = (0..needs.len()).find(|&i| waiting[i] > 0)?;
    let mut path = vec![];
    let mut index_in_path = vec![None; needs.len()];

    // Every blocked task has a blocked dependency, so this loop eventually revisits a task.
    while index_in_path[task].is_none() {
        index_in_path[task] = Some(path.len());
        path.push(task);
        let blocked_need = needs[task].iter().find(|&&need| waiting[need] > 0);
        task = *blocked_need.expect("a blocked task has a blocked dependency");
    }

    // The tasks before the repeated one are blocked by the cycle but aren't part of it.
    let cycle_start = index_in_path[task].expect("the task is in the path");
    Some(path.split_off(cycle_start))
}

#[cfg(test)]
mod tests;
