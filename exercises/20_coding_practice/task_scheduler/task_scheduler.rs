//! # Task Scheduler
//!
//! A crawler sends one request per time slot, but it has to pause between two requests to the same
//! site. Each task is a letter that identifies its type. Implement `schedule`.
//!
//! 1. Return one entry per slot: `Some(task)`, or `None` for an idle slot. Every task must appear
//!    exactly once, and you may reorder the tasks freely. Tasks are letters from `A` to `Z`. There
//!    may be no tasks.
//! 2. There must be at least `cooldown` slots between two tasks of the same type.
//! 3. The schedule must be as short as possible. Any shortest schedule is accepted.
//! 4. The time per slot may depend on the number of types, but not on the number of tasks.
//!
//! Unlike the well-known problem, this version returns the schedule instead of its length.
//!
//! Example: for the tasks `X X X Y Y Z` and a cooldown of 2, one shortest schedule is
//! `X Y Z X Y - X`, where `-` is an idle slot.
//!
//! How it's tested: the tests check the tasks, the gaps and the length of your schedule. They cover
//! examples and random inputs, and measure how the time grows, up to 52,000 tasks.

/// Returns a shortest schedule with at least `cooldown` slots between equal tasks.
pub fn schedule(tasks: &[char], cooldown: usize) -> Vec<Option<char>> {
    todo!("step 1: build a shortest schedule")
}

#[cfg(test)]
mod tests;
