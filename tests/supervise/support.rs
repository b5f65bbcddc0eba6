//! Helpers shared by the supervision tests.

use std::path::Path;
use std::time::Duration;

use backlings_base::supervise::{Cancel, Job, Limits, Outcome, Stream, SuperviseError, Supervisor};

/// A generous timeout that only a hung test should reach.
pub const TIMEOUT: Duration = Duration::from_secs(120);

pub fn supervisor() -> Supervisor {
    Supervisor::new(env!("CARGO_BIN_EXE_backlings"))
}

/// Returns a job that runs the program at `path`.
pub fn program(path: impl AsRef<Path>) -> Job {
    Job {
        program: path.as_ref().to_owned(),
        args: Vec::new(),
        dir: std::env::temp_dir(),
        env: Vec::new(),
        scratch: None,
        limits: Limits {
            wall: TIMEOUT,
            cpu: None,
            memory: None,
            file_size: None,
            kept_output: 1 << 20,
            max_output: 1 << 30,
        },
    }
}

/// Returns a job that runs a shell script.
#[cfg(unix)]
pub fn sh(script: &str) -> Job {
    let mut job = program("/bin/sh");
    job.args = vec!["-c".into(), script.into()];
    job
}

pub fn set(job: &mut Job, name: &str, value: impl AsRef<std::ffi::OsStr>) {
    job.env.push((name.into(), Some(value.as_ref().to_owned())));
}

pub fn try_run(job: &Job) -> Result<Outcome, SuperviseError> {
    supervisor().run(job, &Cancel::new(), &mut |_, _| {})
}

pub fn run(job: &Job) -> Outcome {
    try_run(job).unwrap()
}

/// Runs the job and cancels it as soon as it has printed `lines` lines.
pub fn run_until(job: &Job, lines: usize) -> Outcome {
    let cancel = Cancel::new();
    let mut seen = 0;
    let mut sink = |_: Stream, chunk: &[u8]| {
        seen += chunk.iter().filter(|&&byte| byte == b'\n').count();
        if seen >= lines {
            cancel.cancel();
        }
    };
    supervisor().run(job, &cancel, &mut sink).unwrap()
}

/// Polls until `condition` is true. This is for processes that aren't our children, which we can't
/// wait on.
#[cfg(target_os = "linux")]
pub fn eventually(what: &str, mut condition: impl FnMut() -> bool) {
    let start = std::time::Instant::now();
    while !condition() {
        assert!(start.elapsed() < TIMEOUT, "timed out waiting for {what}");
        std::thread::sleep(Duration::from_millis(1));
    }
}

/// A unique environment variable that identifies all of a job's processes, even after they are
/// reparented.
#[cfg(target_os = "linux")]
pub struct Marker(String);

#[cfg(target_os = "linux")]
impl Marker {
    pub fn on(job: &mut Job) -> Self {
        use std::sync::atomic::{AtomicU32, Ordering};
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let marker = format!(
            "{}-{}",
            std::process::id(),
            NEXT.fetch_add(1, Ordering::Relaxed)
        );
        set(job, "BACKLINGS_TEST_MARK", &marker);
        Self(marker)
    }

    /// Returns the command lines of the running processes that have the marker, including the
    /// reaper.
    pub fn alive(&self) -> Vec<String> {
        let entry = format!("BACKLINGS_TEST_MARK={}", self.0).into_bytes();
        let has_marker = |dir: &Path| {
            let environment = std::fs::read(dir.join("environ")).unwrap_or_default();
            environment
                .split(|&byte| byte == 0)
                .any(|variable| variable == entry)
        };
        let dirs = std::fs::read_dir("/proc")
            .unwrap()
            .flatten()
            .map(|entry| entry.path());
        let marked = dirs.filter(|dir| has_marker(dir));
        marked
            .map(|dir| std::fs::read_to_string(dir.join("cmdline")).unwrap_or_default())
            .collect()
    }

    /// Asserts that no marked process is still running.
    pub fn assert_gone(&self) {
        assert_eq!(self.alive(), Vec::<String>::new());
    }
}
