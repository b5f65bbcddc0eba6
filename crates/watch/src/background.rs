//! Runs slow work on its own thread, so that keys and saves are still handled meanwhile.

use std::io;
use std::thread::JoinHandle;

use backlings_base::supervise::Cancel;

/// A running task. Dropping it cancels the task and waits for it.
pub(super) struct BackgroundTask {
    cancel: Cancel,
    thread: Option<JoinHandle<()>>,
}

impl BackgroundTask {
    pub(super) fn spawn(
        name: &str,
        work: impl FnOnce(&Cancel) + Send + 'static,
    ) -> io::Result<Self> {
        let cancel = Cancel::new();
        let token = cancel.clone();
        let thread = Some(backlings_base::sync::spawn(name, move || work(&token))?);
        Ok(Self { cancel, thread })
    }
}

impl Drop for BackgroundTask {
    fn drop(&mut self) {
        self.cancel.cancel();
        if let Some(thread) = self.thread.take() {
            // If the thread panicked, that has already been reported.
            let _ = thread.join();
        }
    }
}
