//! Stops all of this process's jobs at once, whichever threads started them.

use std::sync::{Condvar, LazyLock, Mutex};

use super::cancel::Cancel;
use super::job::KILL_TIMEOUT;
use crate::sync::lock;

static SHUTDOWN: LazyLock<Cancel> = LazyLock::new(Cancel::new);
static RUNNING_JOBS: Mutex<usize> = Mutex::new(0);
static JOB_ENDED: Condvar = Condvar::new();

/// Cancels every job, including any that starts later, and waits until their processes are gone.
pub fn stop_all_jobs() {
    SHUTDOWN.cancel();

    let running = lock(&RUNNING_JOBS);
    drop(JOB_ENDED.wait_timeout_while(running, KILL_TIMEOUT, |count| *count > 0));
}

/// Calls `run` with a token that is canceled by `cancel` and by [`stop_all_jobs`].
pub(super) fn track<T>(cancel: &Cancel, run: impl FnOnce(&Cancel) -> T) -> T {
    *lock(&RUNNING_JOBS) += 1;

    let result = cancel.with_child(|job| {
        let linked = job.clone();
        let _registration = SHUTDOWN.on_cancel(move || linked.cancel());
        run(job)
    });

    *lock(&RUNNING_JOBS) -= 1;
    JOB_ENDED.notify_all();

    result
}
