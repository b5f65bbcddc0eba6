use super::{Handle, JobLost, Mode, Refused, WorkerPool};
use shuttle::{sync::Barrier, thread};
use std::sync::{Arc, Mutex};
use turns::{boom, settle};

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, expected: T, got: T) {
    assert!(
        expected == got,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

type Job = Box<dyn FnOnce() -> u32 + Send>;
type Log = Arc<Mutex<Vec<u32>>>;

#[track_caller]
fn explore(what: &str, scenario: fn()) {
    turns::explore(100, what, scenario);
}

/// Creates a job that logs its number and returns it.
fn job(log: &Log, n: u32) -> Job {
    let log = log.clone();
    Box::new(move || {
        thread::yield_now();
        log.lock().unwrap().push(n);
        n
    })
}

fn ran(log: &Log) -> Vec<u32> {
    log.lock().unwrap().clone()
}

fn outcome(result: &Result<Handle<u32>, Refused<Job>>) -> &'static str {
    match result {
        Ok(_) => "accepted",
        Err(Refused::Full(_)) => "Full",
        Err(Refused::Closed(_)) => "Closed",
    }
}

fn accepted(result: Result<Handle<u32>, Refused<Job>>) -> Handle<u32> {
    same(
        "a job submitted to an open pool",
        "accepted",
        outcome(&result),
    );
    result.ok().unwrap()
}

/// Keeps all workers busy until the test waits on the barrier.
fn occupy(pool: &WorkerPool, workers: usize) -> Arc<Barrier> {
    let gate = Arc::new(Barrier::new(workers + 1));
    for _ in 0..workers {
        let gate = gate.clone();
        accepted(pool.submit(Box::new(move || {
            gate.wait();
            gate.wait();
            0
        })));
    }
    gate.wait();
    gate
}

#[test]
fn one_worker_runs_jobs_in_order() {
    explore("four jobs, then shutdown", || {
        let (pool, log) = (WorkerPool::new(1, 3), Log::default());
        let handles = [1, 2, 3, 4].map(|n| accepted(pool.submit(job(&log, n))));
        same("results", [1, 2, 3, 4].map(Ok), handles.map(Handle::join));
        pool.shutdown(Mode::Drain);
        same("the order of the jobs", vec![1, 2, 3, 4], ran(&log));
    });
}

#[test]
fn full_queue_rejects_and_drain_runs_remaining_jobs() {
    explore("two busy workers, capacity 2", || {
        let (pool, log) = (WorkerPool::new(2, 2), Log::default());
        let gate = occupy(&pool, 2);
        same(
            "three try_submit calls with busy workers and capacity 2",
            ["accepted", "accepted", "Full"],
            [1, 1, 2].map(|n| outcome(&pool.try_submit(job(&log, n)))),
        );
        same("jobs run while all workers are busy", vec![], ran(&log));
        gate.wait();
        pool.shutdown(Mode::Drain);
        same(
            "jobs that have run when Drain returns",
            vec![1, 1],
            ran(&log),
        );
        same(
            "submit after shutdown",
            "Closed",
            outcome(&pool.submit(job(&log, 3))),
        );
    });
}

#[test]
fn both_ways_of_submitting_share_one_queue() {
    explore("one busy worker, capacity 3", || {
        let (pool, log) = (WorkerPool::new(1, 3), Log::default());
        let gate = occupy(&pool, 1);
        let handles = [
            pool.submit(job(&log, 1)),
            pool.try_submit(job(&log, 2)),
            pool.submit(job(&log, 3)),
        ]
        .map(accepted);
        gate.wait();
        pool.shutdown(Mode::Drain);
        same(
            "the order of submit, try_submit, submit",
            vec![1, 2, 3],
            ran(&log),
        );
        same(
            "results after Drain",
            [1, 2, 3].map(Ok),
            handles.map(Handle::join),
        );
    });
}

#[test]
fn blocked_submitters_all_make_progress() {
    explore("three submitters, one worker, capacity 1", || {
        let (pool, log) = (Arc::new(WorkerPool::new(1, 1)), Log::default());
        let count = Log::default();
        let threads = [1, 2, 3].map(|n| {
            let (pool, log, count) = (pool.clone(), log.clone(), count.clone());
            thread::spawn(move || {
                let handle = accepted(pool.submit(job(&log, n)));
                count.lock().unwrap().push(n);
                let open = ran(&count).len().saturating_sub(ran(&log).len());
                assert!(
                    open <= 2,
                    "one worker, capacity 1: expected at most 2 unfinished jobs, got {open}"
                );
                handle.join()
            })
        });
        same(
            "results",
            [1, 2, 3].map(Ok),
            threads.map(|t| t.join().unwrap()),
        );
        pool.shutdown(Mode::Drain);
    });
}

#[test]
fn wakeups_reach_the_right_threads() {
    explore(
        "four submitters with four quick jobs each, one worker, capacity 1",
        || {
            let pool = Arc::new(WorkerPool::new(1, 1));
            let threads = [1, 2, 3, 4].map(|n| {
                let pool = pool.clone();
                thread::spawn(move || {
                    for _ in 0..4 {
                        accepted(pool.submit(Box::new(move || n)));
                    }
                })
            });
            for submitter in threads {
                submitter.join().unwrap();
            }
            pool.shutdown(Mode::Drain);
        },
    );
}

#[test]
fn panicking_job_does_not_kill_worker() {
    explore("two jobs panic, then two must run concurrently", || {
        let pool = WorkerPool::new(2, 2);
        let bad = || -> Job { Box::new(boom) };
        same(
            "a job that panics",
            Err(JobLost),
            accepted(pool.submit(bad())).join(),
        );
        same(
            "a job that panics",
            Err(JobLost),
            accepted(pool.try_submit(bad())).join(),
        );
        occupy(&pool, 2).wait();
        pool.shutdown(Mode::Abort);
    });
}

fn shutdown_while_full(mode: Mode) {
    let (pool, log) = (Arc::new(WorkerPool::new(1, 1)), Log::default());
    let gate = occupy(&pool, 1);
    let queued = accepted(pool.submit(job(&log, 1)));
    let sleepers = [2, 3].map(|n| {
        let (pool, job) = (pool.clone(), job(&log, n));
        thread::spawn(move || outcome(&pool.submit(job)))
    });
    let (closing, last) = (pool.clone(), job(&log, 9));
    let closer = thread::spawn(move || {
        closing.shutdown(mode);
        last()
    });
    same(
        "two submit calls blocked on a full queue at shutdown",
        ["Closed"; 2],
        sleepers.map(|t| t.join().unwrap()),
    );
    same(
        "try_submit during shutdown",
        "Closed",
        outcome(&pool.try_submit(job(&log, 4))),
    );
    if mode == Mode::Abort {
        same("a queued job after Abort", Err(JobLost), queued.join());
    }
    same(
        "whether shutdown returned while a job was running",
        false,
        ran(&log).contains(&9),
    );
    gate.wait();
    closer.join().unwrap();
    same(
        &format!("whether the queued job ran with {mode:?}"),
        mode == Mode::Drain,
        ran(&log).contains(&1),
    );
}

#[test]
fn drain_rejects_blocked_submitters() {
    explore("Drain with a busy worker and a full queue", || {
        shutdown_while_full(Mode::Drain)
    });
}

#[test]
fn abort_drops_queued_jobs_and_waits_for_running_ones() {
    explore("Abort with a busy worker and a full queue", || {
        shutdown_while_full(Mode::Abort)
    });
}

#[test]
fn a_job_may_submit_during_shutdown() {
    explore("a job calls try_submit during Drain", || {
        let (pool, log) = (Arc::new(WorkerPool::new(3, 1)), Log::default());
        let (inner, child) = (pool.clone(), job(&log, 1));
        let parent =
            accepted(pool.submit(Box::new(move || inner.try_submit(child).is_ok().into())));
        pool.shutdown(Mode::Drain);
        let runs = ran(&log).len() as u32;
        same(
            "runs of the inner job (1 if it was accepted)",
            parent.join(),
            Ok(runs),
        );
    });
}

/// Creates a job that finishes once all the others have reached the barrier.
fn meet(gate: &Arc<Barrier>) -> Job {
    let gate = gate.clone();
    Box::new(move || {
        gate.wait();
        0
    })
}

#[test]
fn queue_has_space_as_soon_as_job_starts() {
    explore(
        "two queued jobs start, then wait for two blocked submit calls to return",
        || {
            let pool = Arc::new(WorkerPool::new(2, 2));
            let (first, second) = (occupy(&pool, 2), Arc::new(Barrier::new(3)));
            for _ in 0..2 {
                accepted(pool.submit(meet(&second)));
            }
            let sleepers = [1, 2].map(|n| {
                let pool = pool.clone();
                thread::spawn(move || accepted(pool.submit(Box::new(move || n))))
            });
            settle();
            first.wait();
            let handles = sleepers.map(|t| t.join().unwrap());
            second.wait();
            same("results", [1, 2].map(Ok), handles.map(Handle::join));
            pool.shutdown(Mode::Drain);
        },
    );
}

#[test]
fn each_try_submit_wakes_a_worker() {
    explore("try_submit of two jobs that wait for each other", || {
        let (pool, gate) = (WorkerPool::new(2, 2), Arc::new(Barrier::new(3)));
        settle();
        for _ in 0..2 {
            accepted(pool.try_submit(meet(&gate)));
        }
        gate.wait();
        pool.shutdown(Mode::Drain);
    });
}

#[test]
fn abort_drops_the_whole_queue() {
    explore("Abort with two busy workers and two queued jobs", || {
        let (pool, log) = (WorkerPool::new(2, 2), Log::default());
        let gates = [occupy(&pool, 1), occupy(&pool, 1)];
        let queued = [1, 2].map(|n| accepted(pool.submit(job(&log, n))));
        let last = job(&log, 9);
        let closer = thread::spawn(move || {
            pool.shutdown(Mode::Abort);
            last()
        });
        same(
            "the queued jobs",
            [Err(JobLost), Err(JobLost)],
            queued.map(Handle::join),
        );
        for gate in gates {
            settle();
            same(
                "whether shutdown returned while a job was running",
                false,
                ran(&log).contains(&9),
            );
            gate.wait();
        }
        closer.join().unwrap();
    });
}
