//! The files and the environment in which a script runs.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use subprocess::{PATIENCE, TempDir, lock};

use crate::group::{Group, SPAWNING};
use crate::{guards, source, system};

/// The name of the root directory of a [`Shell::with_spaces`].
pub(crate) const NAME_WITH_SPACE: &str = "shell tests";
const INHERITED: [&str; 3] = ["USER", "LOGNAME", "LD_LIBRARY_PATH"];

/// A script and its temporary directories. Dropping it kills its processes and deletes its files.
pub struct Shell {
    pub(crate) script: String,
    pub(crate) text: String,
    pub(crate) root: PathBuf,
    pub(crate) variables: BTreeMap<String, String>,
    unlisted_variables: BTreeMap<String, String>,
    pub(crate) time_limit: Duration,
    pub(crate) situation: String,
    pub(crate) labels: BTreeMap<String, String>,
    pub(crate) processes: Vec<Group>,
    _dir: TempDir,
}

impl Shell {
    /// Prepares to run one of the learner's files.
    ///
    /// # Panics
    /// Panics if the script has no commands yet, or has a syntax error.
    #[track_caller]
    pub fn new(script: &str) -> Self {
        Self::without_script().with_learners_script(script)
    }

    /// Like [`Self::new`], but the paths of the working directory, `HOME` and `TMPDIR` have a space,
    /// so the script has to quote them.
    #[track_caller]
    pub fn with_spaces(script: &str) -> Self {
        Self::create(NAME_WITH_SPACE).with_learners_script(script)
    }

    #[track_caller]
    fn with_learners_script(self, script: &str) -> Self {
        let shell = self.with_source(script, learner_files::read_bytes(script));
        shell.copy_neighbors(&learner_files::directory());
        shell
    }

    #[track_caller]
    pub(crate) fn with_source(mut self, script: &str, bytes: &[u8]) -> Self {
        let text = source::decode(script, bytes);
        source::require_commands(script, &text);
        self.script = script.into();
        write_program(&self.path(script), &text);
        self.text = text;
        // A script can enable extglob, but `-n` doesn't run the command that does so.
        let parsed = self.execute(&["-n", "-O", "extglob", script], None);
        if parsed.status != 0 {
            let errors = parsed.stderr.trim_end();
            parsed.fail(&format!(
                "{script} has a syntax error, so none of it was run\n{errors}"
            ));
        }
        self
    }

    /// Creates only the directories, for a test that [serves](Self::serve) sample data.
    pub fn without_script() -> Self {
        Self::create("shell")
    }

    pub(crate) fn create(root_name: &str) -> Self {
        let dir = TempDir::create();
        let parent = dir.path().canonicalize().expect("the directory exists");
        let root = parent.join(root_name);
        for name in ["files/work", "files/home", "files/tmp"] {
            fs::create_dir_all(root.join(name)).expect("the tests can create a directory");
        }
        write(&root.join("prelude.sh"), include_str!("prelude.sh"));
        guards::write_for_tests(&root);
        Self {
            script: String::new(),
            text: String::new(),
            root,
            variables: BTreeMap::new(),
            unlisted_variables: BTreeMap::new(),
            time_limit: PATIENCE,
            situation: String::new(),
            labels: BTreeMap::new(),
            processes: Vec::new(),
            _dir: dir,
        }
    }

    /// Returns the absolute path of a file in the working directory.
    pub fn path(&self, name: &str) -> PathBuf {
        self.root.join("files/work").join(name)
    }

    /// Writes a file in the working directory, and creates its parent directories.
    pub fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        write(&self.path(name), contents);
    }

    /// Returns a file's text, or `(no such file)`.
    pub fn read(&self, name: &str) -> String {
        match fs::read(self.path(name)) {
            Ok(bytes) => String::from_utf8_lossy(&bytes).into_owned(),
            Err(_) => "(no such file)".into(),
        }
    }

    /// Puts a program, written in POSIX sh, in the first directory of the script's `PATH`.
    pub fn program(&self, name: &str, code: &str) {
        write_program(
            &self.root.join("bin").join(name),
            format!("#!/bin/sh\n{code}\n"),
        );
    }

    /// Sets an environment variable for the script.
    pub fn set(&mut self, name: &str, value: &str) {
        self.variables.insert(name.into(), value.into());
    }

    /// Like [`Self::set`], but failures don't show the variable.
    pub fn set_unlisted(&mut self, name: &str, value: &str) {
        self.unlisted_variables.insert(name.into(), value.into());
    }

    /// Gives the script more time than the usual 8 s, because it runs slow programs.
    pub fn allow(&mut self, time_limit: Duration) {
        self.time_limit = time_limit;
    }

    /// Sets the text that ends a failure message, which says what the test has prepared.
    pub fn describe(&mut self, situation: impl Into<String>) {
        self.situation = situation.into();
    }

    /// Makes failures show `<label>` in place of a number that changes with every run.
    pub fn label(&mut self, number: impl Display, label: &str) {
        self.labels.insert(number.to_string(), format!("<{label}>"));
    }

    /// Prints commands to try, and keeps the files and processes until `backlings serve` stops.
    pub fn serve(&self, commands: &[String]) -> ! {
        println!("{}\n\nTry these in another terminal:\n", self.situation);
        for command in commands {
            println!("  {command}");
        }
        loop {
            thread::park();
        }
    }

    /// Returns [`Self::path`], quoted for use in a command.
    pub fn quoted_path(&self, name: &str) -> String {
        quote(&self.path(name).to_string_lossy())
    }

    pub(crate) fn bash(&self, args: &[&str]) -> Command {
        let inherited = env::var_os("PATH").unwrap_or_default();
        let own = ["bin", "guards"].map(|it| self.root.join(it));
        let path = env::join_paths(own.into_iter().chain(env::split_paths(&inherited)));
        let mut command = Command::new("bash");
        command
            .args(args)
            .current_dir(self.path(""))
            .env_clear()
            .envs(env::vars_os().filter(|(name, _)| INHERITED.iter().any(|it| name == it)))
            .env(
                "PATH",
                path.expect("the tests need a directory without a colon in its path"),
            )
            .env("HOME", self.root.join("files/home"))
            // This applies even if curl is a shim, which gets the user's home.
            .env("CURL_HOME", self.root.join("files/home"))
            .env("TMPDIR", self.root.join("files/tmp"))
            .env("TEST_SHELL_ROOT", &self.root)
            // bash expands this value, so it can't contain an arbitrary path.
            .env("BASH_ENV", "$TEST_SHELL_ROOT/prelude.sh")
            .envs([("LC_ALL", "C"), ("TZ", "UTC")])
            .envs(&self.unlisted_variables)
            .envs(&self.variables)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        command
    }
}

pub(crate) fn write(path: &Path, contents: impl AsRef<[u8]>) {
    let created = path.parent().map_or(Ok(()), fs::create_dir_all);
    if let Err(error) = created.and_then(|()| fs::write(path, contents)) {
        panic!("the tests can't write {}: {error}", path.display());
    }
}

/// Writes an executable file, and creates its parent directories.
pub fn write_program(path: &Path, text: impl AsRef<[u8]>) {
    let _spawning = lock(&SPAWNING);
    write(path, text);
    system::make_executable(path).expect("the tests can make their own file executable");
}

/// Quotes a word for the shell, if it needs that.
pub fn quote(word: &str) -> String {
    let is_plain = |it: char| it.is_ascii_alphanumeric() || "-_./:=".contains(it);
    if !word.is_empty() && word.chars().all(is_plain) {
        word.into()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}
