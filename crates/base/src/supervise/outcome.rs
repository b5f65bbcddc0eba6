//! Describes how a job ended, and what it printed.

use std::time::Duration;

use super::capture::Captured;

/// How a process ended when the supervisor did not kill it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitKind {
    /// The process exited with this code.
    Code(i32),
    /// The process was terminated by this signal.
    Signal(i32),
}

/// The limit that a job exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LimitExceeded {
    /// The job exceeded `Limits::memory` or exhausted the machine's memory. Contains the number
    /// of bytes used.
    Memory(u64),
    /// The job reached `Limits::cpu`. Contains the CPU time used.
    Cpu(Duration),
    /// The job hit the idle timeout. Contains how long it was idle.
    Idle(Duration),
}

/// Why a job ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Termination {
    /// The program ended on its own.
    Exited(ExitKind),
    /// The job was killed when it reached `Limits::wall`.
    TimedOut,
    /// The job was killed for exceeding a resource limit.
    Exceeded(LimitExceeded),
    /// The job wrote more than `Limits::max_output`, and was killed if it was still running.
    TooMuchOutput,
    /// The job was killed by `Cancel::cancel`.
    Cancelled,
}

/// The stream that a chunk of output came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
}

/// The result of running a `Job`.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Why the job ended.
    pub termination: Termination,
    /// Standard output.
    pub stdout: Captured,
    /// Standard error.
    pub stderr: Captured,
    /// The wall-clock time from the call to `Supervisor::run` until the last process ended.
    pub wall: Duration,
    /// The CPU time of all the job's processes. On Unix, only those that were waited for count.
    pub cpu: Duration,
    /// The number of processes that outlived the program and had to be killed. On Unix systems
    /// other than Linux, it is 1 if there were any. It is 0 if the whole job was killed.
    pub left_behind: usize,
}

impl Outcome {
    /// Returns the outcome of a job that was canceled before it started.
    pub(super) fn cancelled() -> Self {
        Self {
            termination: Termination::Cancelled,
            stdout: Captured::default(),
            stderr: Captured::default(),
            wall: Duration::ZERO,
            cpu: Duration::ZERO,
            left_behind: 0,
        }
    }
}
