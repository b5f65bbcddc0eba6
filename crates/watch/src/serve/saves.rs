//! Detects the saves of a single exercise, for `serve`, which doesn't need the watch screen.

use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};

use backlings_base::logging::LogError;
use backlings_course::{Course, Exercise};
use backlings_ops::serve::own_data_dir;

use crate::exercise_list::ExerciseList;
use crate::file_watcher::{Change, FileWatcher, FsEvent};

/// Watches one exercise.
pub(super) struct Saves {
    watcher: FileWatcher,
    events: Receiver<FsEvent>,
}

impl Saves {
    /// Starts watching `exercise` in the workspace at `root`. Its current content doesn't count as
    /// a save.
    pub(super) fn watch(root: &Path, course: Arc<Course>, exercise: &Exercise) -> Self {
        let list = ExerciseList::of(&course, &[&exercise.name]);
        let item = list.item_in(&exercise.topic_dir, &exercise.name);

        let (sender, events) = mpsc::channel();
        let forward = Arc::new(move |event| drop(sender.send(event)));
        let mut watcher = FileWatcher::new(root, Arc::new(list), forward);
        watcher.watch(item.unwrap_or_default(), Instant::now());
        if let Some(dir) = own_data_dir() {
            watcher.ignore_data_dir(&dir);
        }

        watcher.listen();
        // The caller reports an unreadable exercise when it reads the files itself.
        watcher.read().log_error("reading the exercise");
        Self { watcher, events }
    }

    /// Waits for at most `timeout`, and returns whether the exercise has changed. It may return
    /// `false` early.
    pub(super) fn wait(&mut self, timeout: Duration) -> bool {
        let scan = self.watcher.next_scan();
        let timeout = timeout.min(scan.saturating_duration_since(Instant::now()));
        let mut changes = match self.events.recv_timeout(timeout) {
            Ok(event) => self.watcher.handle_event(event, Instant::now()),
            Err(_) => Vec::new(),
        };
        changes.extend(self.watcher.scan(Instant::now()));
        changes
            .iter()
            .any(|change| matches!(change, Change::Saved | Change::Unreadable(_)))
    }
}
