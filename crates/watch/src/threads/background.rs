//! Runs slow work on its own thread, so that keys and saves are still handled meanwhile.

use std::io;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::thread::JoinHandle;

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise};
use backlings_judge::Judge;
use backlings_workspace::Workspace;

use super::message::Message;
use crate::exercise_list::ExerciseList;

/// What a background thread works with.
#[derive(Clone)]
pub(crate) struct Shared {
    pub(crate) judge: Judge,
    pub(crate) workspace: Workspace,
    pub(crate) list: Arc<ExerciseList>,
    pub(crate) tx: Sender<Message>,
}

impl Shared {
    pub(crate) fn exercise(&self, item: usize) -> (&Course, &Exercise) {
        (self.list.course(), self.list.exercise(item))
    }

    /// Sending fails only during shutdown.
    pub(crate) fn send(&self, message: Message) {
        let _ = self.tx.send(message);
    }
}

/// A running task. Dropping it cancels the task and waits for it.
pub(crate) struct BackgroundTask {
    cancel: Cancel,
    thread: Option<JoinHandle<()>>,
}

impl BackgroundTask {
    pub(crate) fn spawn(
        name: &str,
        work: impl FnOnce(&Cancel) + Send + 'static,
    ) -> io::Result<Self> {
        let cancel = Cancel::new();
        let token = cancel.clone();
        let thread = Some(backlings_base::sync::spawn(name, move || work(&token))?);
        Ok(Self { cancel, thread })
    }

    /// Cancels the task without waiting for it.
    pub(crate) fn cancel(&self) {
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
