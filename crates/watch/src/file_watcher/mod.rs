//! Detects saves.
//!
//! File system events trigger a check, and the content hash determines whether anything changed. A
//! scan every second catches saves that produced no event. If it finds one, the watcher switches to
//! polling.

mod companion;
mod contents;
mod events;
mod impact;
mod projects;
mod scanning;
mod stamps;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

pub(super) use events::{EventSink, FsEvent, TouchKind, Touched};

use companion::CompanionProject;
use projects::ProjectDirs;
use stamps::{Identity, Stamps, identity};

use backlings_course::{ContentHash, Exercise, Language};
use backlings_judge::Sources;

use crate::exercise_list::ExerciseList;
use crate::notice::Notice;

/// The interval between scans in polling mode.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// How long a file must stay missing or empty before that's reported. An editor may be replacing
/// it.
const GRACE: Duration = Duration::from_millis(150);

/// A change that the watcher detected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// The current exercise's content changed, or that of its companion's project.
    Saved,
    /// Another exercise was saved.
    Elsewhere(usize),
    /// A version of an exercise that isn't the listed one was saved.
    OtherVersion(usize, Language),
    /// The named exercise, which isn't in the list, was saved.
    Unlisted(String),
    /// The named project was saved, but the current exercise isn't one of its stages.
    Project(String),
    /// The current exercise can't be read, for the given reason.
    Unreadable(Notice),
    /// The current exercise's tests or provided files were touched.
    TestsTouched,
    /// One of those files was deleted.
    TestsDeleted(PathBuf),
    /// The watcher switched to polling, with an explanation.
    Polling(String),
}

/// The last known content of the current exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Known {
    Nothing,
    Hash(ContentHash),
    Unreadable(Notice),
}

/// How saves are detected.
enum WatchMethod {
    /// The file system watcher is still starting.
    Starting,
    Events {
        projects: Box<ProjectDirs>,
        prefix: PathBuf,
        since: Instant,
    },
    Polling,
}

/// Watches all exercises in a workspace for events, and also scans the current one.
pub(super) struct FileWatcher {
    root: PathBuf,
    exercise_list: Arc<ExerciseList>,
    target: usize,
    known: Known,
    /// The last known files, if the current exercise is a stage.
    project: Option<Sources>,
    companion: Option<CompanionProject>,
    /// The directory in the project where a running service stores its data.
    data_dir: Option<PathBuf>,
    /// The previous exercise and its last known content hash.
    previous: Option<(usize, ContentHash)>,
    stamps: Stamps,
    /// The stamps of the editable files in the current exercise's other versions.
    other_versions: Vec<(Language, Stamps)>,
    /// The sources from the last detected change, cached so that the next run doesn't reread them.
    unjudged_sources: Option<Sources>,
    method: WatchMethod,
    /// Identifies the `exercises` directory, so that the watcher can be restarted if it's replaced.
    dir: Option<Identity>,
    /// When to read the current exercise again.
    check_at: Option<Instant>,
    /// Since when one of its files has been empty or unreadable.
    incomplete_since: Option<Instant>,
    awaiting_event_since: Option<Instant>,
    next_scan: Instant,
    /// When backlings itself last replaced the learner's files.
    replaced_at: Option<SystemTime>,
    on_event: EventSink,
}

impl FileWatcher {
    /// Creates an idle watcher. `on_event` must forward events to [`Self::handle_event`].
    pub(super) fn new(root: &Path, exercise_list: Arc<ExerciseList>, on_event: EventSink) -> Self {
        Self {
            root: root.to_path_buf(),
            exercise_list,
            target: 0,
            known: Known::Nothing,
            project: None,
            companion: None,
            data_dir: None,
            previous: None,
            stamps: Stamps::new(),
            other_versions: Vec::new(),
            unjudged_sources: None,
            method: WatchMethod::Polling,
            dir: None,
            check_at: None,
            incomplete_since: None,
            awaiting_event_since: None,
            next_scan: Instant::now(),
            replaced_at: None,
            on_event,
        }
    }

    /// Subscribes to file system events. The setup is slow, so it runs in the background.
    pub(super) fn listen(&mut self) {
        self.method = WatchMethod::Starting;
        self.awaiting_event_since = None;
        self.dir = identity(&self.exercises());
        events::listen(self.exercises(), Arc::clone(&self.on_event));
    }

    /// Replaces the list, whose items have other indices. [`Self::watch`] must be called next.
    pub(super) fn follow_list(&mut self, exercise_list: Arc<ExerciseList>) {
        self.exercise_list = exercise_list;
        self.known = Known::Nothing;
        self.previous = None;
    }

    /// Makes `item` the current exercise.
    pub(super) fn watch(&mut self, item: usize, now: Instant) {
        if let Known::Hash(hash) = self.known {
            self.previous = Some((self.target, hash));
        }

        self.target = item;
        log::debug!("watching {}", self.exercise().name);
        self.other_versions = self.other_versions_now();
        self.unjudged_sources = None;
        self.known = Known::Nothing;
        self.project = None;
        self.companion = self.companion_now();
        self.check_at = None;
        self.incomplete_since = None;
        self.awaiting_event_since = None;
        self.next_scan = now + self.interval();
    }

    /// Follows the files of a ticket that has just been opened.
    pub(super) fn follow_ticket(&mut self) {
        if let WatchMethod::Events { projects, .. } = &mut self.method {
            projects.clear();
        }
        self.unjudged_sources = None;
        self.follow_projects();
    }

    /// Stops reporting the files of other exercises that have been written until now as saves.
    pub(super) fn ignore_writes_so_far(&mut self) {
        self.replaced_at = Some(SystemTime::now());
    }

    /// Stops reporting changes in `dir` as saves, if it is a subdirectory of the current project.
    pub(super) fn ignore_data_dir(&mut self, dir: &Path) {
        let project = self.root.join(self.exercise().code_dir());
        self.data_dir = match dir.strip_prefix(project) {
            Ok(inner) if inner.file_name().is_some() => Some(inner.into()),
            _ => None,
        };
    }

    /// Returns the hash of the files now on disk.
    pub(super) fn on_disk(&self) -> Option<ContentHash> {
        Sources::read(&self.root, self.exercise())
            .ok()
            .map(|sources| sources.hash)
    }

    /// Handles a file system event.
    pub(super) fn handle_event(&mut self, event: FsEvent, now: Instant) -> Vec<Change> {
        match event {
            FsEvent::Ready(Ok((watcher, prefix))) => {
                if !matches!(self.method, WatchMethod::Polling) {
                    log::debug!("receiving file events for {}", prefix.display());
                    self.method = WatchMethod::Events {
                        projects: Box::new(ProjectDirs::new(watcher)),
                        prefix,
                        since: now,
                    };
                }
                self.follow_projects();
                // Catch saves that happened while the watcher was starting.
                self.check(now).into_iter().collect()
            }
            FsEvent::Ready(Err(why)) => self.poll(why),
            FsEvent::Touched(touched) => self.touched(&touched, now),
        }
    }

    /// Watches the directories that have appeared in the projects. Returns whether the rules for
    /// ignoring files have changed.
    fn follow_projects(&mut self) -> bool {
        let WatchMethod::Events { projects, .. } = &mut self.method else {
            return false;
        };
        let list = &self.exercise_list;
        projects.refresh(&self.root, list.course(), list.exercise(self.target))
    }

    fn companion_now(&self) -> Option<CompanionProject> {
        CompanionProject::of(&self.root, self.exercise_list.course(), self.exercise())
    }

    fn exercises(&self) -> PathBuf {
        self.root.join("exercises")
    }

    fn exercise(&self) -> &Exercise {
        self.exercise_list.exercise(self.target)
    }
}

#[cfg(test)]
mod tests;
