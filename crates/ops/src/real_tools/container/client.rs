//! Runs `docker`, `podman`, `kind` or `kubectl`.
//!
//! These commands don't run under the supervisor, because it would kill the helper processes that
//! Podman leaves running for a container, and give a canceled build no chance to clean up.

use std::ffi::OsString;
use std::fmt::Display;
use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use backlings_base::supervise::{self, Cancel};
use backlings_base::text::one_line;
use backlings_judge::EnvironmentError;
use tempfile::NamedTempFile;

use super::poll::poll;
use crate::real_tools::report::Step;
use crate::real_tools::stop::Stop;
use crate::real_tools::tool::{self, Program};

/// The variables that an engine needs to find its images and to pull others, in either case. None
/// of them selects a host.
const INHERITED: [&str; 15] = [
    "CONTAINERS_REGISTRIES_CONF",
    "CONTAINERS_STORAGE_CONF",
    "DBUS_SESSION_BUS_ADDRESS",
    "DOCKER_CONFIG",
    "HOME",
    "HTTPS_PROXY",
    "HTTP_PROXY",
    "NO_PROXY",
    "PATH",
    "SSL_CERT_FILE",
    "TMPDIR",
    "USER",
    "XDG_CONFIG_HOME",
    "XDG_DATA_HOME",
    "XDG_RUNTIME_DIR",
];

const TIMEOUT: Duration = Duration::from_secs(120);
/// The limit for building or copying an image.
const LONG_TIMEOUT: Duration = Duration::from_secs(3600);
/// How long an interrupted command may take to clean up.
const INTERRUPT_TIMEOUT: Duration = Duration::from_secs(30);
/// How many bytes to keep from the end of a command's output.
const KEPT_OUTPUT: u64 = 1 << 20;

/// The command-line client of a container engine or a cluster.
pub(in crate::real_tools) struct Client {
    pub(in crate::real_tools) program: Program,
    env: Vec<(&'static str, OsString)>,
    /// What to suggest if a command fails through no fault of the learner's.
    remedy: String,
}

impl Client {
    pub(super) fn new(program: Program) -> Self {
        Self {
            program,
            env: Vec::new(),
            remedy: String::new(),
        }
    }

    pub(super) fn env(mut self, name: &'static str, value: impl Into<OsString>) -> Self {
        self.env.push((name, value.into()));
        self
    }

    pub(super) fn with_remedy(self, remedy: String) -> Self {
        Self { remedy, ..self }
    }

    /// Returns a client for a program that runs this one by name, and has to reach the same engine.
    pub(super) fn caller(&self, program: Program) -> Self {
        let path = std::env::var_os("PATH").unwrap_or_default();
        let own_dir = self.program.path.parent().map(Path::to_path_buf);
        let dirs = own_dir.into_iter().chain(std::env::split_paths(&path));

        let client = Self {
            program,
            env: self.env.clone(),
            remedy: self.remedy.clone(),
        };
        match std::env::join_paths(dirs) {
            Ok(path) => client.env("PATH", path),
            Err(_) => client,
        }
    }

    pub(super) fn is_podman(&self) -> bool {
        self.program.name == tool::PODMAN.name()
    }

    /// Runs a short command. It can't be canceled, so it never creates anything after the cleanup.
    pub(super) fn run(&self, args: &[&str]) -> Result<Step, Stop> {
        let command = &mut self.command(args);
        self.step(args, command, TIMEOUT, &Cancel::new(), &|_| {})
    }

    /// Runs a build in `dir`. `on_output` gets the end of the output so far, several times a second.
    pub(super) fn build(
        &self,
        args: &[&str],
        dir: &Path,
        cancel: &Cancel,
        on_output: &dyn Fn(&str),
    ) -> Result<Step, Stop> {
        let mut command = self.command(args);
        command.current_dir(dir);
        #[cfg(unix)]
        if self.is_podman() {
            ignore_hangups(&mut command);
        }
        self.step(args, &mut command, LONG_TIMEOUT, cancel, on_output)
    }

    /// Runs a command that copies an image, and only fails if the machine has a problem.
    pub(super) fn transfer(&self, args: &[&str], cancel: &Cancel) -> Result<(), Stop> {
        let step = self.step(args, &mut self.command(args), LONG_TIMEOUT, cancel, &|_| {})?;
        if step.passed {
            return Ok(());
        }

        let remedy = "Check the free disk space, and that the cluster is running.";
        let what = self.describe_failure(args, one_line(&step.output));
        Err(EnvironmentError::new(what, remedy).into())
    }

    /// Returns the standard output of a short command that only fails if the machine has a problem.
    pub(super) fn query(&self, args: &[&str]) -> Result<String, Stop> {
        let run = || -> io::Result<String> {
            let out = tempfile::tempfile()?;
            let err = tempfile::tempfile()?;
            let child = spawn(&mut self.command(args), &out, &err)?;
            if self.wait(child, TIMEOUT, &Cancel::new(), &|| {})?.success() {
                return read_end(&out);
            }

            // kubectl logs each retry before its actual error.
            let errors = read_end(&err)?;
            let last_error = errors.lines().next_back().unwrap_or("no output");
            Err(io::Error::other(last_error))
        };
        run().map_err(|error| self.failure(args, error))
    }

    fn step(
        &self,
        args: &[&str],
        command: &mut Command,
        timeout: Duration,
        cancel: &Cancel,
        on_output: &dyn Fn(&str),
    ) -> Result<Step, Stop> {
        let step = NamedTempFile::new().and_then(|log| {
            // The child shares the offset of the first handle, so reading needs another.
            let reader = log.reopen()?;
            let log = log.into_file();
            let report_output = || on_output(&read_end(&reader).unwrap_or_default());

            let child = spawn(command, &log, &log)?;
            let passed = self.wait(child, timeout, cancel, &report_output)?.success();
            Ok(Step::new(self.line(args), passed, read_end(&reader)?))
        });
        if cancel.is_cancelled() {
            return Err(Stop::Cancelled);
        }
        step.map_err(|error| self.failure(args, error))
    }

    /// Waits for a child, and calls `meanwhile` whenever it finds it still running.
    fn wait(
        &self,
        mut child: Child,
        timeout: Duration,
        cancel: &Cancel,
        meanwhile: &dyn Fn(),
    ) -> io::Result<ExitStatus> {
        let started = Instant::now();
        let exit = poll(timeout, cancel, || {
            let status = child.try_wait().transpose();
            if status.is_none() {
                meanwhile();
            }
            Ok(status)
        });
        let status = match exit {
            Ok(Some(status)) => status,
            _ => self
                .interrupt(&mut child)
                .and(Err(io::ErrorKind::TimedOut.into())),
        };

        let seconds = started.elapsed().as_secs_f64();
        match &status {
            Ok(status) => log::info!("PID {}: {status} after {seconds:.3} s", child.id()),
            Err(error) => log::info!("PID {}: {error} after {seconds:.3} s", child.id()),
        }

        status
    }

    /// Asks a child to exit, and kills it if it doesn't.
    fn interrupt(&self, child: &mut Child) -> io::Result<()> {
        // It makes no difference to the caller whether the child exits in time.
        let _ = poll(INTERRUPT_TIMEOUT, &Cancel::new(), || {
            #[cfg(unix)]
            self.hang_up(child);
            Ok(child.try_wait().transpose())
        });

        child.kill()?;
        child.wait()?;
        Ok(())
    }

    /// Sends SIGHUP, which makes Podman end a `RUN` command and remove the build's containers. After
    /// SIGINT or SIGTERM, it leaves them behind.
    #[cfg(unix)]
    fn hang_up(&self, child: &Child) {
        // Podman forwards the signal, which must not kill the commands that it runs to end the container.
        // The others don't, so their whole process group gets it.
        let pid = child.id().cast_signed();
        let target = if self.is_podman() { pid } else { -pid };

        // SAFETY: `kill` takes no pointers. The child hasn't been reaped, so the ID is still its own.
        unsafe { libc::kill(target, libc::SIGHUP) };
    }

    fn command(&self, args: &[&str]) -> Command {
        let inherited = std::env::vars_os()
            .filter(|(name, _)| INHERITED.iter().any(|it| name.eq_ignore_ascii_case(it)));
        let mut command = Command::new(&self.program.path);
        command.args(args).stdin(Stdio::null());
        command.env_clear().envs(inherited).envs(self.env.clone());

        // Ctrl-C only reaches backlings, so pressing it again doesn't interrupt the cleanup.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command
    }

    pub(super) fn line(&self, args: &[&str]) -> String {
        format!("{} {}", self.program.name, args.join(" "))
    }

    /// Returns the environment error for a command that has failed.
    pub(super) fn failure(&self, args: &[&str], error: impl Display) -> Stop {
        EnvironmentError::new(self.describe_failure(args, error), &self.remedy).into()
    }

    fn describe_failure(&self, args: &[&str], error: impl Display) -> String {
        format!("`{} {}` failed: {error}", self.program.name, args[0])
    }
}

/// Starts a command. Its output goes to files, because a helper process could keep a pipe open.
fn spawn(command: &mut Command, out: &File, err: &File) -> io::Result<Child> {
    command.stdout(out.try_clone()?).stderr(err.try_clone()?);
    supervise::start(command)
}

/// Podman only handles SIGHUP during a `RUN` command. This keeps the signal from killing it at other
/// times, so a canceled build stops at its next `RUN`.
#[cfg(unix)]
fn ignore_hangups(command: &mut Command) {
    use std::os::unix::process::CommandExt as _;

    // SAFETY: the closure only makes a system call, and installs no handler.
    unsafe {
        command.pre_exec(|| {
            libc::signal(libc::SIGHUP, libc::SIG_IGN);
            Ok(())
        });
    }
}

fn read_end(mut file: &File) -> io::Result<String> {
    let start = file.metadata()?.len().saturating_sub(KEPT_OUTPUT);
    file.seek(SeekFrom::Start(start))?;
    let mut bytes = Vec::new();
    file.take(KEPT_OUTPUT).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).trim().into())
}
