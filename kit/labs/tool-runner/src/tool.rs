//! A real tool, and the environment in which it runs.

use std::collections::BTreeMap;
use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;

use bash_runner::{Outage, quote};
use subprocess::TempDir;

use crate::isolation;

/// An installed program. Its home directory is deleted when the last clone is dropped.
#[derive(Clone)]
pub struct Tool {
    pub(crate) name: String,
    pub(crate) path: PathBuf,
    pub(crate) variables: BTreeMap<String, String>,
    /// The flags that the wrapper accepts, as shell patterns.
    pub(crate) flags: Vec<String>,
    /// Shell code that the wrapper runs before it checks the flags.
    pub(crate) screen: String,
    /// Shell code that the wrapper runs after it has checked the flags.
    pub(crate) guard: String,
    pub(crate) error_filter: Option<String>,
    home: Arc<TempDir>,
}

impl Tool {
    /// Returns the tool whose path backlings has put in `variable`. Its wrapper is called `name`.
    pub fn from_env(name: &str, variable: &str) -> Self {
        Self::new(name, crate::variable(variable))
    }

    /// Returns the tool at `path`. Its wrapper is called `name`.
    pub fn new(name: &str, path: impl Into<PathBuf>) -> Self {
        let home = TempDir::create();
        let mut variables = isolation::variables();
        variables.insert("PATH".into(), env::var("PATH").unwrap_or_default());
        for name in ["HOME", "TMPDIR"] {
            variables.insert(name.into(), home.path().display().to_string());
        }

        Self {
            name: name.into(),
            path: path.into(),
            variables,
            flags: Vec::new(),
            screen: String::new(),
            guard: String::new(),
            error_filter: None,
            home: Arc::new(home),
        }
    }

    /// Sets an environment variable for the tool.
    pub fn env(mut self, name: &str, value: &str) -> Self {
        self.variables.insert(name.into(), value.into());
        self
    }

    /// Lets the wrapper accept these flags, which are separated by whitespace. Each can be followed
    /// by `=VALUE`. One that ends in `*` can be followed by anything, so `-o*` allows `-oyaml`.
    pub fn allow_flags(mut self, flags: &str) -> Self {
        self.flags
            .extend(flags.split_whitespace().map(String::from));
        self
    }

    /// Sets POSIX sh code that the wrapper runs first, so that it can refuse a whole command instead
    /// of one of its flags. It calls `refuse LIMIT` with the lab's limit, or `refuse_unknown WORD`.
    /// Either also fails the test of a script.
    pub fn screen(mut self, code: &str) -> Self {
        self.screen = code.into();
        self
    }

    /// Adds POSIX sh code that the wrapper runs just before the tool. It can change `"$@"`, or refuse
    /// the command as in [`Self::screen`].
    pub fn guard(mut self, code: &str) -> Self {
        self.guard += code;
        self.guard.push('\n');
        self
    }

    /// Sets POSIX sh code through which the tool's stderr is piped during [`serve`](crate::serve).
    pub fn filter_errors(mut self, code: &str) -> Self {
        self.error_filter = Some(code.into());
        self
    }

    /// Returns the tool's home directory, which is also its default working directory.
    pub fn home(&self) -> &Path {
        self.home.path()
    }

    /// Returns a command for the tests' own use, without the wrapper's guards. Start a server as a
    /// [`Process`](crate::Process).
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(&self.path);
        command
            .args(args)
            .current_dir(self.home())
            .env_clear()
            .envs(&self.variables)
            .stdin(Stdio::null());
        command
    }

    /// Runs the tool in its home directory.
    pub fn run(&self, args: &[&str]) -> Output {
        self.run_in(self.home(), args)
    }

    /// Runs the tool in `dir`.
    pub fn run_in(&self, dir: &Path, args: &[&str]) -> Output {
        let mut command = self.command(args);
        command
            .current_dir(dir)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let output = bash_runner::spawn(&mut command)
            .and_then(|child| child.wait_with_output())
            .unwrap_or_else(|error| Outage::cannot_run(&self.name, &error).fail());

        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        if output.status.code().is_none() {
            Outage::ended(&self.name, output.status, stderr).fail();
        }

        let words = Vec::from_iter(args.iter().map(|arg| quote(arg)));
        Output {
            command: format!("{} {}", self.name, words.join(" ")),
            stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
            stderr,
            status: output.status.code(),
        }
    }
}

/// What a tool printed.
#[derive(Clone, Debug)]
pub struct Output {
    /// The command, as the learner would type it.
    pub command: String,
    /// The standard output.
    pub stdout: String,
    /// The standard error.
    pub stderr: String,
    /// The exit status, unless a signal killed the tool.
    pub status: Option<i32>,
}

impl Output {
    /// Returns whether the tool exited with 0.
    pub fn succeeded(&self) -> bool {
        self.status == Some(0)
    }
}
