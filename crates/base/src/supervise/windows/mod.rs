//! Runs a job on Windows: starts the program in a job object, reads each output stream on its own
//! thread, and kills all processes when the job must end.

mod job_object;

use std::io::{self, Read};
use std::os::windows::process::CommandExt as _;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

use windows_sys::Win32::System::Threading::{CREATE_NEW_PROCESS_GROUP, CREATE_SUSPENDED};

use super::cancel::Cancel;
use super::capture::HeadTailBuffer;
use super::error::SuperviseError;
use super::job::{GRACE_PERIOD, Job, KILL_TIMEOUT};
use super::launch::Launch;
use super::monitor::UsageMonitor;
use super::outcome::{ExitKind, Outcome, Stream, Termination};
use super::sandbox::Policy;
use super::{scratch, spawn};
use job_object::JobObject;

/// How often to check whether the program has exited. There is no way to wait for the exit and for
/// output at the same time.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Microsoft's linker may start a server process, which it shares with every other build that has
/// the same value in this variable. Each job gets its own value, so that killing the job's
/// processes can't break another build.
const PDB_SERVER_VARIABLE: &str = "_MSPDBSRV_ENDPOINT_";

/// The size of one read, in bytes.
const CHUNK_SIZE: usize = 64 << 10;

/// How many chunks may be queued for the sink.
const QUEUE_CAPACITY: usize = 4;

/// An event that wakes the main loop.
enum Event {
    Chunk(Stream, Vec<u8>),
    /// A stream reached end of file.
    End,
    Cancelled,
}

/// Runs `job` without a reaper. See [`super::Supervisor::run`].
pub(super) fn run(
    _reaper: &Path,
    _policy: Option<&Policy>,
    _launch: Launch,
    job: &Job,
    cancel: &Cancel,
    sink: &mut dyn FnMut(Stream, &[u8]),
) -> Result<Outcome, SuperviseError> {
    let start = Instant::now();
    let (send, events) = sync_channel(QUEUE_CAPACITY);
    let running = Running::start(job, &send)?;

    // If the queue is full, the loop wakes up anyway.
    let waker = send.clone();
    let _registration = cancel.on_cancel(move || {
        let _ = waker.try_send(Event::Cancelled);
    });

    RunningJob {
        job,
        running,
        events,
        sink,
        kept: [(); 2].map(|()| HeadTailBuffer::new(job.limits.kept_output)),
        open: 2,
        written: 0,
    }
    .watch(start, cancel)
}

/// A running program and its scratch directory. Dropping it kills the program and its descendants,
/// and removes the directory.
struct Running {
    child: Child,
    job_object: JobObject,
    /// This is dropped last, because Windows can't delete a directory that is in use.
    _scratch: Option<Scratch>,
}

struct Scratch(std::path::PathBuf);

impl Drop for Scratch {
    fn drop(&mut self) {
        scratch::remove(&self.0);
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.job_object.kill();
        // The program isn't in the job object if adding it failed.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Running {
    fn start(job: &Job, send: &SyncSender<Event>) -> Result<Self, SuperviseError> {
        let mut command = Command::new(&job.program);
        command.args(&job.args).current_dir(&job.dir);
        command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .env(PDB_SERVER_VARIABLE, scratch::name_in(Path::new("")))
            // In its own process group, the program doesn't receive Ctrl-C.
            .creation_flags(CREATE_SUSPENDED | CREATE_NEW_PROCESS_GROUP);

        let scratch = job.scratch.as_deref().map(make_scratch).transpose()?;
        if let Some(Scratch(path)) = &scratch {
            command.envs(scratch::VARIABLES.map(|name| (name, path)));
            if job.works_in_scratch() {
                command.current_dir(path);
            }
        }
        job.apply_env(&mut command);

        let job_object_error = |source| {
            let program = job.program.display();
            let what = format!("cannot put `{program}` in a Windows job object; try again");
            SuperviseError::io(what, source)
        };
        let job_object = JobObject::new(job.limits.memory).map_err(job_object_error)?;
        let child = spawn::start_unlogged(&mut command)
            .map_err(|source| SuperviseError::starting(&job.program, &job.dir, source))?;

        let mut running = Self {
            child,
            job_object,
            _scratch: scratch,
        };
        running
            .job_object
            .add_and_resume(&running.child)
            .map_err(job_object_error)?;

        let out = running.child.stdout.take();
        let err = running.child.stderr.take();
        for (stream, pipe) in [
            (
                Stream::Out,
                out.map(|pipe| Box::new(pipe) as Box<dyn Read + Send>),
            ),
            (
                Stream::Err,
                err.map(|pipe| Box::new(pipe) as Box<dyn Read + Send>),
            ),
        ] {
            let Some(pipe) = pipe else { continue };
            let send = send.clone();
            thread::Builder::new()
                .name("backlings-output".into())
                .spawn(move || forward(stream, pipe, &send))
                .map_err(|source| {
                    SuperviseError::io(
                        "cannot start a thread to read a program's output; try again",
                        source,
                    )
                })?;
        }

        Ok(running)
    }
}

fn make_scratch(parent: &Path) -> Result<Scratch, SuperviseError> {
    let absolute = std::path::absolute(parent);
    let created = absolute
        .map(|parent| scratch::name_in(&parent))
        .and_then(|path| scratch::create(&path).map(|()| path));
    created
        .map(Scratch)
        .map_err(|source| SuperviseError::no_scratch(parent, source))
}

/// Forwards a stream until it ends or the receiver is dropped.
fn forward(stream: Stream, mut pipe: impl Read, send: &SyncSender<Event>) {
    let mut buffer = vec![0; CHUNK_SIZE];
    while let Ok(read @ 1..) = pipe.read(&mut buffer) {
        if send
            .send(Event::Chunk(stream, buffer[..read].to_vec()))
            .is_err()
        {
            return;
        }
    }
    let _ = send.send(Event::End);
}

struct RunningJob<'a> {
    job: &'a Job,
    running: Running,
    events: Receiver<Event>,
    sink: &'a mut dyn FnMut(Stream, &[u8]),
    kept: [HeadTailBuffer; 2],
    /// The number of streams that are still open.
    open: usize,
    written: u64,
}

impl RunningJob<'_> {
    fn watch(mut self, start: Instant, cancel: &Cancel) -> Result<Outcome, SuperviseError> {
        let mut termination = self.wait_for_termination(start, cancel)?;
        let mut left_behind = 0;
        if let Termination::Exited(_) = termination {
            self.read_until(GRACE_PERIOD, |job| job.flooded() || job.is_empty());
            left_behind = self.running.job_object.processes().len();
        }

        self.running.job_object.kill();
        if !self.read_until(KILL_TIMEOUT, Self::is_empty) {
            let what = format!(
                "cannot kill all processes started by `{}`; use Task Manager to find the \
                 remaining ones",
                self.job.program.display()
            );
            return Err(SuperviseError::io(what, io::ErrorKind::TimedOut.into()));
        }

        // All writers are gone, so drain the pipes.
        self.read_until(KILL_TIMEOUT, |job| job.open == 0);
        if self.flooded() {
            termination = Termination::TooMuchOutput;
        }

        let cpu = self.running.job_object.cpu_time();
        drop(self.running);
        let [stdout, stderr] = self.kept.map(HeadTailBuffer::finish);
        Ok(Outcome {
            termination,
            stdout,
            stderr,
            wall: start.elapsed(),
            cpu,
            left_behind,
        })
    }

    /// Monitors the job until the program exits or must be killed.
    fn wait_for_termination(
        &mut self,
        start: Instant,
        cancel: &Cancel,
    ) -> Result<Termination, SuperviseError> {
        let limits = self.job.limits;
        let mut monitor = UsageMonitor::new(limits.memory, limits.cpu);
        loop {
            let until_sample = monitor.next().map_or(POLL_INTERVAL, |next| {
                next.saturating_duration_since(Instant::now())
            });
            self.handle_next_event(until_sample.min(POLL_INTERVAL));

            return Ok(if let Some(exit) = self.exit()? {
                Termination::Exited(exit)
            } else if cancel.is_cancelled() {
                Termination::Cancelled
            } else if self.flooded() {
                Termination::TooMuchOutput
            } else if let Some(exceeded) = monitor.sample(&self.running.job_object) {
                Termination::Exceeded(exceeded)
            } else if start.elapsed() >= limits.wall {
                Termination::TimedOut
            } else {
                continue;
            });
        }
    }

    /// Reads output until `done` returns true. Returns false if `timeout` passes first.
    fn read_until(&mut self, timeout: Duration, done: impl Fn(&Self) -> bool) -> bool {
        let start = Instant::now();
        while !done(self) {
            if start.elapsed() >= timeout {
                return false;
            }
            self.handle_next_event(POLL_INTERVAL);
        }
        true
    }

    /// Returns whether all of the job's processes are gone.
    fn is_empty(&self) -> bool {
        self.running.job_object.processes().is_empty()
    }

    fn flooded(&self) -> bool {
        self.written > self.job.limits.max_output
    }

    fn exit(&mut self) -> Result<Option<ExitKind>, SuperviseError> {
        let status = self.running.child.try_wait();
        let status = status
            .map_err(|source| SuperviseError::io("cannot wait for a program; try again", source))?;
        Ok(status.map(|status| ExitKind::Code(status.code().unwrap_or(-1))))
    }

    /// Handles the next event, if one arrives before the timeout.
    fn handle_next_event(&mut self, within: Duration) {
        match self.events.recv_timeout(within) {
            Ok(Event::Chunk(stream, chunk)) => {
                self.written += chunk.len() as u64;
                self.kept[usize::from(stream == Stream::Err)].push(&chunk);
                (self.sink)(stream, &chunk);
            }
            Ok(Event::End) => self.open -= 1,
            // `run` holds a sender, so the channel never disconnects.
            Ok(Event::Cancelled) | Err(_) => {}
        }
    }
}
