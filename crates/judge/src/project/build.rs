//! Runs a project's build command and interprets the result.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::supervise::{
    Cancel, ExitKind, Job, Limits, Outcome, Stream, Supervisor, Termination,
};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{ContentHash, File};
use serde::Deserialize;

use super::build_dir::BuildDir;
use crate::environment_error::{is_offline, remedy};
use crate::line_buffer::LineBuffer;
use crate::rustc::{self, Compiled};
use crate::self_test::workarounds::linker_variable;
use crate::{Diagnostic, EnvironmentError, JudgeError, Level, Toolchain, clean_env, set_env};

/// A build that takes longer than this is considered stuck.
const WALL: Duration = Duration::from_secs(30 * 60);

/// Everything that is needed to build one version of a project.
#[derive(Clone)]
pub(super) struct Build {
    pub(super) supervisor: Supervisor,
    pub(super) toolchain: Toolchain,
    /// The linker, if it is not rustc's default.
    pub(super) linker: Option<String>,
    /// The learner's directory, relative to the workspace root.
    pub(super) shown_dir: String,
    /// The build directory.
    pub(super) dir: PathBuf,
    pub(super) config: ProjectConfig,
    pub(super) files: Vec<File>,
}

/// The result of a build that ran to its end.
pub(super) struct Built {
    pub(super) succeeded: bool,
    pub(super) diagnostics: Vec<Diagnostic>,
    /// Whether cargo got as far as the project's own code.
    pub(super) reached_project: bool,
}

/// One line of cargo's JSON output.
#[derive(Deserialize)]
struct CargoMessage {
    reason: String,
    #[serde(default)]
    package_id: String,
    target: Option<Target>,
    message: Option<rustc::Message>,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
}

impl Build {
    /// Identifies the inputs that decide which dependencies cargo builds, and how.
    pub(super) fn dependencies_key(&self) -> String {
        let manifests = self.files.iter().filter(|file| {
            let name = file.name.rsplit('/').next().unwrap_or_default();
            ["Cargo.toml", "Cargo.lock"].contains(&name) || file.name.starts_with(".cargo/")
        });
        let manifests = manifests.map(|file| (file.name.as_str(), file.bytes.as_slice()));
        let settings = format!("{} {:?}", self.toolchain.id, self.config.build);
        ContentHash::of(manifests.chain([("", settings.as_bytes())])).to_string()
    }

    /// Runs the build command.
    pub(super) fn run(&self, dir: &BuildDir, cancel: &Cancel) -> Result<Built, JudgeError> {
        if self.config.uses_cargo() {
            return self.cargo(dir, &self.config.build[1..], cancel, &mut |_, _| {});
        }
        let mut built = Built {
            succeeded: true,
            diagnostics: Vec::new(),
            reached_project: true,
        };
        let Some((program, args)) = self.config.build.split_first() else {
            return Ok(built);
        };
        let Some(program) = find_program(program, &dir.path)? else {
            built.succeeded = false;
            built.diagnostics.push(self.no_such_file("build", program));
            return Ok(built);
        };
        dir.mark_build()?;
        let outcome = self.execute(program, args, cancel, &mut |_| {})?;
        if outcome.termination != Termination::Exited(ExitKind::Code(0)) {
            built.succeeded = false;
            built.diagnostics.push(self.command_failed(&outcome)?);
        }
        Ok(built)
    }

    /// Runs a cargo command that compiles. Reports the number of crates that are done, and the name
    /// of the latest one.
    pub(super) fn cargo(
        &self,
        dir: &BuildDir,
        args: &[String],
        cancel: &Cancel,
        on: &mut dyn FnMut(usize, &str),
    ) -> Result<Built, JudgeError> {
        let mut args = args.to_vec();
        args.insert(1, "--message-format=json-diagnostic-rendered-ansi".into());
        let (mut lines, mut messages) = (LineBuffer::default(), Vec::new());
        let mut done = BTreeSet::new();
        dir.mark_build()?;
        let outcome = self.execute(self.toolchain.cargo.clone(), &args, cancel, &mut |bytes| {
            lines.push(bytes, &mut |line| {
                let Ok(line) = serde_json::from_slice::<CargoMessage>(&line.head) else {
                    return;
                };
                messages.extend(line.message);
                if let Some(target) = line.target.filter(|it| it.kind != ["custom-build"])
                    && line.reason == "compiler-artifact"
                {
                    done.insert(line.package_id);
                    on(done.len(), &target.name);
                }
            });
        })?;
        let succeeded = outcome.termination == Termination::Exited(ExitKind::Code(0));
        let reached_project = succeeded || messages.iter().any(rustc::Message::is_error);
        if !reached_project {
            return Ok(Built {
                succeeded,
                diagnostics: vec![self.command_failed(&outcome)?],
                reached_project,
            });
        }
        // The messages are rustc's, so interpret them with the exit code that it would have had.
        let exit = Termination::Exited(ExitKind::Code(i32::from(!succeeded)));
        let mut diagnostics = match rustc::interpret(&exit, messages, &outcome.stderr.text()) {
            Compiled::Done(diagnostics) | Compiled::Rejected(diagnostics) => diagnostics,
            Compiled::EnvironmentError(error) => return Err(error.into()),
            Compiled::Cancelled => return Err(JudgeError::Cancelled),
            Compiled::Stale => {
                let _ = std::fs::remove_dir_all(dir.path.join("target"));
                let what = "the project's cached dependencies were corrupt, and have been deleted";
                return Err(EnvironmentError::new(what, "save again to rebuild them").into());
            }
        };
        for location in diagnostics.iter_mut().flat_map(|it| &mut it.location) {
            if Path::new(location).is_relative() {
                *location = format!("{}/{location}", self.shown_dir);
            }
        }
        Ok(Built {
            succeeded,
            diagnostics,
            reached_project,
        })
    }

    /// Counts the crates that cargo will build, or returns 0 if it can't tell.
    pub(super) fn count_crates(&self, cancel: &Cancel) -> Result<usize, JudgeError> {
        let args = ["tree", "--edges=normal,build", "--prefix=none"].map(String::from);
        let outcome = self.execute(self.toolchain.cargo.clone(), &args, cancel, &mut |_| {})?;
        if outcome.termination != Termination::Exited(ExitKind::Code(0)) {
            // Without a network, report that now instead of waiting for cargo's retries twice.
            self.command_failed(&outcome)?;
        }
        let tree = outcome.stdout.text();
        let crates = tree.lines().map(|line| line.trim_end_matches(" (*)"));
        Ok(crates.collect::<BTreeSet<_>>().len())
    }

    fn execute(
        &self,
        program: PathBuf,
        args: &[String],
        cancel: &Cancel,
        on_stdout: &mut dyn FnMut(&[u8]),
    ) -> Result<Outcome, JudgeError> {
        let job = Job {
            program,
            args: args.iter().map(Into::into).collect(),
            dir: self.dir.clone(),
            env: self.environment(),
            limits: Limits {
                kept_output: 256 << 10,
                max_output: 256 << 20,
                ..Limits::timeout(WALL)
            },
            scratch: None,
        };
        let outcome = self.supervisor.run(&job, cancel, &mut |stream, bytes| {
            if stream == Stream::Out {
                on_stdout(bytes);
            }
        })?;
        if outcome.termination == Termination::Cancelled {
            return Err(JudgeError::Cancelled);
        }
        Ok(outcome)
    }

    /// Returns the build's environment. The project's own profile applies, so that it behaves as it
    /// does with plain cargo.
    fn environment(&self) -> Vec<(OsString, Option<OsString>)> {
        let mut env = clean_env();
        set_env(&mut env, "RUSTC", &self.toolchain.rustc);
        set_env(&mut env, "CARGO_TARGET_DIR", self.dir.join("target"));
        set_env(&mut env, "CARGO_TERM_COLOR", "never");
        if let Some(linker) = &self.linker {
            set_env(&mut env, &linker_variable(&self.toolchain.host), linker);
        }
        env
    }

    /// Describes a failed command by its output.
    ///
    /// # Errors
    /// Fails if the output shows that the machine is at fault.
    fn command_failed(&self, outcome: &Outcome) -> Result<Diagnostic, EnvironmentError> {
        let mut text = outcome.stderr.text();
        if !self.config.uses_cargo() {
            text.insert_str(0, &outcome.stdout.text());
        }
        let is_progress = |line: &&str| {
            let verbs = ["Compiling ", "Downloading ", "Downloaded ", "Updating "];
            line.starts_with(' ') && verbs.iter().any(|it| line.trim_start().starts_with(it))
        };
        let lines: Vec<&str> = text.lines().filter(|line| !is_progress(line)).collect();
        // Point at the learner's files instead of our copies.
        let text = lines.join("\n");
        let text = text.replace(&*self.dir.to_string_lossy(), &self.shown_dir);
        let last = text.lines().last().unwrap_or_default().trim();
        if self.config.uses_cargo() && is_offline(&text) {
            return Err(EnvironmentError::new(
                format!("the project's crates could not be downloaded: {last}"),
                "connect to the network once, then save again; the other exercises don't depend \
                 on the project, so you can go on with them in the meantime",
            ));
        }
        if let Some(remedy) = remedy(&text) {
            let what = format!("the project could not be built: {last}");
            return Err(EnvironmentError::new(what, remedy));
        }
        let how = match outcome.termination {
            Termination::TimedOut => "did not finish",
            _ => "failed",
        };
        let command = self.config.build.join(" ");
        Ok(error(format!("`{command}` {how}:\n{}", text.trim()), None))
    }

    /// Reports that the command in the key `key` names a file that isn't there.
    pub(super) fn no_such_file(&self, key: &str, program: &str) -> Diagnostic {
        let text = format!(
            "`{key}` in {CONFIG} runs {program}, but there is no such executable. If you renamed \
             the package or changed the build command, update that file."
        );
        error(text, Some(&self.shown_dir))
    }
}

/// Creates an error message. With `project`, it points at that directory's `backlings.toml`.
pub(super) fn error(rendered: String, project: Option<&str>) -> Diagnostic {
    Diagnostic {
        level: Level::Error,
        rendered,
        location: project.map(|dir| format!("{dir}/{CONFIG}:1:1")),
    }
}

/// Finds the program that a command names. Returns `None` if it is a path with no executable.
///
/// # Errors
/// Fails if it is a plain name, such as `python3`, that isn't on the `PATH`.
pub(super) fn find_program(name: &str, dir: &Path) -> Result<Option<PathBuf>, EnvironmentError> {
    let found = which::which_in(name, std::env::var_os("PATH"), dir).ok();
    if found.is_some() || name.contains('/') {
        return Ok(found);
    }
    Err(EnvironmentError::new(
        format!("your project needs `{name}`, which was not found on your PATH"),
        format!("install it, or change the command in your project's {CONFIG}, then save again"),
    ))
}
