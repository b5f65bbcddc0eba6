//! Runs a learner's shell scripts with the real bash.
//!
//! ```no_run
//! let shell = bash_runner::Shell::new("count_lines.sh");
//! shell.write("my notes.txt", "one\ntwo\n");
//! shell.run(&["my notes.txt"]).prints([2]);
//! ```
//!
//! A [`Shell`] can also provide programs, processes to inspect and an HTTP [`Service`].
//!
//! # Guards
//!
//! Scripts run on every save, so they are often half written. A script with a syntax error doesn't
//! run at all. Any other runs with `bash -u`, in its own process group, which is killed when the
//! script ends. It has a temporary working directory, `HOME` and `TMPDIR`, the C locale and no
//! standard input. It inherits the search paths and the user's name, but no proxy settings. The files
//! next to it that it uses are copied too, and a failure gets a note if one of these differences explains it.
//!
//! If a statement asks for quoting, use [`Shell::with_spaces`], whose directories always have a space
//! in their paths. Otherwise, backlings makes sure that they have none.
//!
//! backlings lets the tests write only to their temporary directory, and a failure shows a write that
//! it blocked. **Plain `cargo test` doesn't confine anything.** Wrappers on the `PATH` cover what some
//! systems can't enforce:
//!
//! - `chmod`, `chown`, `chgrp` and `touch` refuse files that don't belong to the test.
//! - `kill` refuses other processes, and `pkill` and `killall` always refuse.
//! - `mktemp` uses `TMPDIR` in place of `/tmp`.
//!
//! A refusal fails the test.
//!
//! The crate compiles on Windows, but can't run scripts there.

mod advice;
mod blocked;
mod fixtures;
mod group;
mod guards;
mod http;
mod lines;
mod neighbors;
mod old_bash;
mod outage;
mod run;
mod shell;
mod shims;
mod source;
mod syntax;
mod system;
#[cfg(all(test, unix))]
mod tests;
mod wrapper;

pub use group::spawn;
pub use guards::write_guards;
pub use http::{Reply, Request, Service};
pub use outage::Outage;
pub use run::Run;
pub use shell::{Shell, quote, write_program};
