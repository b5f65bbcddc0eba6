//! Runs `docker` or `podman`.
//!
//! These commands don't run under the supervisor, because it would kill the helper processes that
//! Podman leaves running for a container, and give a canceled build no chance to clean up.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use backlings_base::supervise::{self, Cancel};
use backlings_judge::EnvironmentError;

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
const BUILD_TIMEOUT: Duration = Duration::from_secs(3600);
/// How long an interrupted command may take to clean up.
const INTERRUPT_TIMEOUT: Duration = Duration::from_secs(30);
/// How many bytes to keep from the end of a command's output.
const KEPT_OUTPUT: u64 = 128 << 10;

/// The command-line client of a container engine.
pub(super) struct Client {
    pub(super) program: Program,
    env: Vec<(&'static str, String)>,
}

impl Client {
    pub(super) fn new(program: Program) -> Self {
        let env = Vec::new();
        Self { program, env }
    }

    pub(super) fn env(mut self, name: &'static str, value: &str) -> Self {
        self.env.push((name, value.into()));
        self
    }

    pub(super) fn is_podman(&self) -> bool {
        self.program.name == tool::PODMAN.name()
    }

    /// Runs a short command. It can't be canceled, so it never creates anything after the cleanup.
    pub(super) fn run(&self, args: &[&str]) -> Result<Step, Stop> {
        self.step(args, &mut self.command(args), TIMEOUT, &Cancel::new())
    }

    /// Runs a build in `dir`.
    pub(super) fn build(&self, args: &[&str], dir: &Path, cancel: &Cancel) -> Result<Step, Stop> {
        let mut command = self.command(args);
        #[cfg(unix)]
        if self.is_podman() {
            ignore_hangups(&mut command);
        }
        self.step(args, command.current_dir(dir), BUILD_TIMEOUT, cancel)
    }

    /// Returns the standard output of a short command that only fails if the engine has a problem.
    pub(super) fn query(&self, args: &[&str]) -> Result<String, Stop> {
        let run = || -> io::Result<String> {
            let out = tempfile::tempfile()?;
            let err = tempfile::tempfile()?;
            let status = execute(&mut self.command(args), &out, &err, TIMEOUT, &Cancel::new())?;
            if status.success() {
                read_end(&out)
            } else {
                Err(io::Error::other(read_end(&err)?))
            }
        };
        run().map_err(|error| self.failure(args, &error))
    }

    fn step(
        &self,
        args: &[&str],
        command: &mut Command,
        timeout: Duration,
        cancel: &Cancel,
    ) -> Result<Step, Stop> {
        let step = tempfile::tempfile().and_then(|log| {
            let passed = execute(command, &log, &log, timeout, cancel)?.success();
            Ok(Step::new(self.line(args), passed, read_end(&log)?))
        });
        if cancel.is_cancelled() {
            return Err(Stop::Cancelled);
        }
        step.map_err(|error| self.failure(args, &error))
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

    fn failure(&self, args: &[&str], error: &io::Error) -> Stop {
        let name = self.program.name;
        Stop::Environment(EnvironmentError::new(
            format!("`{name} {}` failed: {error}", args[0]),
            format!("start the engine, and check that `{name} run` works without sudo"),
        ))
    }
}

/// Runs a command. Its output goes to files, because a helper process could keep a pipe open.
fn execute(
    command: &mut Command,
    out: &File,
    err: &File,
    timeout: Duration,
    cancel: &Cancel,
) -> io::Result<ExitStatus> {
    command.stdout(out.try_clone()?).stderr(err.try_clone()?);
    let started = Instant::now();
    let mut child = supervise::start(command)?;

    let status = wait(&mut child, timeout, cancel);

    let seconds = started.elapsed().as_secs_f64();
    match &status {
        Ok(status) => log::info!("PID {}: {status} after {seconds:.3} s", child.id()),
        Err(error) => log::info!("PID {}: {error} after {seconds:.3} s", child.id()),
    }

    status
}

/// Waits for a child. After a timeout or a cancellation, it is interrupted and then killed.
fn wait(child: &mut Child, timeout: Duration, cancel: &Cancel) -> io::Result<ExitStatus> {
    if let Ok(Some(status)) = poll(timeout, cancel, || Ok(child.try_wait().transpose())) {
        return status;
    }

    // Whether or not the child exits in time, the result is a timeout.
    let _ = poll(INTERRUPT_TIMEOUT, &Cancel::new(), || {
        #[cfg(unix)]
        hang_up(child);
        Ok(child.try_wait().transpose())
    });

    child.kill()?;
    child.wait()?;
    Err(io::ErrorKind::TimedOut.into())
}

/// Sends SIGHUP, which makes Podman end a `RUN` command and remove the build's containers. After
/// SIGINT or SIGTERM, it leaves them behind.
#[cfg(unix)]
fn hang_up(child: &Child) {
    // SAFETY: `killpg` takes no pointers. The child hasn't been reaped, so the group is still its own.
    unsafe { libc::killpg(child.id().cast_signed(), libc::SIGHUP) };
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
