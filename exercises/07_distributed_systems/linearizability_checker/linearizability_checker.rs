//! # Judge a history: a linearizability checker
//!
//! A database claims to behave like a single copy. You have cut its network for an hour, and noted when
//! each call started, when it returned, and with what. Was the claim kept?
//!
//! Write `is_linearizable` for one register, a number that starts at 0. The history has at most 64
//! operations, in no particular order. It is linearizable if they can be put into a row that keeps
//! rules 1 to 3.
//!
//! 1. Each operation fits the value that those before it have left. `budget.step(value, action)` gives
//!    the value after an action, or `None` if the action does not fit.
//! 2. If `a` returned before `b` was called (`a.ret < b.call`), then `a` stands before `b`. If the two
//!    times are equal, the operations overlap, and either may stand first.
//! 3. Each operation that returned is in the row once. An operation whose `ret` is `None` timed out. It
//!    may take effect once, at any time after its call, or never.
//! 4. Try each action with `budget.step`, and pass its `OutOfBudget` on. The tests see whether you did.
//!    A step stays spent, even if it leads nowhere and you go back.
//! 5. The budget is too small to try all orders. It is enough if you never search on twice from the
//!    same situation, even if you try every operation in each situation.
//!
//! An example: `Write(1)` runs during the times 0-10. `Read(0)` runs during 1-2, and `Read(1)` during
//! 3-4. That is linearizable: read, write, read. With the two results exchanged it is not, because a
//! later read would get the older value.
//!
//! Before you write: two different rows hold the same operations so far. What else must be equal for
//! the rest of the search to be the same?
//!
//! How it is judged: named histories; 1,500 random histories of up to six operations; histories of six
//! clients and 64 operations, whole and with one wrong result. The verdicts on random histories are
//! compared with those of the course's own checker.

use std::collections::HashSet;

/// What a client did, with the result that it got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// It read this value.
    Read(u64),
    Write(u64),
    /// Compare-and-swap: "if the value is `old`, make it `new`". `ok` says whether it was.
    /// One that timed out is noted with `ok: true`.
    Cas {
        old: u64,
        new: u64,
        ok: bool,
    },
}

/// One operation, with the times of its call and of its return. `ret` is never below `call`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Op {
    pub call: u64,
    pub ret: Option<u64>,
    pub action: Action,
}

/// The search gave up. That is neither a yes nor a no.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutOfBudget;

/// Given: the register, with a limit on how often it may be asked. Leave it as it is.
pub struct Budget {
    pub left: u64,
}

impl Budget {
    /// The value after `action`, or `None` if a register that holds `value` would answer otherwise.
    pub fn step(&mut self, value: u64, action: Action) -> Result<Option<u64>, OutOfBudget> {
        self.left = self.left.checked_sub(1).ok_or(OutOfBudget)?;
        Ok(match action {
            Action::Read(read) => (read == value).then_some(value),
            Action::Write(new) => Some(new),
            Action::Cas { old, new, ok: true } => (old == value).then_some(new),
            Action::Cas { old, ok: false, .. } => (old != value).then_some(value),
        })
    }
}

/// Whether a single register could have given these results at these times.
pub fn is_linearizable(history: &[Op], budget: &mut Budget) -> Result<bool, OutOfBudget> {
    todo!("step 1: search for a row, and remember where you have been")
}

#[cfg(test)]
mod tests;
