//! Tests the memory, CPU time and idle limits on a whole process tree. This test binary also
//! provides the workloads, which run in child processes.

use std::hint::black_box;
use std::process::Command;
use std::thread;
use std::time::Duration;

use backlings::supervise::{Cancel, ExitKind, Job, LimitExceeded, Termination};

use crate::support::{Marker, TIMEOUT, program, run, set, sh, supervisor};

/// The environment variable that selects the workload of [`as_job`].
const WORKLOAD: &str = "BACKLINGS_TEST_WORKLOAD";

const DONE: Termination = Termination::Exited(ExitKind::Code(0));
const MIB: usize = 1 << 20;

/// Runs a workload when started by [`workload`].
#[test]
#[ignore = "runs as a child process of the other tests in this file"]
fn as_job() {
    match std::env::var(WORKLOAD).as_deref() {
        Ok("reserve") => {
            reserve(64 << 30);
            touch(20 * MIB);
        }
        Ok("touch forever") => touch_forever(),
        Ok("touch with eight threads") => thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(touch_forever);
            }
        }),
        Ok("touch in a child") => {
            let own = std::env::current_exe().unwrap();
            let mut child = Command::new("setsid");
            child.arg(own).args(ARGS).env(WORKLOAD, "touch forever");
            child.status().unwrap();
        }
        Ok("fork") => fork(),
        Ok("allocate too much") => {
            let _ = black_box(vec![1_u8; usize::MAX >> 2]);
        }
        _ => {}
    }
}

const ARGS: [&str; 4] = ["usage::as_job", "--ignored", "--exact", "--nocapture"];

fn workload(name: &str) -> Job {
    let mut job = program(std::env::current_exe().unwrap());
    job.args = ARGS.map(Into::into).into();
    set(&mut job, WORKLOAD, name);
    job.limits.memory = Some(200 << 20);
    job
}

fn reserve(bytes: usize) {
    // SAFETY: this creates a new anonymous mapping that is never accessed.
    let at = unsafe {
        let flags = libc::MAP_PRIVATE | libc::MAP_ANONYMOUS | libc::MAP_NORESERVE;
        let access = libc::PROT_READ | libc::PROT_WRITE;
        libc::mmap(std::ptr::null_mut(), bytes, access, flags, -1, 0)
    };
    assert_ne!(at, libc::MAP_FAILED);
}

fn touch(bytes: usize) -> Vec<u8> {
    black_box(vec![1; bytes])
}

fn touch_forever() {
    let mut all = Vec::new();
    loop {
        all.push(touch(MIB));
    }
}

/// Forks eight children that share 100 MiB, read it and stay alive briefly.
fn fork() {
    let shared = touch(100 * MIB);
    for _ in 0..8 {
        // SAFETY: the child only reads memory, sleeps and exits.
        if unsafe { libc::fork() } == 0 {
            let sum: usize = shared
                .iter()
                .step_by(4096)
                .map(|&byte| usize::from(byte))
                .sum();
            // SAFETY: these calls have no preconditions.
            unsafe {
                libc::usleep(300_000);
                libc::_exit(i32::from(sum != 100 * MIB / 4096));
            }
        }
    }
    for _ in 0..8 {
        let mut status = 1;
        // SAFETY: `status` is valid for writes.
        unsafe { libc::wait(&raw mut status) };
        assert_eq!(status, 0);
    }
}

/// Asserts that the job is killed for exceeding its memory limit before it reaches `max_mib` MiB.
fn assert_out_of_memory(mut job: Job, max_mib: u64) {
    let marker = Marker::on(&mut job);
    let outcome = run(&job);
    marker.assert_gone();
    match outcome.termination {
        Termination::Exceeded(LimitExceeded::Memory(used)) => {
            assert!((200..max_mib).contains(&(used >> 20)), "{} MiB", used >> 20);
        }
        other => panic!("{other:?}: {}", outcome.stderr.text()),
    }
}

#[test]
fn untouched_virtual_memory_is_not_counted() {
    let outcome = run(&workload("reserve"));
    assert_eq!(outcome.termination, DONE, "{}", outcome.stderr.text());
}

#[test]
fn a_job_that_keeps_allocating_is_killed() {
    assert_out_of_memory(workload("touch forever"), 4096);
}

#[test]
fn eight_allocating_threads_do_not_outrun_the_monitor() {
    assert_out_of_memory(workload("touch with eight threads"), 4096);
}

#[test]
fn memory_of_a_child_in_a_new_session_is_counted() {
    assert_out_of_memory(workload("touch in a child"), 4096);
}

#[test]
fn memory_is_summed_across_processes() {
    // `tail` buffers an unterminated line in memory.
    let small_job = "{ head -c 8000000 /dev/zero; sleep 1000; } | tail";
    assert_out_of_memory(
        sh_with_memory(&format!("for i in $(seq 60); do {small_job} & done; wait")),
        1024,
    );
}

fn sh_with_memory(script: &str) -> Job {
    let mut job = sh(script);
    job.limits.memory = Some(200 << 20);
    job
}

#[test]
fn pages_shared_after_fork_are_counted_once() {
    let outcome = run(&workload("fork"));
    assert_eq!(outcome.termination, DONE, "{}", outcome.stderr.text());
}

#[test]
fn a_failed_allocation_aborts_with_a_message() {
    let outcome = run(&workload("allocate too much"));
    assert_eq!(
        outcome.termination,
        Termination::Exited(ExitKind::Signal(libc::SIGABRT))
    );
    let output = outcome.stderr.text();
    assert!(output.contains("memory allocation of "), "{output}");
}

fn run_with_cpu_limit(script: &str, limit: Duration) -> Termination {
    let mut job = sh(script);
    job.limits.cpu = Some(limit);
    let outcome = run(&job);
    assert!(outcome.wall < TIMEOUT);
    outcome.termination
}

#[test]
fn a_busy_loop_hits_the_cpu_limit_even_on_a_loaded_machine() {
    let limit = Duration::from_secs(1);
    let busy = "for i in 1 2 3 4; do while :; do :; done & done; echo up; wait";
    let cancel = Cancel::new();
    thread::scope(|scope| {
        let (up, ups) = std::sync::mpsc::channel();
        let cancel = &cancel;
        let others = scope.spawn(move || {
            let mut sink = |_, _: &[u8]| up.send(()).unwrap();
            supervisor().run(&sh(busy), cancel, &mut sink)
        });
        ups.recv().unwrap();
        let alone = run_with_cpu_limit("while :; do :; done", limit);
        // The CPU time of four parallel processes is summed.
        let together = run_with_cpu_limit(
            "for i in 1 2 3 4; do while :; do :; done & done; wait",
            limit,
        );
        cancel.cancel();
        assert_eq!(
            others.join().unwrap().unwrap().termination,
            Termination::Cancelled
        );
        for termination in [alone, together] {
            assert!(
                matches!(termination, Termination::Exceeded(LimitExceeded::Cpu(used)) if used >= limit),
                "{termination:?}"
            );
        }
    });
}

#[test]
fn cpu_time_of_exited_children_is_counted() {
    let short = "sh -c 'i=0; while [ $i -lt 20000 ]; do i=$((i+1)); done'";
    let termination = run_with_cpu_limit(
        &format!("while :; do {short}; done"),
        Duration::from_secs(1),
    );
    assert!(
        matches!(termination, Termination::Exceeded(LimitExceeded::Cpu(_))),
        "{termination:?}"
    );
}

#[test]
fn a_job_that_sleeps_forever_hits_the_idle_timeout() {
    let limit = Duration::from_secs(1);
    for script in ["sleep 1000", "while :; do sleep 0.5; done"] {
        let termination = run_with_cpu_limit(script, limit);
        assert!(
            matches!(termination, Termination::Exceeded(LimitExceeded::Idle(time)) if time >= limit),
            "{script}: {termination:?}"
        );
    }
}

#[test]
fn doing_work_resets_the_idle_timeout() {
    let work = "i=0; while [ $i -lt 100000 ]; do i=$((i+1)); done";
    let script = format!("for chunk in 1 2 3 4; do sleep 1; {work}; done");
    assert_eq!(run_with_cpu_limit(&script, Duration::from_secs(3)), DONE);
}
