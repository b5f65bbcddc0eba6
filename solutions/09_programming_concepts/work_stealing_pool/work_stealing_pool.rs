use shuttle::sync::{Arc, Condvar, Mutex};
use shuttle::thread::{self, JoinHandle};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

// The private fields and types are suggestions.

type Job = Box<dyn FnOnce(&Worker) + Send>;

pub struct ThreadPool {
    shared: Arc<Shared>,
    threads: Vec<JoinHandle<()>>,
}

pub struct Worker {
    shared: Arc<Shared>,
    index: usize,
}

#[derive(Default)]
struct Shared {
    queue: Mutex<VecDeque<Job>>,
    deques: Vec<Mutex<VecDeque<Job>>>,
    news: Mutex<News>,
    changed: Condvar,
}

#[derive(Clone, Copy, Default)]
struct News {
    /// Incremented on every event that a sleeping worker might be waiting for.
    count: u64,
    unfinished: usize,
    stopping: bool,
}

impl Shared {
    /// Applies a change and wakes all sleeping workers, so that they check their conditions again.
    fn announce(&self, change: impl FnOnce(&mut News)) {
        let mut news = self.news.lock().unwrap();
        change(&mut news);
        news.count += 1;
        self.changed.notify_all();
    }

    fn push(&self, queue: &Mutex<VecDeque<Job>>, job: Job) {
        // Count and enqueue the job under one lock, so that it can't finish before it is counted
        // and a worker can't wake up before the job is in the queue.
        self.announce(|news| {
            news.unfinished += 1;
            queue.lock().unwrap().push_back(job);
        });
    }
}

impl ThreadPool {
    /// `workers` is at least 1.
    pub fn new(workers: usize) -> Self {
        let shared = Arc::new(Shared {
            deques: (0..workers).map(|_| Mutex::default()).collect(),
            ..Shared::default()
        });

        let threads = (0..workers)
            .map(|index| {
                let worker = Worker {
                    shared: shared.clone(),
                    index,
                };
                thread::spawn(move || {
                    // A running job may spawn more, so empty queues aren't enough to exit.
                    worker.work_until(&|news| news.stopping && news.unfinished == 0)
                })
            })
            .collect();
        Self { shared, threads }
    }

    pub fn spawn(&self, job: impl FnOnce(&Worker) + Send + 'static) {
        self.shared.push(&self.shared.queue, Box::new(job));
    }

    pub fn shutdown(self) {
        self.shared.announce(|news| news.stopping = true);
        for thread in self.threads {
            thread.join().expect("workers catch panics");
        }
    }
}

impl Worker {
    pub fn spawn(&self, job: impl FnOnce(&Worker) + Send + 'static) {
        self.shared
            .push(&self.shared.deques[self.index], Box::new(job));
    }

    pub fn join<A, B: Send + 'static>(
        &self,
        a: impl FnOnce(&Worker) -> A,
        b: impl FnOnce(&Worker) -> B + Send + 'static,
    ) -> (A, B) {
        let result_slot = Arc::new(Mutex::new(None));
        let b_slot = result_slot.clone();
        self.spawn(move |worker| {
            let result = catch_unwind(AssertUnwindSafe(|| b(worker)));
            *b_slot.lock().unwrap() = Some(result);
        });

        // Catch a panic in `a`, because `b` has to finish before `join` unwinds.
        let a = catch_unwind(AssertUnwindSafe(|| a(self)));

        // Run other jobs while waiting. If every worker just blocked here, none would be left to
        // run `b`.
        self.work_until(&|_| result_slot.lock().unwrap().is_some());
        let b = result_slot.lock().unwrap().take().expect("b has finished");

        match (a, b) {
            (Ok(a), Ok(b)) => (a, b),
            (Err(payload), _) | (_, Err(payload)) => resume_unwind(payload),
        }
    }

    fn find_job(&self) -> Option<Job> {
        let Shared { queue, deques, .. } = &*self.shared;

        // The newest job's data is most likely still in the CPU's cache. The lock is released
        // before stealing, or two thieves could deadlock.
        let own = deques[self.index].lock().unwrap().pop_back();
        if own.is_some() {
            return own;
        }

        // Try the shared queue, and then steal. A deque's oldest job tends to be its largest in
        // divide-and-conquer work.
        let others = deques[self.index + 1..].iter().chain(&deques[..self.index]);
        std::iter::once(queue)
            .chain(others)
            .find_map(|jobs| jobs.lock().unwrap().pop_front())
    }

    fn work_until(&self, done: &dyn Fn(News) -> bool) {
        loop {
            // Read this before searching, so that any event during the search keeps this worker
            // awake.
            let seen = *self.shared.news.lock().unwrap();
            if done(seen) {
                return;
            }

            if let Some(job) = self.find_job() {
                // A job that panics must not kill its worker.
                catch_unwind(AssertUnwindSafe(|| job(self))).ok();
                self.shared.announce(|news| news.unfinished -= 1);
            } else {
                // Sleep only if nothing has happened since the search began.
                let news = self.shared.news.lock().unwrap();
                if news.count == seen.count {
                    drop(self.shared.changed.wait(news));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;
