//! Tests the command line as a whole: everyday commands, prompts and bad input.

mod bad_input;
mod bug_report;
mod cargo_run;
mod diagnostics;
mod hints;
#[cfg(unix)]
mod preview;
mod search;
mod time_zone;
