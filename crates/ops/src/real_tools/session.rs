//! Runs tools in isolation from the learner's configuration, credentials and infrastructure.

use std::ffi::OsString;
use std::fs::{self, TryLockError};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::fs_util::{self, create_parent};
use backlings_base::logging::LogError as _;
use backlings_base::supervise::{self, Cancel, ExitKind, Job, Limits, Supervisor, Termination};
use backlings_course::{File, RuntimeTest};
use backlings_judge::EnvironmentError;
use backlings_judge::external::{cannot_listen, empty_env};
use backlings_offline::Blackhole;

use super::report::{Report, Step};
use super::stop::Stop;
use super::tool::{Program, Tool, Version};

/// There is no CPU limit, because it would also kill a server for being idle.
const LIMITS: Limits = Limits {
    wall: Duration::from_secs(600),
    cpu: None,
    memory: Some(4 << 30),
    file_size: None,
    kept_output: 128 << 10,
    max_output: 64 << 20,
};

/// A command to run in the staging directory.
pub(super) struct Command<'a> {
    pub(super) program: &'a Program,
    args: Vec<String>,
    env: Vec<(String, OsString)>,
}

impl<'a> Command<'a> {
    pub(super) fn new(program: &'a Program, args: &[&str]) -> Self {
        Self {
            program,
            args: args.iter().map(ToString::to_string).collect(),
            env: Vec::new(),
        }
    }

    pub(super) fn arg(mut self, arg: impl Into<String>) -> Self {
        self.args.push(arg.into());
        self
    }

    pub(super) fn env(mut self, name: &str, value: impl Into<OsString>) -> Self {
        self.env.push((name.into(), value.into()));
        self
    }

    fn line(&self) -> String {
        format!("{} {}", self.program.name, self.args.join(" "))
    }
}

/// The state of one check. Its directory is removed when it is dropped.
pub(super) struct Session<'a> {
    pub(super) supervisor: Supervisor,
    pub(super) cancel: &'a Cancel,
    pub(super) on_step: &'a dyn Fn(&str),
    /// What an image has passed so far. Only a stage's verdict uses this.
    pub(super) passed_tests: Vec<RuntimeTest>,
    dir: PathBuf,
    blackhole: Blackhole,
    report: Report,
    /// Keeps other processes out of `dir`.
    _lock: fs::File,
}

impl<'a> Session<'a> {
    /// Creates `dir`, replacing whatever an interrupted check left there.
    pub(super) fn open(
        dir: PathBuf,
        cancel: &'a Cancel,
        on_step: &'a dyn Fn(&str),
    ) -> Result<Self, Stop> {
        let dir = std::path::absolute(&dir).map_err(|error| cannot_write(&dir, &error))?;
        let lock = lock_file(&dir.with_extension("lock"))?;

        supervise::remove_dir(&dir);
        // The directory holds the credentials of the throwaway servers.
        create_private_dir(&dir.join("home"))?;
        create_private_dir(&dir.join("files"))?;

        Ok(Self {
            supervisor: Supervisor::from_current_exe()?,
            cancel,
            on_step,
            passed_tests: Vec::new(),
            dir,
            blackhole: Blackhole::start("Blocked by backlings")
                .map_err(|error| cannot_listen(&error))?,
            report: Report::default(),
            _lock: lock,
        })
    }

    /// Returns the tools' home directory.
    pub(super) fn home(&self) -> PathBuf {
        self.dir.join("home")
    }

    /// Writes a file to the staging directory, which is the tools' working directory.
    pub(super) fn stage(&self, name: &str, contents: impl AsRef<[u8]>) -> Result<(), Stop> {
        write(&self.dir.join("files").join(name), contents.as_ref())
    }

    /// Stages a file under its own name.
    pub(super) fn stage_file(&self, file: &File) -> Result<(), Stop> {
        self.stage(&file.name, &file.bytes)
    }

    /// Writes a file to the tools' home directory and returns its path.
    pub(super) fn configure(&self, name: &str, contents: &str) -> Result<PathBuf, Stop> {
        let path = self.home().join(name);
        write(&path, contents.as_bytes())?;
        Ok(path)
    }

    /// Finds a tool and lists it in the report.
    pub(super) fn require(&mut self, tool: &Tool) -> Result<Program, Stop> {
        let program = self.find(tool)?;
        self.report.tools.push(program.clone());
        Ok(program)
    }

    /// Returns the first installation that works and is recent enough. If there is none, the error
    /// describes the first one that was found.
    pub(super) fn find(&self, tool: &Tool) -> Result<Program, Stop> {
        let mut first_problem = None;
        for program in tool.candidates() {
            match self.probe(tool, program) {
                Err(Stop::Environment(problem)) => first_problem = first_problem.or(Some(problem)),
                result => return result,
            }
        }

        let problem = first_problem.unwrap_or_else(|| {
            let names = tool.executables.join(" or ");
            tool.problem(format!("{names} was not found"))
        });
        Err(Stop::Environment(problem))
    }

    fn probe(&self, tool: &Tool, program: Program) -> Result<Program, Stop> {
        let mut command = Command::new(&program, tool.version_args);
        for (name, value) in tool.env {
            command = command.env(name, value);
        }

        let step = self.run_quietly(&command)?;
        if !step.passed {
            let last = step.output.trim().lines().last().unwrap_or("no output");
            return Err(Stop::Environment(tool.problem(format!(
                "{} doesn't run with a temporary home directory and an empty environment ({last})",
                program.path.display()
            ))));
        }
        Ok(tool.accept(program, Version::find(&step.output))?)
    }

    /// Returns the directory that holds the check's files and its home directory.
    pub(super) fn dir(&self) -> &Path {
        &self.dir
    }

    /// Returns the report so far.
    pub(super) fn report(&mut self) -> &mut Report {
        &mut self.report
    }

    /// Runs a command and records it. The check stops if the command fails.
    pub(super) fn step(&mut self, command: &Command<'_>) -> Result<(), Stop> {
        let step = self.run(command)?;
        self.record(step)
    }

    /// Adds a step to the report. The check stops if the step failed.
    pub(super) fn record(&mut self, step: Step) -> Result<(), Stop> {
        let passed = step.passed;
        self.report.steps.push(step);

        if passed { Ok(()) } else { Err(Stop::Rejected) }
    }

    /// Runs a command without recording it.
    pub(super) fn run(&self, command: &Command<'_>) -> Result<Step, Stop> {
        (self.on_step)(&command.line());
        self.run_quietly(command)
    }

    fn run_quietly(&self, command: &Command<'_>) -> Result<Step, Stop> {
        let line = command.line();
        let job = self.job(command);
        let outcome = self.supervisor.run(&job, self.cancel, &mut |_, _| {})?;

        let why = match outcome.termination {
            Termination::Exited(ExitKind::Code(code)) => {
                let output = outcome.stdout.text() + &outcome.stderr.text();
                let staged = format!("{}{}", job.dir.display(), std::path::MAIN_SEPARATOR);
                return Ok(Step::new(line, code == 0, output.replace(&staged, "")));
            }
            Termination::Cancelled => return Err(Stop::Cancelled),
            Termination::Exited(ExitKind::Signal(signal)) => {
                format!("was killed by signal {signal}")
            }
            Termination::TimedOut => "timed out".into(),
            Termination::Exceeded(_) => "ran out of memory".into(),
            Termination::TooMuchOutput => "printed too much output".into(),
        };

        Err(Stop::Environment(EnvironmentError::new(
            format!("`{line}` {why}"),
            "try again, and reinstall the tool if this keeps happening",
        )))
    }

    /// Returns the job for a command, with an environment that points away from the learner's
    /// configuration and from the network.
    pub(super) fn job(&self, command: &Command<'_>) -> Job {
        let mut env = empty_env();
        let mut set = |name: &str, value: OsString| env.push((name.into(), Some(value)));
        for name in ["HOME", "USERPROFILE", "APPDATA"] {
            set(name, self.home().into());
        }

        for (name, value) in self.blackhole.variables() {
            set(name, value.into());
        }
        let address = self.blackhole.address();
        set("DOCKER_HOST", format!("tcp://{address}").into());
        set("LC_ALL", "C.UTF-8".into());
        set("NO_COLOR", "1".into());

        for (name, value) in &command.env {
            set(name, value.clone());
        }

        Job {
            program: command.program.path.clone(),
            args: command.args.iter().map(OsString::from).collect(),
            dir: self.dir.join("files"),
            env,
            // Terraform creates Unix sockets here, so the path has to be short.
            scratch: Some(std::env::temp_dir()),
            limits: LIMITS,
        }
    }
}

impl Drop for Session<'_> {
    fn drop(&mut self) {
        supervise::remove_dir(&self.dir);
    }
}

fn lock_file(path: &Path) -> Result<fs::File, Stop> {
    let file = create_parent(path)
        .and_then(|()| fs::File::create(path))
        .map_err(|error| cannot_write(path, &error))?;

    let locked = file.try_lock();
    if let Err(TryLockError::WouldBlock) = locked {
        return Err(Stop::Environment(EnvironmentError::new(
            "another backlings process is running the real tool on this exercise",
            "wait for it to finish, then try again",
        )));
    }
    // Some file systems have no locks.
    locked.log_error(format_args!("locking {}", path.display()));

    Ok(file)
}

fn create_private_dir(path: &Path) -> Result<(), Stop> {
    let mut builder = fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);

    builder
        .create(path)
        .map_err(|error| cannot_write(path, &error))
}

fn write(path: &Path, contents: &[u8]) -> Result<(), Stop> {
    fs_util::write(path, contents).map_err(|error| cannot_write(path, &error))
}

fn cannot_write(path: &Path, error: &io::Error) -> Stop {
    Stop::Environment(EnvironmentError::new(
        format!("cannot write {}: {error}", path.display()),
        "check the directory's permissions and the free disk space",
    ))
}
