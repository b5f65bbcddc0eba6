use std::collections::{BTreeMap, BTreeSet};

pub type Needs = BTreeMap<String, BTreeSet<String>>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Goal {
    Create,
    Destroy,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Succeeded,
    Failed,
    Skipped,
}

pub trait Cloud {
    /// Starts work on a resource and returns immediately.
    fn start(&mut self, name: &str);
    /// Blocks until one running resource has `Succeeded` or `Failed`.
    fn wait(&mut self) -> (String, Outcome);
}

pub fn walk(
    needs: &Needs,
    goal: Goal,
    parallelism: usize,
    cloud: &mut dyn Cloud,
) -> BTreeMap<String, Outcome> {
    // Map each resource that hasn't started to the ones that it still waits for. Destroying
    // reverses the edges, so nothing is removed while it is still in use.
    let mut waiting = match goal {
        Goal::Create => needs.clone(),
        Goal::Destroy => reversed(needs),
    };
    let mut outcomes = BTreeMap::new();
    let mut running = 0;

    loop {
        // Start everything possible before each wait. Going level by level would leave a fast
        // resource's dependents waiting for a slow, unrelated one.
        waiting.retain(|name, blockers| {
            let can_start = blockers.is_empty() && running < parallelism;
            if can_start {
                cloud.start(name);
                running += 1;
            }
            !can_start
        });
        if running == 0 {
            break;
        }

        let (name, outcome) = cloud.wait();
        running -= 1;

        // Only a success unblocks others, so a failure's dependents simply never become ready.
        if outcome == Outcome::Succeeded {
            for blockers in waiting.values_mut() {
                blockers.remove(&name);
            }
        }
        outcomes.insert(name, outcome);
    }

    // Whatever is still waiting is blocked by a failure, directly or indirectly.
    outcomes.extend(waiting.into_keys().map(|name| (name, Outcome::Skipped)));
    outcomes
}

/// Maps each resource to its dependents.
fn reversed(needs: &Needs) -> Needs {
    let mut dependents = Needs::new();
    for (name, dependencies) in needs {
        // A resource that nothing depends on needs an entry too.
        dependents.entry(name.clone()).or_default();
        for need in dependencies {
            dependents
                .entry(need.clone())
                .or_default()
                .insert(name.clone());
        }
    }
    dependents
}

#[cfg(test)]
mod tests;
