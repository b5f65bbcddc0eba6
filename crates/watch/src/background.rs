//! Runs slow work on its own thread, so that keys and saves are still handled meanwhile.

use std::io;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::thread::JoinHandle;

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise};
use backlings_judge::Judge;
use backlings_workspace::Workspace;

use super::exercise_list::ExerciseList;
use super::message::Message;

/// What a background thread works with.
#[derive(Clone)]
pub(super) struct Shared {
    pub(super) judge: Judge,
    pub(super) workspace: Workspace,
    pub(super) list: Arc<ExerciseList>,
    pub(super) tx: Sender<Message>,
}

impl Shared {
    pub(super) fn exercise(&self, item: usize) -> (&Course, &Exercise) {
        (self.list.course(), self.list.exercise(item))
    }

    /// Sending fails only during shutdown.
    pub(super) fn send(&self, message: Message) {
        let _ = self.tx.send(message);
    }
}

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

    /// Cancels the task without waiting for it.
    pub(super) fn cancel(&self) {
        self.cancel.cancel();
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
