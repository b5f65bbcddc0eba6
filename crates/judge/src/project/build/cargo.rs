//! Builds a project with cargo, whose JSON messages say what it has compiled.

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};

use backlings_base::supervise::{Cancel, ExitKind, Outcome, Stream, Termination};
use backlings_course::project::config::CONFIG;

use super::{Build, Built, Place, Progress};
use crate::deps::build_script;
use crate::deps::cargo::Message;
use crate::external::line_buffer::by_line;
use crate::toolchains::rust::rustc::{self, Compiled};
use crate::toolchains::rust::workarounds::linker_variable;
use crate::verdict::environment_error::is_offline;
use crate::{Diagnostic, EnvironmentError, JudgeError, Overrides, clean_env, set_env};

impl Build {
    /// Runs a cargo command that compiles.
    pub(crate) fn cargo(
        &self,
        args: &[String],
        cancel: &Cancel,
        on: &mut dyn FnMut(Progress<'_>),
    ) -> Result<Built, JudgeError> {
        let mut args = args.to_vec();
        args.insert(1, "--message-format=json-diagnostic-rendered-ansi".into());

        let mut messages = Vec::new();
        let mut executables = Vec::new();
        let mut compiled_packages = HashSet::new();
        let on_line = |stream, line: &str| {
            if stream == Stream::Err && is_blocked(line) {
                on(Progress::Blocked);
            }
            let Ok(event) = serde_json::from_str::<Message>(line) else {
                return;
            };
            if let Some(name) = event.compiled() {
                compiled_packages.insert(event.package_id.clone());
                on(Progress::Compiled {
                    done: compiled_packages.len(),
                    name,
                });
            }
            messages.extend(event.message);
            executables.extend(event.executable);
        };
        let cargo = self.cargo_program();
        let outcome = by_line(on_line, |sink| self.execute(cargo, &args, cancel, sink))?;

        let succeeded = outcome.termination == Termination::Exited(ExitKind::Code(0));
        if !succeeded && !messages.iter().any(rustc::Message::is_error) {
            return Ok(Built::failure(self.cargo_failed(&outcome)?));
        }

        // The messages are rustc's, so interpret them with the exit code that it would have had.
        let exit_code = if succeeded { 0 } else { 1 };
        let exit = Termination::Exited(ExitKind::Code(exit_code));
        let mut diagnostics = match rustc::interpret(&exit, messages, &outcome.stderr.text())? {
            Compiled::Done(diagnostics) | Compiled::Rejected(diagnostics) => diagnostics,
            Compiled::Stale => {
                let help = format!(
                    "run `cargo clean` in {}, then save again",
                    self.dir.display()
                );
                let what = "the project's compiled dependencies are corrupt";
                return Err(EnvironmentError::new(what, help).into());
            }
        };

        for location in diagnostics.iter_mut().flat_map(|it| &mut it.location) {
            if Path::new(&location.path).is_relative() {
                *location = location.under(&self.shown_dir);
            }
        }
        Ok(Built {
            succeeded,
            diagnostics,
            executables: Some(executables),
        })
    }

    /// Counts the crates that cargo will build, or returns 0 if it can't tell.
    pub(crate) fn count_crates(&self, cancel: &Cancel) -> Result<usize, JudgeError> {
        let args = ["tree", "--edges=normal,build", "--prefix=none"].map(String::from);
        let outcome = self.execute(self.cargo_program(), &args, cancel, &mut |_, _| {})?;
        if outcome.termination != Termination::Exited(ExitKind::Code(0)) {
            // Without a network, report that now instead of waiting for cargo's retries twice.
            self.cargo_failed(&outcome)?;
        }

        let tree = outcome.stdout.text();
        let crates = tree.lines().map(|line| line.trim_end_matches(" (*)"));
        Ok(crates.collect::<HashSet<_>>().len())
    }

    /// Returns `target`, and any other directories that cargo is configured to build in.
    pub(crate) fn output_dirs(&self) -> Result<BTreeSet<PathBuf>, JudgeError> {
        let mut dirs = BTreeSet::from([self.dir.join("target")]);
        if self.has_file("Cargo.toml") && self.toolchain.is_some() {
            let args = ["metadata", "--no-deps", "--format-version=1"].map(String::from);
            let outcome =
                self.execute(self.cargo_program(), &args, &Cancel::new(), &mut |_, _| {})?;
            let metadata: serde_json::Value =
                serde_json::from_str(&outcome.stdout.text()).unwrap_or_default();
            let named = ["target_directory", "build_directory"].map(|key| metadata[key].as_str());
            dirs.extend(named.into_iter().flatten().map(PathBuf::from));
        }
        Ok(dirs)
    }

    /// The learner's own code goes through rustup's proxy, which reads `rust-toolchain.toml`.
    pub(crate) fn cargo_program(&self) -> PathBuf {
        if self.is_learners()
            && let Ok(proxy) = which::which("cargo")
        {
            return proxy;
        }
        match &self.toolchain {
            Some(toolchain) => toolchain.cargo.clone(),
            None => "cargo".into(),
        }
    }

    /// Returns the settings for cargo, which any build or start command may run. The learner's own
    /// apply, or else this build and the one in their terminal would invalidate each other.
    pub(crate) fn cargo_environment(&self) -> Overrides {
        let mut env = clean_env();
        if self.is_learners() {
            self.restore_learners_settings(&mut env);
        } else if let Some(toolchain) = &self.toolchain {
            set_env(&mut env, "RUSTC", &toolchain.rustc);
        }

        // A script expects its executable in `target`, and we can't point it anywhere else.
        let names_executable = self.config.start.iter().any(|it| is_executable_path(it));
        let is_in_place = matches!(self.place, Place::Own { .. });
        let allows_any_target_dir = is_in_place && self.config.uses_cargo() && names_executable;
        if !allows_any_target_dir {
            set_env(&mut env, "CARGO_TARGET_DIR", self.dir.join("target"));
        }
        if let Place::Previous { dependencies, .. } = &self.place
            && names_executable
        {
            // Cargo keeps the output of a workspace wrapper separate, so the two revisions share
            // their dependencies and nothing else.
            set_env(&mut env, "CARGO_BUILD_BUILD_DIR", dependencies);
            set_env(&mut env, "RUSTC_WORKSPACE_WRAPPER", "env");
        }

        set_env(&mut env, "CARGO_TERM_COLOR", "never");
        if let (Some(linker), Some(toolchain)) = (&self.linker, &self.toolchain) {
            set_env(&mut env, &linker_variable(&toolchain.host), linker);
        }
        env
    }

    /// Gives the variables in `env` the values that they have in the learner's shell.
    fn restore_learners_settings(&self, env: &mut Overrides) {
        for (name, value) in env.iter_mut() {
            *value = if describes_backlings(&name.to_string_lossy()) {
                None
            } else {
                std::env::var_os(name)
            };
        }

        // If cargo started backlings, rustup has set this to backlings' own toolchain.
        let has_toolchain_file = self
            .files
            .iter()
            .any(|file| file.name.starts_with("rust-toolchain"));
        if has_toolchain_file && std::env::var_os("CARGO_MANIFEST_DIR").is_some() {
            env.push(("RUSTUP_TOOLCHAIN".into(), None));
        }
    }

    /// Describes a failure that has no message from the compiler.
    ///
    /// # Errors
    /// Fails if the output shows that the machine is at fault.
    fn cargo_failed(&self, outcome: &Outcome) -> Result<Diagnostic, EnvironmentError> {
        let text = outcome.stderr.text();
        let lines: Vec<&str> = text.lines().filter(|line| !is_progress(line)).collect();
        let text = lines.join("\n");
        let first_error = lines
            .iter()
            .find_map(|line| line.strip_prefix("error: "))
            .unwrap_or_default();
        let last_line = lines.last().map_or("", |line| line.trim());

        if first_error.contains("toolchain '") {
            return Err(EnvironmentError::new(
                format!("rustup can't run the project's toolchain: {first_error}"),
                "install it with `rustup toolchain install`, or change rust-toolchain.toml, then save again",
            ));
        }
        if first_error.contains(" -vV`") || first_error.contains("failed to run `rustc`") {
            return Err(EnvironmentError::new(
                format!("cargo can't run the compiler: {first_error}"),
                "check `rustc-wrapper` and `rustflags` in your cargo configuration, and RUSTC_WRAPPER \
                 and RUSTFLAGS in your shell, then try again",
            ));
        }
        if first_error.starts_with("rustc ") && first_error.contains(" is not supported by") {
            return Err(EnvironmentError::new(
                format!("the project needs a newer Rust:\n{text}"),
                "run `rustup update`, and check for a rust-toolchain.toml above the project",
            ));
        }
        if is_offline(&text) {
            return Err(EnvironmentError::new(
                format!("the project's crates could not be downloaded: {last_line}"),
                "connect to the network once, then save again; the other exercises don't depend \
                 on the project, so you can work on them in the meantime",
            ));
        }

        // A lack of disk space or memory explains a failed script too, so that is checked first.
        let diagnostic = self.command_failed(outcome, &text)?;
        match build_script::failure(&text, &self.dir) {
            Some(error) => Err(error),
            None => Ok(diagnostic),
        }
    }
}

impl Built {
    /// Returns the start command, with the executable wherever cargo has put it.
    ///
    /// # Errors
    /// Fails if the command names an executable that this build didn't produce.
    pub(crate) fn start_command(&self, build: &Build) -> Result<Vec<String>, String> {
        let mut words = build.config.start.clone();
        let Some(executables) = &self.executables else {
            return Ok(words);
        };

        for word in &mut words {
            if is_executable_path(word) {
                *word = find_executable(word, executables, &build.dir)?
                    .display()
                    .to_string();
            } else {
                check_script(word, executables, build)?;
            }
        }
        Ok(words)
    }

    /// Returns cargo's target directory.
    pub(crate) fn target_dir(&self, build: &Build) -> PathBuf {
        let first = self.executables.iter().flatten().next();
        let found = first.and_then(|path| path.ancestors().nth(2));
        found.map_or_else(|| build.dir.join("target"), Into::into)
    }
}

/// Finds the executable with the same profile and name as `word`.
fn find_executable<'a>(
    word: &str,
    executables: &'a [PathBuf],
    dir: &Path,
) -> Result<&'a PathBuf, String> {
    let profile_and_name = || Path::new(word).iter().rev().take(2);
    executables
        .iter()
        .find(|path| path.iter().rev().take(2).eq(profile_and_name()))
        .ok_or_else(|| not_built(word, executables, dir))
}

/// Fails if `word` is a shell command or a script that names executables, and cargo built none of them.
fn check_script(word: &str, executables: &[PathBuf], build: &Build) -> Result<(), String> {
    let script = build
        .files
        .iter()
        .find(|file| file.name == word.trim_start_matches("./"));
    let text = String::from_utf8_lossy(script.map_or(word.as_bytes(), |file| &file.bytes));
    let named = text
        .split([' ', '\t', '\r', '\n', '"', '\'', ';'])
        .filter(|word| word.contains("target/") && is_executable_path(word));

    let mut result = Ok(());
    for path in named {
        match find_executable(path, executables, &build.dir) {
            Ok(_) => return Ok(()),
            Err(mistake) => result = Err(mistake),
        }
    }
    result
}

fn not_built(word: &str, executables: &[PathBuf], dir: &Path) -> String {
    let shown = |path: &PathBuf| path.strip_prefix(dir).unwrap_or(path).display().to_string();
    let built = match executables {
        [] => "no executable".into(),
        all => all.iter().map(shown).collect::<Vec<_>>().join(", "),
    };
    format!(
        "`start` in {CONFIG} runs {word}, but cargo built {built}. If you renamed the package or \
         changed the build command, update the start command."
    )
}

/// Returns whether `word` looks like the path of an executable that cargo builds.
fn is_executable_path(word: &str) -> bool {
    let parts: Vec<&str> = word.trim_start_matches("./").split('/').collect();
    let is_output = matches!(
        parts[..],
        ["target", _, _, ..] | [.., _, "debug" | "release", _]
    );
    let is_plain = |name: &&str| !name.is_empty() && !name.contains(['.', '$']);
    is_output && !word.contains([' ', '=']) && parts.last().is_some_and(is_plain)
}

fn is_progress(line: &str) -> bool {
    const VERBS: [&str; 4] = ["Compiling ", "Downloading ", "Downloaded ", "Updating "];
    line.starts_with(' ') && VERBS.iter().any(|verb| line.trim_start().starts_with(verb))
}

/// Returns whether cargo says that it is waiting for the target directory. It holds its other
/// locks only briefly.
fn is_blocked(line: &str) -> bool {
    line.contains("Blocking waiting for file lock") && line.contains(" directory")
}

/// Returns whether `cargo run` sets this variable to describe the program that it starts.
fn describes_backlings(name: &str) -> bool {
    name == "CARGO" || name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_")
}
