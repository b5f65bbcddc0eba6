//! Subscribes to file system events and classifies them.

use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use backlings_base::logging::{self, LogError};
use notify::event::{AccessKind, AccessMode, EventKind, ModifyKind, RenameMode};
use notify::{Config, RecommendedWatcher, RecursiveMode, Watcher};

/// The diagnostic log's canonical path, if there is a log.
static LOG_FILE: LazyLock<Option<PathBuf>> =
    LazyLock::new(|| std::fs::canonicalize(std::env::var_os(logging::VARIABLE)?).ok());

/// A message from the file system watcher.
pub(crate) enum FsEvent {
    /// The result of starting the watcher: the prefix of the paths it reports, or an error message.
    Ready(Result<(RecommendedWatcher, PathBuf), String>),
    /// Files were created, changed or removed.
    Touched(Touched),
}

/// The paths affected by one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Touched {
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) kind: TouchKind,
}

/// What happened to a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TouchKind {
    /// The write is complete: the file was closed after writing or renamed into place.
    Written,
    /// The file is still being written.
    Changing,
    /// The file was created, removed, renamed or changed in some other way.
    Other,
}

/// A callback that forwards file system events. It can be called from any thread.
pub(crate) type EventSink = Arc<dyn Fn(FsEvent) + Send + Sync>;

/// Starts the watcher on a separate thread, because watching many directories is slow.
pub(super) fn listen(exercises: PathBuf, on_event: EventSink) {
    let started = backlings_base::sync::spawn("watcher", move || {
        let touched = Arc::clone(&on_event);
        let ready = start(&exercises, move |what| touched(FsEvent::Touched(what)));
        on_event(FsEvent::Ready(ready));
    });
    // If the thread can't be spawned, the once-per-second scan still detects saves.
    started.log_error("starting the watcher's thread");
}

fn start(
    exercises: &Path,
    on_event: impl Fn(Touched) + Send + 'static,
) -> Result<(RecommendedWatcher, PathBuf), String> {
    let describe_failure =
        |error: notify::Error| format!("Can't watch for file changes ({})", reason(&error));
    // macOS reports canonical paths, regardless of the path being watched.
    let prefix = exercises
        .canonicalize()
        .unwrap_or_else(|_| exercises.to_path_buf());

    let handler = move |event: notify::Result<notify::Event>| {
        let Some(mut event) = event.log_error("receiving a file event") else {
            return;
        };
        let Some(kind) = classify(&event.kind) else {
            return;
        };

        // Logging an event about the log would cause the next one.
        event.paths.retain(|path| Some(path) != LOG_FILE.as_ref());
        if !event.paths.is_empty() {
            on_event(Touched {
                paths: event.paths,
                kind,
            });
        }
    };

    // A symlink to a high-level directory would cause that entire tree to be watched.
    let config = Config::default().with_follow_symlinks(false);
    let mut watcher = RecommendedWatcher::new(handler, config).map_err(describe_failure)?;
    watcher
        .watch(&prefix, RecursiveMode::Recursive)
        .map_err(describe_failure)?;
    Ok((watcher, prefix))
}

fn reason(error: &notify::Error) -> String {
    match &error.kind {
        notify::ErrorKind::MaxFilesWatch => {
            "the watch limit was reached; raise fs.inotify.max_user_watches to fix this".into()
        }
        notify::ErrorKind::Io(error) => error.to_string(),
        _ => error.to_string(),
    }
}

pub(super) fn classify(kind: &EventKind) -> Option<TouchKind> {
    Some(match kind {
        EventKind::Access(AccessKind::Close(AccessMode::Write)) => TouchKind::Written,
        EventKind::Access(_) => return None,
        EventKind::Modify(ModifyKind::Name(RenameMode::To | RenameMode::Both)) => {
            TouchKind::Written
        }
        EventKind::Modify(ModifyKind::Name(_) | ModifyKind::Metadata(_)) => TouchKind::Other,
        EventKind::Modify(_) => TouchKind::Changing,
        _ => TouchKind::Other,
    })
}
