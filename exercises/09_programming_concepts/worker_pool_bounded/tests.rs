use super::{JobError, Mode, Rejected, Report};
use std::cell::RefCell;
use std::mem::ManuallyDrop;
use std::panic::{self, AssertUnwindSafe};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use turns::{Log, boom, same, settle, start};

type Job = Box<dyn FnOnce() -> usize + Send>;

#[test]
fn jobs_run_and_return_their_outcomes() {
    run_without_shutdown("four jobs on two workers", |pool| {
        let jobs = Jobs::default();
        let slow = pool.submit(jobs.held(1));
        let quick = pool.try_submit(Box::new(|| 2));
        same(
            "a job that runs while another one is blocked",
            quick.map(Ticket::wait),
            Ok(Ok(2)),
        );
        same(
            "a job that panics",
            pool.submit(Box::new(boom)).map(Ticket::wait),
            Ok(Err(JobError::Panicked)),
        );
        same(
            "the job after the panic",
            pool.submit(Box::new(|| 3)).map(Ticket::wait),
            Ok(Ok(3)),
        );

        jobs.freed.add(1);
        same(
            "the job that was blocked",
            slow.map(Ticket::wait),
            Ok(Ok(1)),
        );
    });
}

#[test]
fn ticket_returns_the_job_result() {
    explore(10, "three jobs, then shutdown of an idle pool", || {
        let pool = Pool::new(2, 3);
        settle();
        let tickets = [1_usize, 2, 3].map(|n| {
            pool.try_submit(Box::new(move || n) as Job)
                .expect("expected room for three jobs")
        });
        same(
            "the tickets",
            tickets.map(|ticket| ticket.wait()),
            [Ok(1), Ok(2), Ok(3)],
        );
        settle();
        same("the report", pool.shutdown(Mode::Discard), report(3, 0, 0));
    });
}

#[test]
fn uses_all_workers_and_bounds_the_queue() {
    for (workers, queue) in [(1, 1), (1, 3), (3, 2)] {
        explore(
            8,
            &format!("filling Pool::new({workers}, {queue})"),
            move || {
                let (pool, jobs) = (Arc::new(Pool::new(workers, queue)), Jobs::default());
                let all = workers + queue;
                for n in 0..all {
                    same(
                        "the error from submit",
                        pool.submit(jobs.held(n)).err(),
                        None,
                    );
                }
                settle();
                same(
                    "the running jobs",
                    jobs.started.sorted(),
                    Vec::from_iter(0..workers),
                );
                same(
                    "try_submit with a full queue",
                    pool.try_submit(jobs.held(99)).err(),
                    Some(Rejected::Full),
                );
                let accepted = Log::default();
                for _ in 0..2 {
                    let (pool, job, accepted) = (pool.clone(), jobs.held(all), accepted.clone());
                    start(move || {
                        pool.submit(job).ok();
                        accepted.add(0);
                    })
                    .waits("submit with a full queue");
                }
                jobs.freed.add(0);
                settle();
                same(
                    "blocked submits that return after one job finishes",
                    accepted.all().len(),
                    1,
                );
                same(
                    "the jobs started after one finishes",
                    jobs.started.sorted(),
                    Vec::from_iter(0..=workers),
                );
                (1..=all).for_each(|n| jobs.freed.add(n));
                settle();
                same(
                    "the report, with all tickets dropped",
                    pool.shutdown(Mode::Drain),
                    report(all + 2, 0, 0),
                );
            },
        );
    }
}

#[test]
fn workers_survive_panics() {
    explore(8, "three jobs panic on two workers", || {
        let pool = Pool::new(2, 1);
        for _ in 0..3 {
            same(
                "a job that panics",
                pool.submit(Box::new(boom) as Job)
                    .map(|ticket| ticket.wait()),
                Ok(Err(JobError::Panicked)),
            );
        }
        same(
            "the job after them",
            pool.submit(Box::new(|| 7_usize) as Job)
                .map(|ticket| ticket.wait()),
            Ok(Ok(7)),
        );
        drop(pool.try_submit(Box::new(boom) as Job));
        same(
            "the report, after one more panic whose ticket is dropped",
            pool.shutdown(Mode::Drain),
            report(1, 4, 0),
        );
    });
}

fn shut_down_while_full(mode: Mode) {
    explore(
        8,
        "shutdown while one job is running and two are queued",
        move || {
            let (pool, jobs) = (Arc::new(Pool::new(1, 2)), Jobs::default());
            let [running, queued, _] =
                [0, 1, 2].map(|n| pool.submit(jobs.held(n)).expect("expected a ticket"));
            let queued = start(move || queued.wait());
            let late = [3, 4].map(|n| {
                let (pool, job) = (pool.clone(), jobs.held(n));
                start(move || pool.submit(job).err())
            });
            settle();
            let same_pool = pool.clone();
            let shutdown = start(move || same_pool.shutdown(mode));
            shutdown.waits("shutdown while a job is running");
            for call in late {
                call.gives("a blocked submit at shutdown", Some(Rejected::ShutDown));
            }
            same(
                "try_submit during shutdown",
                pool.try_submit(jobs.held(5)).err(),
                Some(Rejected::ShutDown),
            );
            if mode == Mode::Drain {
                same(
                    "the jobs started while job 0 is running",
                    jobs.started.all(),
                    [0],
                );
                (0..3).for_each(|n| jobs.freed.add(n));
                queued.gives("the ticket of a queued job", Ok(1));
                shutdown.gives("shutdown", report(3, 0, 0));
                same("the order of the jobs", jobs.started.all(), [0, 1, 2]);
            } else {
                queued.gives("the ticket of a queued job", Err(JobError::Discarded));
                jobs.freed.add(0);
                shutdown.gives("shutdown", report(1, 0, 2));
            }
            same("the ticket of the running job", running.wait(), Ok(0));
            same(
                "submit after shutdown",
                pool.submit(jobs.held(5)).err(),
                Some(Rejected::ShutDown),
            );
        },
    );
}

#[test]
fn drain_runs_queued_jobs() {
    shut_down_while_full(Mode::Drain);
}

#[test]
fn discard_resolves_queued_tickets() {
    shut_down_while_full(Mode::Discard);
}

#[test]
fn no_job_is_lost_in_a_race_with_shutdown() {
    for mode in [Mode::Drain, Mode::Discard] {
        explore(50, "three submits race with shutdown", move || {
            let pool = Arc::new(Pool::new(2, 1));
            let calls = [true, false, true].map(|wait| {
                let pool = pool.clone();
                start(move || {
                    let job: Job = Box::new(|| 7);
                    let ticket = if wait {
                        pool.submit(job)
                    } else {
                        pool.try_submit(job)
                    };
                    ticket.map(|ticket| ticket.wait())
                })
            });
            let got = pool.shutdown(mode);
            let ends = calls.map(|call| call.result("submit and wait, after shutdown"));
            let accepted = ends.iter().flatten().count();
            let done = if mode == Mode::Drain {
                accepted
            } else {
                ends.iter().flatten().flatten().count()
            };
            same(
                &format!("the report of {mode:?} for {ends:?}"),
                got,
                report(done, 0, accepted - done),
            );
        });
    }
}

#[test]
fn try_submit_fills_the_same_queue() {
    explore(
        20,
        "job 0 is running, job 1 is queued, and two callers try to add job 2",
        || {
            let (pool, jobs) = (Arc::new(Pool::new(1, 2)), Jobs::default());
            (0..2).for_each(|n| drop(pool.submit(jobs.held(n))));
            settle();
            for _ in 0..2 {
                let (pool, job) = (pool.clone(), jobs.held(2));
                start(move || pool.try_submit(job).err());
            }
            settle();
            (0..3).for_each(|n| jobs.freed.add(n));
            pool.shutdown(Mode::Drain);
            same(
                "the jobs that ran, with a queue of 2",
                jobs.started.all(),
                [0, 1, 2],
            );
        },
    );
}

#[test]
fn shutdown_waits_for_every_worker() {
    for mode in [Mode::Drain, Mode::Discard] {
        explore(6, "one of three workers is busy", move || {
            let (pool, jobs) = (Pool::new(3, 1), Jobs::default());
            drop(pool.submit(jobs.held(0)));
            settle();
            let shutdown = start(move || pool.shutdown(mode));
            shutdown.waits("shutdown while a job is running");
            jobs.freed.add(0);
            shutdown.gives("shutdown", report(1, 0, 0));
        });
    }
}

#[test]
fn each_free_slot_unblocks_one_submit() {
    explore(
        3,
        "two jobs finish while the queue is full and two submits are blocked",
        || {
            let (pool, jobs) = (Arc::new(Pool::new(1, 2)), Jobs::default());
            for n in [0, 0, 1] {
                drop(pool.submit(jobs.held(n)));
            }
            let calls = [2, 2].map(|n| {
                let (pool, job) = (pool.clone(), jobs.held(n));
                start(move || pool.submit(job).err())
            });
            settle();
            jobs.freed.add(0);
            for call in calls {
                call.gives("one of two submits, with two free slots", None);
            }
            (1..3).for_each(|n| jobs.freed.add(n));
            pool.shutdown(Mode::Drain);
            same("the order of the jobs", jobs.started.all(), [0, 0, 1, 2, 2]);
        },
    );
    explore(
        20,
        "try_submit and a blocked submit compete for the same slot",
        || {
            let (pool, jobs) = (Arc::new(Pool::new(1, 1)), Jobs::default());
            (0..2).for_each(|n| drop(pool.submit(jobs.held(n))));
            let (same_pool, job) = (pool.clone(), jobs.held(1));
            let call = start(move || same_pool.submit(job).err());
            settle();
            jobs.freed.add(0);
            jobs.started.wait_for(1);
            if pool.try_submit(jobs.held(1)).is_ok() {
                call.waits("submit, after try_submit took the only slot");
            }
            jobs.freed.add(1);
            call.gives("submit with room", None);
            pool.shutdown(Mode::Drain);
        },
    );
    explore(
        12,
        "four jobs finish while the queue is full and four submits are blocked",
        || {
            let (pool, jobs) = (Arc::new(Pool::new(4, 4)), Jobs::default());
            (0..8).for_each(|n| drop(pool.submit(jobs.held(n / 4))));
            let calls = [1; 4].map(|n| {
                let (pool, job) = (pool.clone(), jobs.held(n));
                start(move || pool.submit(job).err())
            });
            settle();
            jobs.freed.add(0);
            for call in calls {
                call.gives("one of four submits, with four free slots", None);
            }
            jobs.freed.add(1);
            pool.shutdown(Mode::Drain);
        },
    );
}

#[test]
fn no_worker_idles_while_a_job_is_queued() {
    explore(
        16,
        "three workers get three jobs, and three more before Drain",
        || {
            let (pool, jobs) = (Pool::new(3, 3), Jobs::default());
            settle();
            for n in 0..2 {
                for _ in 0..3 {
                    let ticket = if turns::seed() <= 8 {
                        pool.try_submit(jobs.held(n))
                    } else {
                        pool.submit(jobs.held(n))
                    };
                    same("the error with room in the queue", ticket.err(), None);
                }
                settle();
                same("running jobs", jobs.started.all().len(), 3);
            }
            let shutdown = start(move || pool.shutdown(Mode::Drain));
            settle();
            jobs.freed.add(0);
            settle();
            same(
                "jobs started after three have finished",
                jobs.started.all().len(),
                6,
            );
            jobs.freed.add(1);
            shutdown.gives("shutdown", report(6, 0, 0));
        },
    );
}

thread_local! {
    /// The calls that haven't returned yet. All of a scenario's threads share this list, because
    /// they run on one OS thread.
    static PENDING: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

fn track<T>(name: &'static str, call: impl FnOnce() -> T) -> T {
    PENDING.with_borrow_mut(|pending| pending.push(name));
    let result = call();
    PENDING.with_borrow_mut(|pending| {
        if let Some(index) = pending.iter().position(|&other| other == name) {
            pending.remove(index);
        }
    });
    result
}

/// Runs `scenario` under `runs` interleavings. After a deadlock, reports which calls are blocked.
#[track_caller]
fn explore(runs: u64, story: &str, scenario: impl Fn() + Send + Sync + 'static) {
    let scenario = move || {
        PENDING.take();
        scenario();
    };
    let run = AssertUnwindSafe(|| turns::explore(runs, story, scenario));
    let Err(failure) = panic::catch_unwind(run) else {
        return;
    };
    let message = failure.downcast_ref::<String>();
    if message.is_some_and(|message| message.ends_with("(deadlock)")) {
        match PENDING.take().as_slice() {
            [] => println!(
                "Every submit, wait and shutdown has returned, so a worker is blocked: it never \
                 starts a queued job, or it never exits."
            ),
            calls => println!("These calls never return: {}", calls.join(", ")),
        }
    }
    panic::resume_unwind(failure);
}

/// Runs `scenario` once on a pool with two workers, and leaves them waiting for jobs.
#[track_caller]
fn run_without_shutdown(story: &str, scenario: fn(&Pool)) {
    let finished = Arc::new(AtomicBool::new(false));
    let flag = finished.clone();
    let run = || {
        explore(1, story, move || {
            let pool = ManuallyDrop::new(Pool::new(2, 3));
            scenario(&pool);
            settle();

            println!("The jobs have passed. Expect a deadlock report for the idle workers.");
            flag.store(true, Ordering::SeqCst);
        });
    };

    // The scheduler reports the idle workers as a deadlock, which is only a failure if the scenario
    // didn't reach its end.
    if let Err(failure) = panic::catch_unwind(AssertUnwindSafe(run))
        && !finished.load(Ordering::SeqCst)
    {
        panic::resume_unwind(failure);
    }
}

/// Your pool, with its calls tracked.
struct Pool(super::Pool);

/// Your ticket, with its calls tracked.
struct Ticket(super::Ticket<usize>);

impl Pool {
    fn new(workers: usize, queue: usize) -> Self {
        Self(super::Pool::new(workers, queue))
    }

    fn submit(&self, job: Job) -> Result<Ticket, Rejected> {
        track("submit", || self.0.submit(job)).map(Ticket)
    }

    fn try_submit(&self, job: Job) -> Result<Ticket, Rejected> {
        track("try_submit", || self.0.try_submit(job)).map(Ticket)
    }

    fn shutdown(&self, mode: Mode) -> Report {
        track("shutdown", || self.0.shutdown(mode))
    }
}

impl Ticket {
    fn wait(self) -> Result<usize, JobError> {
        track("Ticket::wait", || self.0.wait())
    }
}

#[derive(Default)]
struct Jobs {
    started: Log,
    freed: Log,
}

impl Jobs {
    /// Returns a job that blocks until `n` is released and then returns `n`.
    fn held(&self, n: usize) -> Job {
        let (started, freed) = (self.started.clone(), self.freed.clone());
        Box::new(move || {
            started.add(n);
            freed.wait_for(n);
            n
        })
    }
}

fn report(done: usize, panicked: usize, discarded: usize) -> Report {
    Report {
        done,
        panicked,
        discarded,
    }
}
