//! The parent's handle to a reaper: starts it, reads its messages, and stops it by closing the
//! control socket.

use std::io::{self, Read as _};
use std::net::Shutdown;
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use rustix::fs::{OFlags, fcntl_getfl, fcntl_setfl};
use rustix::process::{Pid, Signal, kill_process, kill_process_group};

use super::args::ReaperArgs;
use super::protocol::{self, ReaperMessage};
use crate::logging::LogError as _;
use crate::supervise::error::SuperviseError;
use crate::supervise::job::Job;
use crate::supervise::launch::Launch;
use crate::supervise::outcome::Stream;
use crate::supervise::sandbox::{Level, Policy};
use crate::supervise::scratch;
use crate::supervise::spawn::start_unlogged;
use crate::supervise::startups::{self, Startups};

/// The parent's end of the control socket.
#[derive(Clone)]
pub struct ControlSocket {
    socket: Arc<UnixStream>,
    reaper: Pid,
}

impl AsFd for ControlSocket {
    /// Becomes readable when [`Reaper::receive`] has something to read.
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.socket.as_fd()
    }
}

impl ControlSocket {
    /// Asks the reaper to kill the job. Errors are ignored, because they mean that it has exited.
    pub fn close(&self) {
        let _ = self.socket.shutdown(Shutdown::Write);
        // The program may have suspended the reaper.
        let _ = kill_process(self.reaper, Signal::CONT);
    }
}

/// A running reaper. Dropping it terminates the reaper and its job.
pub struct Reaper {
    process: Child,
    control: ControlSocket,
    /// The program's PID, which is also its process group ID, while it is known to be running.
    program: Option<Pid>,
    scratch: Option<PathBuf>,
    startup_log: Option<PathBuf>,
    /// The bytes of a partially received message.
    pending: Vec<u8>,
    /// If set, `drop` neither waits for the reaper nor cleans up after it.
    abandoned: bool,
}

impl Reaper {
    /// Starts a reaper, which in turn starts `job`.
    pub fn start(
        program: &Path,
        policy: Option<&Policy>,
        launch: Launch,
        job: &Job,
    ) -> Result<(Self, [(Stream, OwnedFd); 2]), SuperviseError> {
        let (ours, theirs) = UnixStream::pair().map_err(pipe_error)?;
        ours.set_nonblocking(true).map_err(pipe_error)?;

        // The path must be absolute because the reaper has a different working directory.
        let scratch = match &job.scratch {
            Some(parent) => {
                let parent = std::path::absolute(parent).map_err(pipe_error)?;
                Some(scratch::name_in(&parent))
            }
            None => None,
        };

        let mut command = reaper_command(program, policy, launch, job, scratch.as_deref());
        command.stdin(OwnedFd::from(theirs));
        let process = start_unlogged(&mut command).map_err(|source| {
            // A missing directory is the job's problem, so that error names the job's program.
            let blamed = if job.dir.is_dir() {
                program
            } else {
                &job.program
            };
            SuperviseError::starting(blamed, &job.dir, source)
        })?;

        let mut reaper = Self {
            control: ControlSocket {
                socket: Arc::new(ours),
                reaper: Pid::from_child(&process),
            },
            process,
            program: None,
            startup_log: startups::log(launch, scratch.as_deref()),
            scratch,
            pending: Vec::new(),
            abandoned: false,
        };
        let pipes = take_pipes(&mut reaper.process).map_err(pipe_error)?;

        Ok((reaper, pipes))
    }

    pub fn control(&self) -> &ControlSocket {
        &self.control
    }

    /// Returns the wall-clock time so far that doesn't count against the job's limit.
    pub fn free_time(&self) -> Duration {
        Startups::read(self.startup_log.as_deref()).wall
    }

    /// Returns the messages that have arrived. Fails once no more can arrive.
    pub fn receive(&mut self) -> io::Result<Vec<ReaperMessage>> {
        let mut buffer = [0; 64];
        match (&*self.control.socket).read(&mut buffer) {
            Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
            Ok(read) => self.pending.extend_from_slice(&buffer[..read]),
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }

        let mut messages = Vec::new();
        while let Some(&bytes) = self.pending.first_chunk() {
            self.pending.drain(..protocol::SIZE);
            let message = ReaperMessage::decode(bytes).ok_or(io::ErrorKind::InvalidData)?;
            match message {
                ReaperMessage::Started(pid) => self.program = Pid::from_raw(pid),
                // From now on, the PID may be reused by another process.
                ReaperMessage::Exited(_) | ReaperMessage::SpawnFailed(_) => self.program = None,
                _ => {}
            }
            messages.push(message);
        }
        Ok(messages)
    }

    /// Kills the program's process group, which is all we can reach if the reaper itself was
    /// killed.
    pub(crate) fn kill_program(&mut self) {
        if let Some(program) = self.program.take() {
            let _ = kill_process_group(program, Signal::KILL);
        }
    }

    /// Stops waiting for a reaper that is taking too long, and lets it finish on its own.
    pub(crate) fn abandon(&mut self) {
        self.abandoned = true;
    }
}

impl Drop for Reaper {
    fn drop(&mut self) {
        self.control.close();
        if self.abandoned {
            return;
        }

        self.process.wait().log_error("waiting for a reaper");
        // The reaper has already removed it, unless the reaper was killed.
        if let Some(path) = &self.scratch {
            scratch::remove(path);
        }
    }
}

/// Returns the command that starts a reaper, whose directory and environment the job inherits.
fn reaper_command(
    program: &Path,
    policy: Option<&Policy>,
    launch: Launch,
    job: &Job,
    scratch: Option<&Path>,
) -> Command {
    let mut command = Command::new(program);
    command
        .arg0("backlings")
        .args(ReaperArgs::encode(
            job,
            scratch.map(Into::into),
            policy,
            launch,
        ))
        .current_dir(&job.dir)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .process_group(0);

    if policy.is_some_and(|policy| policy.level == Level::Full) {
        command.env_clear();
        if let Some(path) = std::env::var_os("PATH") {
            command.env("PATH", path);
        }
    }
    if let Some(path) = scratch {
        command.envs(scratch::VARIABLES.map(|name| (name, path)));
    }
    if let Some(log) = startups::log(launch, scratch) {
        command.env(startups::VARIABLE, log);
    }
    job.apply_env(&mut command);

    command
}

/// Takes a process's stdout and stderr, and makes them nonblocking.
fn take_pipes(process: &mut Child) -> io::Result<[(Stream, OwnedFd); 2]> {
    let stdout = process.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
    let stderr = process.stderr.take().ok_or(io::ErrorKind::BrokenPipe)?;

    let pipes = [(Stream::Out, stdout.into()), (Stream::Err, stderr.into())];
    for (_, pipe) in &pipes {
        fcntl_setfl(pipe, fcntl_getfl(pipe)? | OFlags::NONBLOCK)?;
    }

    Ok(pipes)
}

fn pipe_error(source: io::Error) -> SuperviseError {
    SuperviseError::io("cannot create pipes for a child process; try again", source)
}
