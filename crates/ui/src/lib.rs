//! Terminal output: styling, wrapping, tables, Markdown and verdicts.
//!
//! This crate renders what it is given. It never opens the workspace or the progress store.

pub mod agenda;
pub mod bar;
pub mod complexity;
pub mod dashboard;
pub mod diff;
pub mod editor;
mod finding;
pub mod html;
pub mod invocation;
pub mod keyboard;
pub mod layout;
pub mod markdown;
pub mod note;
pub mod output;
pub mod own_main;
pub mod prompt;
pub mod real_report;
pub mod recap;
pub mod response;
pub mod sanitize;
pub mod skills;
pub mod status_line;
pub mod style;
pub mod table;
pub mod terminal;
pub mod verdict;
pub mod week;

pub use style::{Mark, Style, Tone};
pub use terminal::screen::{Screen, Size};
