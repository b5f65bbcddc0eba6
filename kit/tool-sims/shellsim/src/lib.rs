//! The shell that runs the `RUN` steps of `dockersim` and the scripts of `cisim`. Exercises don't
//! use this crate directly.
//!
//! A [`Shell`] interprets the language and the builtins. Its [`Host`] provides the files and the
//! programs, and can pass text utilities such as `grep` on to [`utilities`].
//!
//! Standard error is discarded, a program that fails has the exit status 1 and no output, and
//! pipelines and background jobs run one command at a time. Process substitution, associative
//! arrays and custom file descriptors are reported as [`Error::Unsupported`].

mod args;
mod arithmetic;
mod builtins;
pub mod cargo;
mod condition;
mod error;
mod expand;
mod host;
mod interpreter;
pub mod lexer;
pub mod parameter;
mod parse;
pub mod path;
mod sed;
mod shell;
#[cfg(test)]
mod tests;
pub mod utilities;

pub use args::Args;
pub use error::{Error, Result, failed, unsupported};
pub use host::{Call, Entry, Host};
pub use shell::{Outcome, Shell, State};
pub use sim_common::yaml::among;

/// Variable values, keyed by name.
pub type Vars = std::collections::BTreeMap<String, String>;
