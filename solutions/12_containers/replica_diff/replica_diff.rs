#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Starting,
    Ready,
    Failed,
    Stopping,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pod {
    /// Pod names are unique.
    pub name: String,
    pub state: State,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Create,
    /// Stop the pod with this name.
    Delete(String),
}

/// Reconciles once: returns the actions needed to bring the number of live pods to `wanted`.
pub fn next(wanted: usize, pods: &[Pod]) -> Vec<Action> {
    let mut live: Vec<&Pod> = pods
        .iter()
        .filter(|pod| matches!(pod.state, State::Starting | State::Ready))
        .collect();
    if live.len() < wanted {
        return vec![Action::Create; wanted - live.len()];
    }
    // `false` sorts before `true`, so the ready pods come last.
    live.sort_by_key(|pod| pod.state == State::Ready);
    let surplus = &live[..live.len() - wanted];
    surplus
        .iter()
        .map(|pod| Action::Delete(pod.name.clone()))
        .collect()
}

#[cfg(test)]
mod tests;
