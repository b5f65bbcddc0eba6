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

/// A handle to a job's result.
pub struct Ticket<R>(mpsc::Receiver<Result<R, JobError>>);

/// A fixed-size thread pool. Call `shutdown` before dropping it, or its workers wait forever.
pub struct Pool {
    shared: Arc<Shared>,
    /// The maximum number of jobs that can wait.
    capacity: usize,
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

/// The two forms of backpressure.
#[derive(PartialEq)]
enum WhenFull {
    Block,
    Reject,
}

impl Pool {
    /// Starts `workers` threads, with room for `queue` waiting jobs.
    pub fn new(workers: usize, queue: usize) -> Self {
        let shared = Arc::new(Shared::default());
        let threads = (0..workers)
            .map(|_| {
                let shared = shared.clone();
                thread::spawn(move || shared.run_worker())
            })
            .collect();

        Self {
            shared,
            capacity: queue,
            threads: Mutex::new(threads),
        }
    }

    /// Queues a job, and blocks while the queue is full.
    pub fn submit<R: Send + 'static>(
        &self,
        job: impl FnOnce() -> R + Send + 'static,
    ) -> Result<Ticket<R>, Rejected> {
        self.enqueue(job, WhenFull::Block)
    }

    /// Queues a job, or returns `Full` instead of blocking.
    pub fn try_submit<R: Send + 'static>(
        &self,
        job: impl FnOnce() -> R + Send + 'static,
    ) -> Result<Ticket<R>, Rejected> {
        self.enqueue(job, WhenFull::Reject)
    }

    /// Stops accepting jobs, and waits until every worker has exited.
    pub fn shutdown(&self, mode: Mode) -> Report {
        let mut state = self.shared.state.lock().unwrap();
        state.stopping = true;
        let discarded = match mode {
            Mode::Drain => VecDeque::new(),
            Mode::Discard => std::mem::take(&mut state.jobs),
        };
        state.report.discarded += discarded.len();
        drop(state);

        // Dropping a job drops its sender, which makes its ticket report `Discarded`.
        drop(discarded);
        // Wake both the idle workers and the blocked submitters, so that they see `stopping`.
        self.shared.not_empty.notify_all();
        self.shared.not_full.notify_all();

        for thread in self.threads.lock().unwrap().drain(..) {
            thread.join().expect("workers catch panics");
        }
        self.shared.state.lock().unwrap().report
    }

    fn enqueue<R: Send + 'static>(
        &self,
        job: impl FnOnce() -> R + Send + 'static,
        when_full: WhenFull,
    ) -> Result<Ticket<R>, Rejected> {
        let mut state = self.shared.state.lock().unwrap();
        while !state.stopping && state.jobs.len() >= self.capacity {
            if when_full == WhenFull::Reject {
                return Err(Rejected::Full);
            }
            state = self.shared.not_full.wait(state).unwrap();
        }

        // Check and push under the same lock, or a job could be queued after the workers have
        // exited.
        if state.stopping {
            return Err(Rejected::ShutDown);
        }

        // The wrapper hides the result type, so that one queue can hold every kind of job.
        let (sender, receiver) = mpsc::channel();
        state.jobs.push_back(Box::new(move || {
            let result = catch_unwind(AssertUnwindSafe(job)).map_err(|_| JobError::Panicked);
            let succeeded = result.is_ok();
            // This fails only if the caller has dropped the ticket.
            let _ = sender.send(result);
            succeeded
        }));
        self.shared.not_empty.notify_one();
        Ok(Ticket(receiver))
    }
}

impl Shared {
    fn run_worker(&self) {
        let mut state = self.state.lock().unwrap();
        loop {
            state = self
                .not_empty
                .wait_while(state, |state| state.jobs.is_empty() && !state.stopping)
                .unwrap();
            let Some(job) = state.jobs.pop_front() else {
                // The pool is stopping, and the queue is drained.
                return;
            };
            self.not_full.notify_one();

            // Run the job without the lock, or the workers would run one at a time.
            drop(state);
            let succeeded = job();

            state = self.state.lock().unwrap();
            if succeeded {
                state.report.done += 1;
            } else {
                state.report.panicked += 1;
            }
        }
    }
}

impl<R> Ticket<R> {
    /// Blocks until the job has finished or been discarded.
    pub fn wait(self) -> Result<R, JobError> {
        self.0.recv().unwrap_or(Err(JobError::Discarded))
    }
}

#[cfg(test)]
mod tests;
