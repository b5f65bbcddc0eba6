use std::collections::BTreeMap;

/// In milliseconds, like `now`, which never decreases.
pub const TIMEOUT: u64 = 100;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Task {
    HoldStock,
    BookCourier,
    Charge,
    Ship,
    CancelCourier,
    ReleaseStock,
    Completed,
    Cancelled,
}

/// The current state of an order. It also serves as the command for its task.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct State {
    pub order: u64,
    pub serial: u64,
    pub task: Task,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Effect {
    Save(State),
    Send(State),
}

/// Add any fields you need.
#[derive(Default)]
pub struct Orchestrator {
    /// The current state of every order. Finished ones stay, so that `start` can't repeat them.
    states: BTreeMap<u64, State>,
    /// When each unfinished order's command was last sent.
    sent_at: BTreeMap<u64, u64>,
}

impl Orchestrator {
    pub fn start(&mut self, order: u64, now: u64) -> Vec<Effect> {
        if self.states.contains_key(&order) {
            return Vec::new();
        }
        self.enter(order, Task::HoldStock, now)
    }

    pub fn on_reply(&mut self, order: u64, serial: u64, succeeded: bool, now: u64) -> Vec<Effect> {
        let Some(state) = self.states.get(&order) else {
            return Vec::new();
        };
        // A late or duplicate reply is about a task that the order has already left.
        if state.serial != serial {
            return Vec::new();
        }

        // Until the pivot (`Charge`) succeeds, a failure compensates the earlier tasks in reverse
        // order. Later tasks and the compensations are retried until they succeed.
        let (on_success, on_failure) = match state.task {
            Task::HoldStock => (Task::BookCourier, Task::Cancelled),
            Task::BookCourier => (Task::Charge, Task::ReleaseStock),
            Task::Charge => (Task::Ship, Task::CancelCourier),
            Task::Ship => (Task::Completed, Task::Ship),
            Task::CancelCourier => (Task::ReleaseStock, Task::CancelCourier),
            Task::ReleaseStock => (Task::Cancelled, Task::ReleaseStock),
            Task::Completed | Task::Cancelled => return Vec::new(),
        };
        let next = if succeeded { on_success } else { on_failure };
        self.enter(order, next, now)
    }

    pub fn on_timer(&mut self, now: u64) -> Vec<Effect> {
        let due = self.sent_at.iter().filter(|&(_, at)| now - at >= TIMEOUT);
        let due: Vec<_> = due.map(|(order, _)| self.states[order]).collect();

        let mut effects = Vec::new();
        for state in due {
            match state.task {
                // A task that timed out may have succeeded, so its own compensation comes first.
                Task::HoldStock => effects.extend(self.enter(state.order, Task::ReleaseStock, now)),
                Task::BookCourier => {
                    effects.extend(self.enter(state.order, Task::CancelCourier, now))
                }
                // Resend with the same ID, so that a charge can't be executed twice.
                _ => effects.extend(self.resume(state, now)),
            }
        }
        effects
    }

    pub fn recover(saved: &[State], now: u64) -> (Self, Vec<Effect>) {
        // A later state overwrites an earlier one, which leaves each order's current state.
        let mut latest = BTreeMap::new();
        for &state in saved {
            latest.insert(state.order, state);
        }

        let mut orchestrator = Self::default();
        let effects = latest
            .into_values()
            .filter_map(|state| orchestrator.resume(state, now))
            .collect();
        (orchestrator, effects)
    }

    /// Moves an order to a task. The new serial gives the command a new ID, which even a retry
    /// needs, because a service would respond to the old ID with the same failure.
    fn enter(&mut self, order: u64, task: Task, now: u64) -> Vec<Effect> {
        let serial = self.states.get(&order).map_or(1, |state| state.serial + 1);
        let state = State {
            order,
            serial,
            task,
        };

        // Save before sending. Otherwise, a crash could leave a command that recovery doesn't know
        // about, and so never compensates.
        let mut effects = vec![Effect::Save(state)];
        effects.extend(self.resume(state, now));
        effects
    }

    /// Sets the order's state and sends its command, if it has one.
    fn resume(&mut self, state: State, now: u64) -> Option<Effect> {
        self.states.insert(state.order, state);

        if matches!(state.task, Task::Completed | Task::Cancelled) {
            self.sent_at.remove(&state.order);
            return None;
        }
        self.sent_at.insert(state.order, now);
        Some(Effect::Send(state))
    }
}

#[cfg(test)]
mod tests;
