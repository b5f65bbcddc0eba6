//! # A three-month plan that really fits
//!
//! Twelve weeks hold 180 problems, eight designs three times each, stories and mock interviews. Write the
//! planner. Days count from 0, and `slots[day]` says how many sessions fit into a day, at most 100,000.
//!
//! 1. A plan gives each session a day from its `first` to its `last`, and keeps the gap after each of its
//!    prerequisites. No day has more sessions than slots. The same input gives the same plan.
//! 2. If a plan exists, `plan` finds one. Otherwise it gives `TooMuch` if there are more sessions than slots
//!    in the whole calendar, and else `Conflict`.
//! 3. `replan` gets a valid old plan. Sessions that are done keep their day. All others take place today or
//!    later. If no such plan exists, it gives `Conflict`.
//! 4. A session is missed if its day is before today and it is not done. If it is enough to move missed
//!    sessions and those that build on them, directly or not, then nothing else moves.
//!
//! An example: three days have one slot each. A may be on days 0 to 1. B and C may be on any day, but C is
//! at least 2 days after B. The only plan is B on 0, A on 1 and C on 2.
//!
//! Before you write: how can `replan` tell `plan` that a session must stay where it is?
//!
//! How it is judged: any valid plan passes. Cases of up to 7 sessions are compared with trying everything,
//! and some need backtracking. Cases of twelve weeks are either too much, or have so much slack that
//! tightest first never has to take a step back.

#[derive(Clone, Debug)]
pub struct Session {
    /// `first <= last`, and both are days of the calendar.
    pub first: usize,
    pub last: usize,
    /// Prerequisites as (index, gap): this one is at least `gap` days after that session.
    /// The index is lower than its own, and the gap is at least 1.
    pub after: Vec<(usize, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Infeasible {
    TooMuch,
    Conflict,
}

/// The day of each session.
pub fn plan(slots: &[usize], sessions: &[Session]) -> Result<Vec<usize>, Infeasible> {
    todo!("step 1: add up, find the latest days, and place the tightest first")
}

/// `done[i]` is true only if `old[i]` is before today and the session's prerequisites are done.
pub fn replan(
    slots: &[usize],
    sessions: &[Session],
    old: &[usize],
    done: &[bool],
    today: usize,
) -> Result<Vec<usize>, Infeasible> {
    todo!("step 2: keep what can stay, and plan the rest")
}

#[cfg(test)]
mod tests;
