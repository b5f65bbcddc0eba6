//! Finds out what a program is doing while a test waits for it, without disturbing it.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{self, Command};
use std::sync::Mutex;
use std::thread;
use std::time::{Duration, Instant};

use test_events::{Activity, Inspection};

use crate::poll::poll_silently;
use crate::process_tree::ProcessTree;
use crate::{TempDir, lock, report, signal, system};

/// A program is busy if it uses `BUSY_CPU_TIME` within `SAMPLE_TIME`, or is runnable throughout.
const SAMPLE_TIME: Duration = Duration::from_millis(100);
const BUSY_CPU_TIME: Duration = Duration::from_millis(30);

/// How long a program gets to write its stacks.
const DUMP_LIMIT: Duration = Duration::from_millis(400);

/// Each process of a pre-fork server writes its own stacks, and the others get this long after the first.
const DUMP_PAUSE: Duration = Duration::from_millis(50);

const MAX_DUMP_BYTES: usize = 96 * 1024;

/// Many threads may be waiting for the same program, and they share an inspection for this long.
const REUSE_TIME: Duration = Duration::from_secs(1);

/// Returns whether the process `pid`, which this process started, is using the CPU together with its
/// descendants. This blocks for a moment, and returns `None` if the process has exited.
pub(crate) fn activity(pid: u32) -> Option<Activity> {
    let before = tree_of_child(pid)?;
    let start = Instant::now();

    // On an overloaded machine, even an infinite loop gets little CPU time.
    let pids = before.pids();
    let is_asleep = || (!system::has_runnable_thread(&pids)).then_some(());
    let has_slept = poll_silently(SAMPLE_TIME, is_asleep).is_some();

    thread::sleep(SAMPLE_TIME.saturating_sub(start.elapsed()));
    let cpu_time = tree_of_child(pid)?.cpu_time()?;
    if cpu_time >= before.cpu_time()? + BUSY_CPU_TIME || !has_slept {
        Some(Activity::Busy)
    } else {
        Some(Activity::Idle)
    }
}

/// Returns `None` once the child has been reaped, because another process may then get its ID.
fn tree_of_child(pid: u32) -> Option<ProcessTree> {
    let tree = ProcessTree::of(pid);
    (tree.parent() == process::id()).then_some(tree)
}

/// A Python program appends its stacks to this file, if it exists, instead of writing them to its log.
pub(crate) struct StacksFile(TempDir);

impl StacksFile {
    /// Tells a program about a new file, if a wait could report its stacks.
    pub(crate) fn offer_to(command: &mut Command) -> Option<Self> {
        if !test_events::reports_waits() || !signal::are_stacks_harmless() {
            return None;
        }

        let file = Self(TempDir::create());
        command.env("BACKLINGS_STACKS_FILE", file.path());
        Some(file)
    }

    fn path(&self) -> PathBuf {
        self.0.path().join("stacks")
    }

    /// The file stays, because a program that is blocked in a C library only writes its stacks later.
    fn request(&self, pid: u32) -> Option<String> {
        File::create(self.path()).ok()?;
        if !signal::request_stacks(&tree_of_child(pid)?.pids()) {
            return None;
        }

        let has_begun = || fs::metadata(self.path()).ok().filter(|it| it.len() > 0);
        poll_silently(DUMP_LIMIT, has_begun)?;
        thread::sleep(DUMP_PAUSE);

        let dump = fs::read(self.path()).ok()?;
        let dump = String::from_utf8_lossy(&dump);
        Some(report::abbreviate(dump.trim_start(), MAX_DUMP_BYTES))
    }
}

/// Inspects one program, also on a thread that can't borrow its [`Process`](crate::Process).
pub(crate) struct Inspector {
    pid: u32,
    stacks_file: Mutex<Option<StacksFile>>,
    latest: Mutex<Option<(Instant, Inspection)>>,
}

impl Inspector {
    pub(crate) fn new(pid: u32, stacks_file: Option<StacksFile>) -> Self {
        Self {
            pid,
            stacks_file: Mutex::new(stacks_file),
            latest: Mutex::default(),
        }
    }

    pub(crate) fn inspect(&self) -> Option<Inspection> {
        let mut latest = lock(&self.latest);
        if let Some((time, inspection)) = &*latest
            && time.elapsed() < REUSE_TIME
        {
            return Some(inspection.clone());
        }

        let activity = activity(self.pid)?;
        let file = lock(&self.stacks_file);
        let stacks = file.as_ref().and_then(|file| file.request(self.pid));

        let inspection = Inspection { activity, stacks };
        *latest = Some((Instant::now(), inspection.clone()));
        Some(inspection)
    }

    /// Makes the program write its next stacks to its log, where a failure's report reads them.
    pub(crate) fn remove_stacks_file(&self) {
        lock(&self.stacks_file).take();
    }
}
