#[cfg(target_os = "linux")]
pub mod events;
#[cfg(all(test, target_os = "linux"))]
mod sandbox;
#[cfg(target_os = "linux")]
pub mod sys;

pub const GRACE: u64 = 30_000;
const FIRST_BACKOFF: u64 = 100;
const MAX_BACKOFF: u64 = 10_000;

pub fn backoff(failures: u32) -> u64 {
    match failures {
        0 => 0,
        // The eighth delay would exceed the maximum, and a much larger shift would overflow.
        1..=7 => FIRST_BACKOFF << (failures - 1),
        _ => MAX_BACKOFF,
    }
}

// The calls you need, from `sys.rs` and `events.rs`:
//
// ```text
// sys::fork(|| code)           runs the closure in a child, and returns the child's PID
// sys::kill(pid, signal)
// sys::try_reap()              (PID, wait status) of a child that has exited, or None
// sys::set_blocked(&signals)   blocks these signals and unblocks all others
// Signals::new(&signals)       also blocks them; `take()` returns a pending one, or None
// Channel::default()           `send(number)` in one process, `take()` in another
// poll(&[a.fd(), b.fd()])      sleeps until one of the descriptors is readable
// ```
#[cfg(target_os = "linux")]
pub mod linux {
    use super::events::{Channel, Clock, Signals, my_pid, poll};
    use super::sys::{self, Pid, SIGCHLD, SIGHUP, SIGKILL, SIGTERM};
    use super::{GRACE, backoff};
    use std::collections::BTreeMap;
    use std::net::{TcpListener, TcpStream};
    use std::os::fd::AsRawFd;

    /// The application. Only workers call these methods.
    pub trait App {
        /// Loads the configuration. This may take a long time or crash the worker.
        fn start(&self, generation: u32);
        fn serve(&self, stream: TcpStream);
    }

    /// Runs in a worker and returns its exit code. The worker reports that it is ready by
    /// sending its PID to `ready`.
    fn run_worker(listener: &TcpListener, app: &impl App, generation: u32, ready: &Channel) -> u8 {
        // The worker inherits the master's blocked signals, but SIGTERM must kill it during
        // startup.
        sys::set_blocked(&[]);
        app.start(generation);

        // From here on, SIGTERM is blocked and only checked between connections, so it never
        // interrupts a request.
        let stop = Signals::new(&[SIGTERM]);
        ready.send(my_pid());
        while stop.take().is_none() {
            match listener.accept() {
                Ok((stream, _)) => app.serve(stream),
                // The listener is non-blocking, so sleep until there is a connection or a signal.
                Err(_) => poll(&[stop.fd(), listener.as_raw_fd()]),
            }
        }
        0
    }

    #[derive(Clone, Copy, Debug, PartialEq)]
    enum State {
        Starting { failures: u32 },
        Ready,
        Draining { deadline: u64 },
        Killed,
    }

    #[derive(Debug)]
    struct Worker {
        generation: u32,
        state: State,
    }

    /// A worker that is due to be forked, with the number of consecutive failed starts in its slot.
    #[derive(Clone, Copy, Debug)]
    struct ScheduledStart {
        at: u64,
        failures: u32,
    }

    #[derive(Debug, Default)]
    struct Pool {
        size: usize,
        generation: u32,
        stopping: bool,
        workers: BTreeMap<Pid, Worker>,
        scheduled: Vec<ScheduledStart>,
    }

    impl Pool {
        /// Begins a new generation, which replaces any starts that were scheduled for the old one.
        fn reload(&mut self, now: u64) {
            self.generation += 1;
            let start = ScheduledStart {
                at: now,
                failures: 0,
            };
            self.scheduled = vec![start; self.size];
        }

        fn mark_ready(&mut self, pid: Pid) {
            // A worker that is already draining must not go back to being ready.
            if let Some(worker) = self.workers.get_mut(&pid)
                && let State::Starting { .. } = worker.state
            {
                worker.state = State::Ready;
            }
        }

        /// Schedules a replacement, unless the worker belongs to an older generation.
        fn exited(&mut self, pid: Pid, now: u64) {
            if let Some(worker) = self.workers.remove(&pid)
                && worker.generation == self.generation
            {
                // Back off only after a failed start, so that a bad configuration doesn't cause a
                // fork loop.
                let failures = match worker.state {
                    State::Starting { failures } => failures + 1,
                    _ => 0,
                };
                self.scheduled.push(ScheduledStart {
                    at: now + backoff(failures),
                    failures,
                });
            }
        }

        /// Drains the workers that are no longer needed, and kills those that are out of time.
        fn retire(&mut self, now: u64) {
            // The old generation keeps serving until the whole new one is ready.
            let ready = self.workers.values().filter(|worker| {
                worker.generation == self.generation && worker.state == State::Ready
            });
            let is_replaced = ready.count() == self.size;

            for (&pid, worker) in &mut self.workers {
                let is_unneeded =
                    self.stopping || (is_replaced && worker.generation < self.generation);
                match worker.state {
                    State::Starting { .. } | State::Ready if is_unneeded => {
                        sys::kill(pid, SIGTERM);
                        worker.state = State::Draining {
                            deadline: now + GRACE,
                        };
                    }
                    State::Draining { deadline } if now >= deadline => {
                        sys::kill(pid, SIGKILL);
                        worker.state = State::Killed;
                    }
                    _ => {}
                }
            }
        }
    }

    /// `listener` is non-blocking, and `size` is at least 1. The kernel sends SIGCHLD when a
    /// child exits. Use `clock.now()` for the time, and include `clock.fd()` when you call
    /// `poll`.
    pub fn run_master(listener: &TcpListener, size: usize, app: &impl App, clock: &mut Clock) {
        let signals = Signals::new(&[SIGCHLD, SIGHUP, SIGTERM]);
        let ready = Channel::default();
        let mut pool = Pool {
            size,
            ..Pool::default()
        };
        pool.reload(0);

        loop {
            let now = clock.now();

            while let Some(signal) = signals.take() {
                match signal {
                    SIGHUP => pool.reload(now),
                    SIGTERM => pool.stopping = true,
                    _ => {}
                }
            }
            // Several exits can produce a single SIGCHLD, so reap until none is left.
            let mut exited = Vec::new();
            while let Some((pid, _)) = sys::try_reap() {
                exited.push(pid);
            }

            // Read the ready reports after reaping, so that they include every worker that became
            // ready before it exited. Such a worker doesn't count as a failed start.
            while let Some(pid) = ready.take() {
                pool.mark_ready(pid);
            }
            for pid in exited {
                pool.exited(pid, now);
            }

            if pool.stopping {
                pool.scheduled.clear();
            }
            for ScheduledStart { failures, .. } in
                pool.scheduled.extract_if(.., |start| start.at <= now)
            {
                let generation = pool.generation;
                let pid = sys::fork(|| run_worker(listener, app, generation, &ready));
                pool.workers.insert(
                    pid,
                    Worker {
                        generation,
                        state: State::Starting { failures },
                    },
                );
            }

            pool.retire(now);
            if pool.stopping && pool.workers.is_empty() {
                return;
            }

            poll(&[signals.fd(), ready.fd(), clock.fd()]);
        }
    }
}

#[cfg(test)]
mod tests;
