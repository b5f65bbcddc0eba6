//! The workloads that the tests supervise. This test binary runs them, so they need no shell.

use std::hint::black_box;
use std::process::Command;
use std::thread;
#[cfg(unix)]
use std::time::Duration;

use backlings_base::supervise::Job;

use crate::support::{program, set};

/// The environment variable that selects the workload of [`as_job`].
const WORKLOAD: &str = "BACKLINGS_TEST_WORKLOAD";
const ARGS: [&str; 5] = [
    "fixture::as_job",
    "--ignored",
    "--exact",
    "--nocapture",
    "--quiet",
];
const MIB: usize = 1 << 20;

/// The CPU time that one call of [`work`] uses.
#[cfg(unix)]
pub const WORK: Duration = Duration::from_millis(120);

pub fn workload(name: &str) -> Job {
    let mut job = program(std::env::current_exe().unwrap());
    job.args = ARGS.map(Into::into).into();
    set(&mut job, WORKLOAD, name);
    job
}

/// Runs a workload when started by [`workload`].
#[test]
#[ignore = "runs as a child process of the other tests"]
fn as_job() {
    let Ok(name) = std::env::var(WORKLOAD) else {
        return;
    };
    let own = std::env::current_exe().unwrap();
    let child = |name| {
        Command::new(&own)
            .args(ARGS)
            .env(WORKLOAD, name)
            .spawn()
            .unwrap()
    };
    match name.as_str() {
        "spin" => loop {
            black_box(());
        },
        "block" => block(),
        "allocate" => {
            let _all = touch(96 * MIB);
            block();
        }
        "allocate too much" => drop(touch(usize::MAX >> 2)),
        "spin in a child" => drop(child("spin").wait()),
        "allocate in a child" => drop(child("allocate").wait()),
        "leave a child" => drop(child("block")),
        #[cfg(unix)]
        "work" => work(),
        #[cfg(unix)]
        "work in a child, then work and be killed" => {
            child("work").wait().unwrap();
            work();
            // SAFETY: this call has no preconditions.
            unsafe { libc::raise(libc::SIGXCPU) };
        }
        // The pauses add up to more than the job's idle timeout of two seconds.
        #[cfg(unix)]
        "work between pauses" => {
            let pause = Duration::from_millis(550);
            for _ in 0..3 {
                thread::sleep(pause);
                work();
            }
            thread::sleep(pause);
        }
        #[cfg(target_os = "linux")]
        "reserve" => {
            reserve(64 << 30);
            touch(20 * MIB);
        }
        "touch forever" => touch_forever(),
        "touch with eight threads" => thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(touch_forever);
            }
        }),
        "touch in a child" => {
            let mut child = Command::new("setsid");
            child.arg(&own).args(ARGS).env(WORKLOAD, "touch forever");
            child.status().unwrap();
        }
        #[cfg(target_os = "linux")]
        "fork" => fork(),
        _ => panic!("unknown workload: {name}"),
    }
}

fn block() {
    loop {
        thread::park();
    }
}

/// Uses the same amount of CPU time on every machine.
#[cfg(unix)]
fn work() {
    let end = cpu_time() + WORK;
    while cpu_time() < end {}
}

#[cfg(unix)]
fn cpu_time() -> Duration {
    let mut time = libc::timespec {
        tv_sec: 0,
        tv_nsec: 0,
    };
    // SAFETY: `time` is valid for writes.
    let result = unsafe { libc::clock_gettime(libc::CLOCK_PROCESS_CPUTIME_ID, &raw mut time) };
    assert_eq!(result, 0);
    Duration::new(
        time.tv_sec.try_into().unwrap(),
        time.tv_nsec.try_into().unwrap(),
    )
}

#[cfg(target_os = "linux")]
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
#[cfg(target_os = "linux")]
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
