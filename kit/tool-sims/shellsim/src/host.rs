//! The interface between the shell and the machine that it runs on.

use crate::{Result, Vars};

/// A request to run a program.
#[derive(Clone, Copy)]
pub struct Call<'a> {
    /// The program and its arguments.
    pub argv: &'a [&'a str],
    /// The environment variables.
    pub env: &'a Vars,
    /// The working directory.
    pub dir: &'a str,
    /// The standard input.
    pub input: &'a str,
    /// Whether the call is inside a `$(…)`, so that the script depends on its output.
    pub substituting: bool,
    /// Whether `exec` replaces the top-level shell process with the program.
    pub replaces_shell: bool,
}

/// The properties of a file that `test` can check.
#[derive(Clone, Copy, Default)]
pub struct Entry {
    /// Whether it is a directory.
    pub is_dir: bool,
    /// Whether it has no contents.
    pub is_empty: bool,
    /// Whether the user can execute it.
    pub is_executable: bool,
}

/// A simulated machine. All paths are absolute.
pub trait Host {
    /// Runs a program and returns its output.
    fn run(&mut self, call: Call) -> Result<String>;

    /// Returns the path of the program with this name, if there is one.
    fn locate(&mut self, name: &str, env: &Vars) -> Result<Option<String>>;

    /// Returns the properties of a file, if it exists.
    fn entry(&self, path: &str) -> Result<Option<Entry>>;

    /// Returns the paths that match a glob.
    fn glob(&self, pattern: &str) -> Vec<String>;

    /// Returns the contents of a file.
    fn read(&mut self, path: &str) -> Result<String>;

    /// Writes or appends to a file.
    fn write(&mut self, path: &str, text: &str, append: bool) -> Result;
}
