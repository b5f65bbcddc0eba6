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

use super::protocol::ReaperMessage;
use super::{ReaperArgs, protocol};
use crate::supervise::spawn::start;
use crate::supervise::startups::{self, Startups};
use crate::supervise::{Job, Launch, Sandbox, Stream, SuperviseError, scratch};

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
    /// Asks the reaper to kill the job.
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
        sandbox: Option<&Sandbox>,
        launch: Launch,
        job: &Job,
    ) -> Result<(Self, [(Stream, OwnedFd); 2]), SuperviseError> {
        let pipe_error = |source| {
            SuperviseError::io("cannot create pipes for a child process; try again", source)
        };
        let (ours, theirs) = UnixStream::pair().map_err(pipe_error)?;
        ours.set_nonblocking(true).map_err(pipe_error)?;
        // The path must be absolute because the reaper has a different working directory.
        let parent = job
            .scratch
            .as_deref()
            .map(std::path::absolute)
            .transpose()
            .map_err(pipe_error)?;
        let scratch = parent.as_deref().map(scratch::name_in);
        let mut command = Command::new(program);
        command
            .arg0("backlings")
            .args(ReaperArgs::encode(job, scratch.clone(), sandbox, launch))
            .current_dir(&job.dir)
            .stdin(OwnedFd::from(theirs))
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .process_group(0);
        if sandbox.is_some() {
            command
                .env_clear()
                .envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
        }
        if let Some(path) = &scratch {
            command.envs(scratch::VARIABLES.map(|name| (name, path)));
        }
        let startup_log = startups::log(launch, scratch.as_deref());
        command.envs(startup_log.iter().map(|log| (startups::VARIABLE, log)));
        for (name, value) in &job.env {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        let mut process = start(&mut command).map_err(|source| {
            let blamed = if job.dir.is_dir() {
                program
            } else {
                &job.program
            };
            SuperviseError::starting(blamed, &job.dir, source)
        })?;
        let pipes = (process.stdout.take(), process.stderr.take());
        let control = ControlSocket {
            socket: Arc::new(ours),
            reaper: Pid::from_child(&process),
        };
        let reaper = Self {
            process,
            control,
            program: None,
            scratch,
            startup_log,
            pending: Vec::new(),
            abandoned: false,
        };
        let (Some(out), Some(err)) = pipes else {
            return Err(pipe_error(io::ErrorKind::BrokenPipe.into()));
        };
        let pipes = [(Stream::Out, out.into()), (Stream::Err, err.into())];
        for (_, pipe) in &pipes {
            set_nonblocking(pipe).map_err(pipe_error)?;
        }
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
        let _ = self.process.wait();
        // The reaper has already removed it, unless the reaper was killed.
        if let Some(path) = &self.scratch {
            scratch::remove(path);
        }
    }
}

fn set_nonblocking(pipe: &OwnedFd) -> io::Result<()> {
    fcntl_setfl(pipe, fcntl_getfl(pipe)? | OFlags::NONBLOCK)?;
    Ok(())
}
