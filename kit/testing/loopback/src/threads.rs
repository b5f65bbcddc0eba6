//! Detects threads that a server leaked.
//!
//! On Linux, an unnamed thread inherits its parent's name. The thread that starts the server
//! therefore takes a unique name, and every thread with that name belongs to the server. This
//! misses threads that the server names itself, and it finds nothing on other systems. In those
//! cases, only the `join` timeout and the port check can detect a leak.

use std::sync::atomic::{AtomicU32, Ordering};

const OWN_NAME: &str = "/proc/thread-self/comm";

/// A thread name that is unique within this process.
#[derive(Clone)]
pub(crate) struct Mark(u32);

impl Mark {
    pub(crate) fn new() -> Self {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }

    pub(crate) fn number(&self) -> u32 {
        self.0
    }

    /// Linux truncates thread names to 15 bytes.
    fn name(&self) -> String {
        format!("server-{}", self.0)
    }

    /// Runs `f` with this thread name, so that the threads it spawns inherit the name.
    pub(crate) fn over<R>(&self, f: impl FnOnce() -> R) -> R {
        let before = std::fs::read_to_string(OWN_NAME);
        std::fs::write(OWN_NAME, self.name()).ok();
        let result = f();
        if let Ok(before) = before {
            std::fs::write(OWN_NAME, before.trim_end()).ok();
        }
        result
    }

    /// Returns the number of threads with this name, or 0 on unsupported systems.
    pub(crate) fn count(&self) -> usize {
        let own = self.name();
        let Ok(tasks) = std::fs::read_dir("/proc/self/task") else {
            return 0;
        };
        tasks
            .flatten()
            .filter_map(|task| std::fs::read_to_string(task.path().join("comm")).ok())
            .filter(|name| name.trim_end() == own)
            .count()
    }
}
