//! Tests the command line as a whole: everyday commands, prompts and bad input.

mod bad_input;
mod cargo_run;
mod commands;
mod hints;
#[cfg(unix)]
mod prompts;
mod search;
mod time_zone;
