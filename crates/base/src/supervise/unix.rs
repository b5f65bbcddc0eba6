//! Runs a job on Unix: starts a reaper, reads the job's output, and closes the control socket when
//! the job must end.

use std::io;
use std::os::fd::OwnedFd;
use std::path::Path;
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, poll};
use rustix::io::Errno;

use super::cancel::Cancel;
use super::capture::HeadTailBuffer;
use super::error::SuperviseError;
use super::job::{GRACE_PERIOD, Job, KILL_TIMEOUT};
use super::launch::Launch;
use super::outcome::{ExitKind, LimitExceeded, Outcome, Stream, Termination};
use super::pause::pause_since;
use super::poll_timeout::time_until;
use super::reaper::handle::{ControlSocket, Reaper};
use super::reaper::protocol::ReaperMessage;
use super::reaper::tree::MEASURABLE;
use super::sandbox::Policy;

/// The size of one read, which matches a pipe's capacity.
const CHUNK_SIZE: usize = 64 << 10;

/// A pause only shows as a wait that ends late, so no wait is longer than this.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// Runs `job` under a reaper started from the executable `reaper`. See [`super::Supervisor::run`].
pub(super) fn run(
    reaper: &Path,
    policy: Option<&Policy>,
    launch: Launch,
    job: &Job,
    cancel: &Cancel,
    sink: &mut dyn FnMut(Stream, &[u8]),
) -> Result<Outcome, SuperviseError> {
    let start = Instant::now();
    let (mut reaper, pipes) = Reaper::start(reaper, policy, launch, job)?;

    // Closing the socket is enough to end a job, so cancellation doesn't have to wait for this
    // thread to wake up.
    let control = reaper.control().clone();
    let registration = cancel.on_cancel(move || control.close());

    let mut running = RunningJob::new(job, start, pipes, sink);
    let watched = running.watch(&mut reaper);

    // The order matters: the waker signals the reaper by PID, and that PID may be reused once the
    // reaper has been waited for.
    drop(registration);
    drop(reaper);

    watched?;
    Ok(running.outcome())
}

/// The program's stdout or stderr.
struct OutputPipe {
    stream: Stream,
    /// `None` after end of file.
    pipe: Option<OwnedFd>,
    kept: HeadTailBuffer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The program is running. This phase may last until [`Limits::wall`](super::Limits::wall).
    Running,
    /// The program has exited, and leftover processes have [`GRACE_PERIOD`] to exit too.
    Exited,
    /// The socket was closed or a limit was exceeded, and the reaper has [`KILL_TIMEOUT`] to kill
    /// everything.
    Closed,
}

/// The state of a running job.
struct RunningJob<'a> {
    job: &'a Job,
    start: Instant,
    sink: &'a mut dyn FnMut(Stream, &[u8]),
    outputs: [OutputPipe; 2],
    buffer: Vec<u8>,
    written: u64,
    /// How the program ended, if it ended on its own.
    exit: Option<ExitKind>,
    /// Why we killed the job, if we did.
    reason: Option<Termination>,
    /// The number of leftover processes, set once all processes are gone.
    left_behind: Option<usize>,
    cpu: Duration,
    phase: Phase,
    /// The deadline of the current phase, if it has one.
    deadline: Option<Instant>,
    /// How long this process has been paused since the job started.
    paused: Duration,
}

impl<'a> RunningJob<'a> {
    fn new(
        job: &'a Job,
        start: Instant,
        pipes: [(Stream, OwnedFd); 2],
        sink: &'a mut dyn FnMut(Stream, &[u8]),
    ) -> Self {
        let outputs = pipes.map(|(stream, pipe)| OutputPipe {
            stream,
            pipe: Some(pipe),
            kept: HeadTailBuffer::new(job.limits.kept_output),
        });

        Self {
            job,
            start,
            sink,
            outputs,
            buffer: vec![0; CHUNK_SIZE],
            written: 0,
            exit: None,
            reason: None,
            left_behind: None,
            cpu: Duration::ZERO,
            phase: Phase::Running,
            deadline: start.checked_add(job.limits.wall),
            paused: Duration::ZERO,
        }
    }

    /// Monitors the job until all of its processes are gone.
    fn watch(&mut self, reaper: &mut Reaper) -> Result<(), SuperviseError> {
        let read_error =
            |source| SuperviseError::io("cannot read the output of a program; try again", source);

        loop {
            let [control_ready, stdout_ready, stderr_ready] =
                self.wait(reaper.control()).map_err(read_error)?;

            // Read messages first, so that a program that exited in time isn't reported as timed
            // out just because we were slow.
            if control_ready {
                self.receive(reaper)?;
            }
            // Only the reaper's final message has this count.
            if self.left_behind.is_some() {
                break;
            }

            for (output, is_ready) in [stdout_ready, stderr_ready].into_iter().enumerate() {
                if is_ready {
                    self.read(output).map_err(read_error)?;
                }
            }
            self.advance_phase(reaper)?;
        }

        // All writers are gone, so drain the pipes.
        for output in 0..self.outputs.len() {
            while self.read(output).map_err(read_error)? {}
        }
        Ok(())
    }

    /// Waits until the socket or a pipe is readable, or the phase's deadline passes.
    fn wait(&mut self, control: &ControlSocket) -> io::Result<[bool; 3]> {
        let latest = Instant::now() + MAX_WAIT;
        let due = self
            .deadline
            .map_or(latest, |deadline| deadline.min(latest));
        let ready = self.wait_until(due, control);

        let pause = pause_since(latest, Instant::now());
        self.paused += pause;
        self.deadline = self.deadline.and_then(|it| it.checked_add(pause));
        ready
    }

    fn wait_until(&self, due: Instant, control: &ControlSocket) -> io::Result<[bool; 3]> {
        let timeout = time_until(due);
        // A closed stream gets a placeholder with no events. Reading it anyway is harmless.
        let fd = |output: usize| match &self.outputs[output].pipe {
            Some(pipe) => PollFd::new(pipe, PollFlags::IN),
            None => PollFd::new(control, PollFlags::empty()),
        };
        let mut fds = [PollFd::new(control, PollFlags::IN), fd(0), fd(1)];
        match poll(&mut fds, timeout.as_ref()) {
            Ok(_) => Ok(fds.map(|fd| !fd.revents().is_empty())),
            Err(Errno::INTR) => Ok([false; 3]),
            Err(error) => Err(error.into()),
        }
    }

    /// Handles the reaper's messages.
    fn receive(&mut self, reaper: &mut Reaper) -> Result<(), SuperviseError> {
        let messages = reaper.receive().map_err(|source| {
            reaper.kill_program();
            let program = self.job.program.display();
            SuperviseError::io(
                format!("the process supervising `{program}` was killed; try again"),
                source,
            )
        })?;

        for message in messages {
            self.handle(message)?;
        }

        Ok(())
    }

    fn handle(&mut self, message: ReaperMessage) -> Result<(), SuperviseError> {
        match message {
            ReaperMessage::ScratchFailed(errno) => {
                let parent = self.job.scratch.clone().unwrap_or_default();
                let source = io::Error::from_raw_os_error(errno);
                return Err(SuperviseError::no_scratch(&parent, source));
            }
            ReaperMessage::SpawnFailed(errno) => {
                let source = io::Error::from_raw_os_error(errno);
                return Err(SuperviseError::starting(
                    &self.job.program,
                    &self.job.dir,
                    source,
                ));
            }
            ReaperMessage::Started(_) => {}
            ReaperMessage::Exited(exit) => {
                self.exit = Some(exit);
                if self.phase == Phase::Running {
                    self.enter(Phase::Exited, GRACE_PERIOD);
                }
            }
            ReaperMessage::Exceeded(exceeded) => {
                self.reason = Some(Termination::Exceeded(exceeded));
                self.enter(Phase::Closed, KILL_TIMEOUT);
            }
            ReaperMessage::CpuTime(time) => self.cpu = time,
            ReaperMessage::Finished(left_behind) => {
                self.left_behind = Some(usize::try_from(left_behind).unwrap_or(0));
            }
        }

        Ok(())
    }

    /// Reads one chunk. Returns whether more may be available.
    fn read(&mut self, output: usize) -> io::Result<bool> {
        let output = &mut self.outputs[output];
        let Some(pipe) = &output.pipe else {
            return Ok(false);
        };

        match rustix::io::read(pipe, &mut self.buffer[..]) {
            Ok(0) => {
                output.pipe = None;
                Ok(false)
            }
            Ok(length) => {
                let chunk = &self.buffer[..length];
                self.written += length as u64;
                output.kept.push(chunk);
                (self.sink)(output.stream, chunk);
                Ok(true)
            }
            Err(Errno::INTR) => Ok(true),
            Err(Errno::AGAIN) => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// Moves to the next phase if the current one is over.
    fn advance_phase(&mut self, reaper: &mut Reaper) -> Result<(), SuperviseError> {
        let is_past = |deadline: Instant| deadline <= Instant::now();
        if self.phase == Phase::Running && self.deadline.is_some_and(is_past) {
            // Some of the elapsed time may not count against the limit, which extends the deadline.
            self.deadline = self
                .start
                .checked_add(self.job.limits.wall + self.paused + reaper.free_time());
        }

        let is_late = self.deadline.is_some_and(is_past);
        let has_too_much_output = self.written > self.job.limits.max_output;
        let all_closed = self.outputs.iter().all(|output| output.pipe.is_none());

        match self.phase {
            Phase::Running if has_too_much_output => self.reason = Some(Termination::TooMuchOutput),
            Phase::Running if is_late => self.reason = Some(Termination::TimedOut),
            Phase::Exited if is_late || all_closed || has_too_much_output => {}
            Phase::Closed if is_late => {
                reaper.abandon();
                let what = format!(
                    "cannot kill all processes started by `{}`; use `ps` to find the remaining ones",
                    self.job.program.display()
                );
                return Err(SuperviseError::io(what, io::ErrorKind::TimedOut.into()));
            }
            _ => return Ok(()),
        }

        reaper.control().close();
        self.enter(Phase::Closed, KILL_TIMEOUT);
        Ok(())
    }

    fn enter(&mut self, phase: Phase, length: Duration) {
        self.phase = phase;
        self.deadline = Instant::now().checked_add(length);
    }

    fn outcome(self) -> Outcome {
        let termination = match self.exit {
            // This takes priority, so that the result doesn't depend on the race between the last
            // write and the exit.
            _ if self.written > self.job.limits.max_output => Termination::TooMuchOutput,
            // Where the reaper can't enforce the CPU limit, the kernel does it with this signal.
            Some(ExitKind::Signal(libc::SIGXCPU)) if !MEASURABLE => {
                Termination::Exceeded(LimitExceeded::Cpu(self.cpu))
            }
            Some(exit) => Termination::Exited(exit),
            // Only `Cancel` closes the socket without recording a reason.
            None => self.reason.unwrap_or(Termination::Cancelled),
        };

        let [stdout, stderr] = self.outputs.map(|output| output.kept.finish());
        Outcome {
            termination,
            stdout,
            stderr,
            wall: self.start.elapsed(),
            cpu: self.cpu,
            left_behind: self.left_behind.unwrap_or(0),
        }
    }
}
