//! Tests what a learner's work does to a whole workspace. The verdicts are made up, so nothing is compiled.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

mod current_part;
mod next_step;
mod old_answer;
mod unsaved_progress;
mod waits;
