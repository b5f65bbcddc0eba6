//! Tests the memory, CPU time and idle limits on a whole process tree.

use std::thread;
use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Job, LimitExceeded, Termination};

use crate::fixture::workload;
use crate::support::{Marker, TIMEOUT, run, sh, supervisor};

const DONE: Termination = Termination::Exited(ExitKind::Code(0));

fn with_memory_limit(mut job: Job) -> Job {
    job.limits.memory = Some(200 << 20);
    job
}

/// Asserts that the job is killed for exceeding its memory limit before it reaches `max_mib` MiB.
fn assert_out_of_memory(job: Job, max_mib: u64) {
    let mut job = with_memory_limit(job);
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
    let outcome = run(&with_memory_limit(workload("reserve")));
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
        sh(&format!("for i in $(seq 60); do {small_job} & done; wait")),
        1024,
    );
}

#[test]
fn pages_shared_after_fork_are_counted_once() {
    let outcome = run(&with_memory_limit(workload("fork")));
    assert_eq!(outcome.termination, DONE, "{}", outcome.stderr.text());
}

#[test]
fn a_failed_allocation_aborts_with_a_message() {
    let outcome = run(&with_memory_limit(workload("allocate too much")));
    assert_eq!(
        outcome.termination,
        Termination::Exited(ExitKind::Signal(libc::SIGABRT))
    );
    let output = outcome.stderr.text();
    assert!(output.contains("memory allocation of "), "{output}");
}

fn run_with_cpu_limit(mut job: Job, limit: Duration) -> Termination {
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
        let alone = run_with_cpu_limit(sh("while :; do :; done"), limit);
        // The CPU time of four parallel processes is summed.
        let together = run_with_cpu_limit(
            sh("for i in 1 2 3 4; do while :; do :; done & done; wait"),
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
        sh(&format!("while :; do {short}; done")),
        Duration::from_millis(500),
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
        let termination = run_with_cpu_limit(sh(script), limit);
        assert!(
            matches!(termination, Termination::Exceeded(LimitExceeded::Idle(time)) if time >= limit),
            "{script}: {termination:?}"
        );
    }
}

#[test]
fn doing_work_resets_the_idle_timeout() {
    let job = workload("work between pauses");
    assert_eq!(run_with_cpu_limit(job, Duration::from_secs(2)), DONE);
}
