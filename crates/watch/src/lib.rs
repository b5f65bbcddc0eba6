//! Watch mode, which judges the exercise on every save and advances when it passes, and [`serve`],
//! which restarts the learner's server on every save.
//!
//! Watch mode starts in `event_loop`, which passes the messages of the `threads` to the `session`.
//! The session decides what happens, `effects` carries that out, and `view` renders the result.
//!
//! Watch mode and `serve` don't import each other. They share `file_watcher`, `exercise_list` and
//! `workspace_guard`. `tests/repository/architecture.rs` lists which modules may use which.

pub mod serve;

mod effects;
mod event_loop;
mod exercise_list;
mod file_watcher;
mod keybindings;
mod notice;
mod options;
mod session;
mod threads;
mod view;
mod workspace_guard;

#[cfg(test)]
mod tests;

pub use effects::reload::Reopen;
pub use event_loop::run;
pub use options::{Options, Presentation, Summary, WatchError};
pub use session::End;
pub use workspace_guard::WorkspaceGuard;
