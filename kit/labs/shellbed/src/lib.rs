//! Runs a learner's shell scripts with the real bash.
//!
//! ```no_run
//! let shell = shellbed::Shell::new("count_lines.sh");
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
//! in their paths. Otherwise, `TMPDIR` has none, even if the workspace's path does.
//!
//! `rm`, `mv` and `kill` refuse files and processes that don't belong to the test, even through
//! `xargs` or `find -exec`. `pkill` and `killall` always refuse. A refusal fails the test.
//!
//! **This is not a sandbox.** It only prevents common accidents. A redirection, `/bin/rm`,
//! `find -delete` and every other program can do whatever the user can. `backlings grade` adds a
//! real sandbox. backlings also applies the resource limits, and kills the processes that have left
//! the script's group.
//!
//! The crate compiles on Windows, but can't run scripts there.

mod advice;
mod fixtures;
mod group;
mod http;
mod lines;
mod neighbors;
mod run;
mod shell;
mod shims;
mod source;
mod spaces;
mod syntax;
mod system;
#[cfg(all(test, unix))]
mod tests;
mod wrapper;

pub use group::spawn;
pub use http::{Reply, Request, Service};
pub use run::Run;
pub use shell::{Shell, quote, write_program};
