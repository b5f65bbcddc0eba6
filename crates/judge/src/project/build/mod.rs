//! Runs a project's build command and interprets the result.

pub(crate) mod build_lock;
pub(crate) mod cargo;
pub(crate) mod changes;
pub(crate) mod checkout;
pub(crate) mod command;
pub(crate) mod first_build;
pub(crate) mod freshness;
pub(crate) mod go_progress;
pub(crate) mod lock_files;
pub(crate) mod registries;
pub(crate) mod repetition;

use std::path::PathBuf;
use std::time::{Duration, Instant, SystemTime};

use backlings_base::paths;
use backlings_base::supervise::{
    Cancel, ExitKind, Job, Limits, Outcome, Stream, Supervisor, Termination,
};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{Exercise, File, Language};

use super::cache::{checkouts, project_dir};
use super::exercise::ProjectExercise;
use crate::toolchains::go::{self, Go};
use crate::toolchains::sample::shell_settings;
use crate::verdict::environment_error::resource_remedy;
use crate::{
    Diagnostic, EnvironmentError, Judge, JudgeError, Level, Location, Overrides, Sources,
    Toolchain, cleanup, set_env,
};
use build_lock::BuildLock;
use changes::{BUILDS_TO_CLASSIFY, Tracker, own_state};
use command::{Command, allow_scripts, without_packages};
use repetition::Repetition;

/// A build that takes longer than this is considered stuck.
const WALL: Duration = Duration::from_secs(30 * 60);

/// How much is shown of output that never ends.
const ENDLESS_OUTPUT_LINES: usize = 5;
const ENDLESS_LINE_CHARS: usize = 200;

/// The status (`EX_UNAVAILABLE`) of a build command that can't work on this machine. The last two
/// lines of its output are the problem and the remedy.
const UNAVAILABLE: Termination = Termination::Exited(ExitKind::Code(69));

/// Everything that is needed to build one revision of a project.
#[derive(Clone)]
pub(super) struct Build {
    pub(super) supervisor: Supervisor,
    /// The Rust toolchain, which only a project that cargo builds must have.
    pub(super) toolchain: Option<Toolchain>,
    /// The linker, if it is not rustc's default.
    pub(super) linker: Option<String>,
    /// The learner's directory, relative to the workspace root.
    pub(super) shown_dir: String,
    pub(super) place: Place,
    /// The directory that the commands run in.
    pub(super) dir: PathBuf,
    /// The path, without an extension, of the lock and the other state files.
    pub(super) state: PathBuf,
    pub(super) config: ProjectConfig,
    pub(super) files: Vec<File>,
}

/// The kind of directory that a project is built in.
#[derive(Clone)]
pub(super) enum Place {
    /// The learner's own directory.
    Own {
        workspace: PathBuf,
        stage: Box<Exercise>,
    },
    /// A directory in the cache, for a course's references and wrong answers.
    Checkout,
    /// The previous revision's directory in the cache.
    Previous {
        /// The current revision's target directory.
        dependencies: PathBuf,
        is_learners: bool,
    },
}

/// What cargo reports during a build.
pub(super) enum Progress<'a> {
    /// Another process holds cargo's lock.
    Blocked,
    /// This many crates are done, and `name` is the latest one.
    Compiled { done: usize, name: &'a str },
}

/// The result of a build that ran to its end.
pub(super) struct Built {
    pub(super) succeeded: bool,
    pub(super) diagnostics: Vec<Diagnostic>,
    /// The executables that are up to date, if cargo got as far as the project's own code.
    pub(super) executables: Option<Vec<PathBuf>>,
}

impl Built {
    const SUCCESS: Self = Self {
        succeeded: true,
        diagnostics: Vec::new(),
        executables: None,
    };

    pub(super) fn failure(error: Diagnostic) -> Self {
        Self {
            succeeded: false,
            diagnostics: vec![error],
            executables: None,
        }
    }
}

impl Build {
    /// Plans a build in the [project's directory](project_dir).
    pub(super) fn new(
        judge: &Judge,
        stage: &ProjectExercise<'_>,
        sources: &Sources,
        config: ProjectConfig,
    ) -> Result<Self, EnvironmentError> {
        let dir = project_dir(judge, stage, &config);
        let (place, state) = if judge.stage_starts.is_some() {
            // An earlier release built a copy of the project here, which can take gigabytes.
            cleanup::remove_dir(&checkouts(judge, stage));
            let place = Place::Own {
                workspace: judge.dir.clone(),
                stage: Box::new(Exercise::clone(stage)),
            };
            (place, own_state(&judge.groups.cache, stage))
        } else {
            (Place::Checkout, dir.clone())
        };

        let toolchain = match judge.toolchain() {
            Ok(toolchain) => Some(toolchain.clone()),
            Err(error) if config.uses_cargo() => return Err(error),
            Err(_) => None,
        };

        Ok(Self {
            supervisor: judge.supervisor.clone(),
            toolchain,
            linker: judge.linker(),
            shown_dir: stage.code_dir(),
            place,
            dir,
            state,
            config,
            files: sources.files.clone(),
        })
    }

    /// Returns whether the build uses the learner's tools and settings instead of reproducible ones.
    pub(super) fn is_learners(&self) -> bool {
        match self.place {
            Place::Own { .. } => true,
            Place::Checkout => false,
            Place::Previous { is_learners, .. } => is_learners,
        }
    }

    pub(super) fn has_file(&self, name: &str) -> bool {
        self.files.iter().any(|it| it.name == name)
    }

    pub(super) fn uses_go(&self) -> bool {
        let is_go = self.config.language.is_none_or(|it| it == Language::Go);
        go::named_in(&self.config).is_some()
            || is_go && self.has_file("go.mod") && !self.config.uses_cargo()
    }

    /// Returns the settings for Go, which any of the project's commands may run.
    pub(super) fn go_environment(&self) -> Overrides {
        if !self.uses_go() {
            return Overrides::new();
        }
        match Go::find(&self.dir, &self.files) {
            Ok(go) => go.overrides(),
            Err(_) => Overrides::new(),
        }
    }

    /// Returns the environment of the build command.
    pub(super) fn environment(&self) -> Overrides {
        let mut env = [self.cargo_environment(), self.go_environment()].concat();
        if std::env::var_os("NODE_ENV").is_some_and(|it| it == "production") {
            // npm would leave out the tools that the build needs, such as TypeScript.
            set_env(&mut env, "npm_config_include", "dev");
        }
        env
    }

    /// Records that a build is about to start, and returns when the last one ended.
    fn start(&self) -> Result<Option<SystemTime>, JudgeError> {
        let last = freshness::last_build(&self.state);
        if last.is_some_and(|last| last > SystemTime::now()) {
            self.expire_future_output()?;
        }
        freshness::mark_build(&self.state)?;
        Ok(last)
    }

    /// After the clock has been set back, a build tool would consider every edit older than its output.
    fn expire_future_output(&self) -> Result<(), JudgeError> {
        for dir in self.output_dirs()? {
            freshness::expire_future_files(&dir).map_err(|error| {
                EnvironmentError::new(
                    format!("the last build is dated in the future, and can't be redone: {error}"),
                    format!("delete {}, then save again", dir.display()),
                )
            })?;
        }
        Ok(())
    }

    /// Prepares the directory and calls `run` to build it. If the learner's files change in the
    /// meantime, builds again, so that the result always belongs to the tracker's sources.
    pub(super) fn on_current_files(
        &self,
        _lock: &BuildLock,
        run: &mut dyn FnMut(&Self) -> Result<Built, JudgeError>,
    ) -> Result<(Built, Option<Tracker>), JudgeError> {
        let Place::Own { workspace, stage } = &self.place else {
            checkout::sync(&self.dir, &self.files)?;
            self.start()?;
            return Ok((run(self)?, None));
        };

        allow_scripts(&self.config.build, &self.files, &self.dir);
        allow_scripts(&self.config.start, &self.files, &self.dir);

        let mut tracker = Tracker::new(workspace, stage, &self.state, &self.config.build)?;
        let mut changed_file = CONFIG.to_string();
        for _ in 0..BUILDS_TO_CLASSIFY {
            let files = tracker.sources().files.clone();
            let has_same_config =
                ProjectConfig::among(&files).is_ok_and(|config| config == self.config);
            if !has_same_config {
                break;
            }

            let last_build = self.start()?;
            let touched =
                freshness::touch_stale(&self.dir, &files, &tracker.difference(), last_build);
            tracker.start_build(touched);
            let result = run(&Self {
                files,
                ..self.clone()
            });
            freshness::mark_build(&self.state)?;

            if result.is_err() {
                tracker.abandon_build();
            }
            let built = result?;
            match tracker.finish_build()? {
                Some(name) => {
                    log::debug!("{name} changed during the build");
                    changed_file = name;
                }
                None => return Ok((built, Some(tracker))),
            }
        }

        let path = paths::shown(format!("{}/{changed_file}", self.shown_dir));
        let what = format!("{path} changed during the build");
        let help = "try again; if the build writes that file, add it to .gitignore";
        Err(EnvironmentError::new(what, help).into())
    }

    /// Runs the build command.
    pub(super) fn run(
        &self,
        cancel: &Cancel,
        on: &mut dyn FnMut(Progress<'_>),
    ) -> Result<Built, JudgeError> {
        if self.config.uses_cargo() {
            return self.run_cargo(cancel, on);
        }
        if self.config.build.is_empty() {
            return Ok(Built::SUCCESS);
        }

        let words = without_packages(&self.config.build, &self.files);
        self.run_command(&words, cancel, &mut |_, _| {})
    }

    /// Runs `words` as the build command of a project that cargo doesn't build.
    pub(super) fn run_command(
        &self,
        words: &[String],
        cancel: &Cancel,
        on_output: &mut dyn FnMut(Stream, &[u8]),
    ) -> Result<Built, JudgeError> {
        let command = match Command::find("build", words, &self.dir)? {
            Ok(command) => command,
            Err(mistake) => return Ok(Built::failure(error(mistake, Some(&self.shown_dir)))),
        };

        let outcome = self.execute(command.program, &command.args, cancel, on_output)?;
        if outcome.termination == Termination::Exited(ExitKind::Code(0)) {
            return Ok(Built::SUCCESS);
        }
        let text = outcome.stdout.text() + &outcome.stderr.text();
        Ok(Built::failure(self.command_failed(&outcome, &text)?))
    }

    fn run_cargo(
        &self,
        cancel: &Cancel,
        on: &mut dyn FnMut(Progress<'_>),
    ) -> Result<Built, JudgeError> {
        let args = &self.config.build[1..];
        let built = self.cargo(args, cancel, on)?;

        // The last build before the clock was set back may have been the learner's own.
        let executables = built.executables.as_deref().unwrap_or_default();
        if executables
            .iter()
            .any(|path| freshness::is_from_future(path))
        {
            log::info!("rebuilding the project, because an executable is dated in the future");
            self.expire_future_output()?;
            return self.cargo(args, cancel, on);
        }
        Ok(built)
    }

    /// Runs a command in the build's directory, and stops it if it keeps repeating its output.
    pub(super) fn execute(
        &self,
        program: PathBuf,
        args: &[String],
        cancel: &Cancel,
        on_output: &mut dyn FnMut(Stream, &[u8]),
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

        let mut repetition = Repetition::new(Instant::now());
        let mut outcome = cancel.with_child(|stop| {
            self.supervisor.run(&job, stop, &mut |stream, bytes| {
                on_output(stream, bytes);
                let is_looping = repetition.push(bytes, Instant::now());
                if is_looping {
                    stop.cancel();
                }
            })
        })?;

        if outcome.termination == Termination::Cancelled {
            if cancel.is_cancelled() {
                return Err(JudgeError::Cancelled);
            }
            // The caller didn't cancel, so the command was stopped for looping.
            outcome.termination = Termination::TooMuchOutput;
        }
        Ok(outcome)
    }

    /// Describes a failed command by its output.
    ///
    /// # Errors
    /// Fails if the output shows that the machine is at fault.
    pub(super) fn command_failed(
        &self,
        outcome: &Outcome,
        text: &str,
    ) -> Result<Diagnostic, EnvironmentError> {
        if let Some(remedy) = resource_remedy(text) {
            let last = text.lines().last().unwrap_or_default().trim();
            let what = format!("the project could not be built: {last}");
            return Err(EnvironmentError::new(what, remedy));
        }

        // The starters' `build.py` only knows that pip failed, and not why.
        if let Some(error) = registries::pip_error(text) {
            return Err(error);
        }

        let lines: Vec<&str> = text.trim().lines().collect();
        if outcome.termination == UNAVAILABLE
            && let [.., what, remedy] = lines[..]
        {
            return Err(EnvironmentError::new(what, remedy));
        }
        if let Some(error) = go::download_error(text).or_else(|| registries::npm_or_uv_error(text))
        {
            return Err(error);
        }

        let command = self.config.build.join(" ");
        if outcome.termination == Termination::TooMuchOutput {
            let mut message = format!(
                "`{command}` doesn't stop writing, so it was stopped. Is it stuck in a loop, or \
                 watching for changes? If it's only slow, make it print less. Its last lines were:"
            );
            for line in &lines[lines.len().saturating_sub(ENDLESS_OUTPUT_LINES)..] {
                message += &format!("\n{line:.ENDLESS_LINE_CHARS$}");
            }
            return Ok(error(message, None));
        }

        let how = match outcome.termination {
            Termination::TimedOut => "did not finish",
            _ => "failed",
        };
        let mut message = format!("`{command}` {how}:\n{}", text.trim());
        // pip says the same about a misspelled name as about an index that lacks the package.
        if text.contains("No matching distribution") || text.contains("--require-hashes") {
            message += "\nIf the requirement is correct, check the settings in `pip config list`";
            message += &format!("{}.", shell_settings(&["PIP_"]));
        }
        Ok(error(message, None))
    }
}

/// Creates an error message. With `project`, it points at that directory's `backlings.toml`.
pub(super) fn error(rendered: String, project: Option<&str>) -> Diagnostic {
    Diagnostic {
        level: Level::Error,
        rendered,
        location: project.map(|dir| Location::new(CONFIG, 1).with_column(1).under(dir)),
    }
}
