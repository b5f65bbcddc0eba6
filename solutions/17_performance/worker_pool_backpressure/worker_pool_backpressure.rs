use shuttle::sync::{Condvar, Mutex, mpsc};
use shuttle::thread::{self, JoinHandle};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

#[derive(Debug, PartialEq)]
pub struct JobLost;

pub enum Refused<F> {
    Full(F),
    Closed(F),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Mode {
    Drain,
    Abort,
}

pub struct Handle<T>(mpsc::Receiver<T>);

impl<T> Handle<T> {
    /// Provided.
    pub fn join(self) -> Result<T, JobLost> {
        self.0.recv().map_err(|_| JobLost)
    }
}

/// A job bundled with the code that sends its result, so that all jobs have the same type.
type Task = Box<dyn FnOnce() + Send>;

#[derive(Default)]
struct State {
    queue: VecDeque<Task>,
    closed: bool,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    not_empty: Condvar,
    not_full: Condvar,
}

impl Shared {
    /// Waits for a task. Returns `None` once the pool is closed and its queue is empty.
    fn next(&self) -> Option<Task> {
        let mut state = self.state.lock().unwrap();
        // Use a loop, because another worker may take the task first.
        while state.queue.is_empty() && !state.closed {
            state = self.not_empty.wait(state).unwrap();
        }

        let task = state.queue.pop_front()?;
        self.not_full.notify_one();
        Some(task)
    }
}

pub struct WorkerPool {
    shared: Arc<Shared>,
    capacity: usize,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

impl WorkerPool {
    pub fn new(workers: usize, capacity: usize) -> Self {
        let shared = Arc::new(Shared::default());
        let threads = (0..workers)
            .map(|_| {
                let shared = Arc::clone(&shared);
                thread::spawn(move || {
                    while let Some(task) = shared.next() {
                        task();
                    }
                })
            })
            .collect();
        Self {
            shared,
            capacity,
            threads: Mutex::new(threads),
        }
    }

    pub fn submit<T, F>(&self, job: F) -> Result<Handle<T>, Refused<F>>
    where
        T: Send + 'static,
        F: FnOnce() -> T + Send + 'static,
    {
        let mut state = self.shared.state.lock().unwrap();
        // Backpressure: a full queue slows down the caller instead of using more memory.
        while state.queue.len() >= self.capacity && !state.closed {
            state = self.shared.not_full.wait(state).unwrap();
        }
        self.offer(&mut state, job)
    }

    pub fn try_submit<T, F>(&self, job: F) -> Result<Handle<T>, Refused<F>>
    where
        T: Send + 'static,
        F: FnOnce() -> T + Send + 'static,
    {
        self.offer(&mut self.shared.state.lock().unwrap(), job)
    }

    /// Queues a job without waiting, or returns it to the caller.
    fn offer<T, F>(&self, state: &mut State, job: F) -> Result<Handle<T>, Refused<F>>
    where
        T: Send + 'static,
        F: FnOnce() -> T + Send + 'static,
    {
        if state.closed {
            return Err(Refused::Closed(job));
        }
        if state.queue.len() >= self.capacity {
            return Err(Refused::Full(job));
        }

        let (sender, receiver) = mpsc::channel();
        state.queue.push_back(Box::new(move || {
            // Catch a panic, so that it doesn't kill the worker. `sender` is then dropped without
            // sending, so the handle gets `JobLost`.
            if let Ok(result) = catch_unwind(AssertUnwindSafe(job)) {
                _ = sender.send(result);
            }
        }));
        self.shared.not_empty.notify_one();
        Ok(Handle(receiver))
    }

    pub fn shutdown(&self, mode: Mode) {
        let mut state = self.shared.state.lock().unwrap();
        state.closed = true;
        let aborted_jobs = match mode {
            Mode::Drain => VecDeque::new(),
            Mode::Abort => std::mem::take(&mut state.queue),
        };
        drop(state);

        // Dropping a job runs the caller's code, so do it outside the lock.
        drop(aborted_jobs);

        // Wake both the idle workers and the blocked submitters, so that they see `closed`.
        self.shared.not_empty.notify_all();
        self.shared.not_full.notify_all();
        for worker in self.threads.lock().unwrap().drain(..) {
            worker.join().expect("workers catch panics from jobs");
        }
    }
}

#[cfg(test)]
mod tests;
