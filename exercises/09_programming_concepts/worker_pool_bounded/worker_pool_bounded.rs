//! # Worker pool with backpressure and graceful shutdown
//!
//! A service offloads its expensive work to a small thread pool. The backlog must be bounded, a
//! panicking job must not kill a worker, and shutdown must not leave any caller blocked.
//!
//! 1. `workers` threads run the jobs in FIFO order, and up to `queue` additional jobs can wait.
//!    Both numbers are at least 1. Idle workers sleep.
//! 2. When the queue is full, `submit` blocks until there is room, and `try_submit` returns `Full`.
//! 3. `Ticket::wait` blocks until the job finishes and returns its value, or `Panicked`. The worker
//!    survives a panic. A job runs even if its ticket is dropped.
//! 4. Once `shutdown` has started, both submit methods return `ShutDown`. A blocked `submit`
//!    returns it immediately.
//! 5. `Drain` runs the queued jobs. `Discard` doesn't, and their tickets immediately report
//!    `Discarded`.
//! 6. `shutdown` returns after all workers have exited. It is called exactly once. Its report
//!    counts every job that the pool ever accepted.
//!
//! Example: there is one worker and a queue of size 1. Job a is running, b is queued, and
//! `try_submit(c)` returns `Full`. `shutdown(Discard)` waits for a and reports 1 done and 1
//! discarded.
//!
//! Before you start: jobs have different return types. What type can a single queue hold?
//!
//! How it's tested: the tests block jobs to see which ones run and which ones wait, and race
//! submissions against shutdown.
//!
//! Use the locks, atomics and threads from `shuttle` instead of `std`. They have the same API, and
//! they let the tests control which thread runs next.

use shuttle::sync::{Arc, Condvar, Mutex, mpsc};
use shuttle::thread::{self, JoinHandle};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mode {
    Drain,
    Discard,
}

#[derive(Debug, PartialEq)]
pub enum Rejected {
    Full,
    ShutDown,
}

#[derive(Debug, PartialEq)]
pub enum JobError {
    Panicked,
    Discarded,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Report {
    pub done: usize,
    pub panicked: usize,
    pub discarded: usize,
}

// The private fields and types below are suggestions.

pub struct Ticket<R>(mpsc::Receiver<Result<R, JobError>>);

pub struct Pool {
    shared: Arc<Shared>,
    queue: usize,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    not_empty: Condvar,
    not_full: Condvar,
}

#[derive(Default)]
struct State {
    /// Each job sends its result to its own ticket and returns whether it ran without panicking.
    jobs: VecDeque<Box<dyn FnOnce() -> bool + Send>>,
    stopping: bool,
    report: Report,
}

impl Pool {
    pub fn new(workers: usize, queue: usize) -> Self {
        todo!("step 1: spawn the workers, each with a loop that takes jobs")
    }

    pub fn submit<R: Send + 'static>(
        &self,
        job: impl FnOnce() -> R + Send + 'static,
    ) -> Result<Ticket<R>, Rejected> {
        todo!("step 2: wait for room, then enqueue the job")
    }

    pub fn try_submit<R: Send + 'static>(
        &self,
        job: impl FnOnce() -> R + Send + 'static,
    ) -> Result<Ticket<R>, Rejected> {
        todo!("step 3: enqueue the job without blocking")
    }

    pub fn shutdown(&self, mode: Mode) -> Report {
        todo!("step 4: stop accepting jobs, wake all waiters and join the workers")
    }
}

impl<R> Ticket<R> {
    pub fn wait(self) -> Result<R, JobError> {
        todo!("step 5: wait for the result, and handle the case where none is sent")
    }
}

#[cfg(test)]
mod tests;
