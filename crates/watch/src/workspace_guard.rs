//! Ends watch mode or `serve` when the workspace is moved, deleted or replaced.
//!
//! A thread polls for that, because a build may be running while the caller is blocked, for
//! example on a terminal editor.
//!
//! From then on, nothing more may be written, so code that runs in the background creates directories
//! with `base::fs_util`.

use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};
use std::{fmt, io, thread};

use backlings_base::fs_util::count_entries;
use backlings_base::supervise::stop_all_jobs;
use backlings_base::sync;
use backlings_ui::invocation::quoted;
use backlings_workspace::files::{Absence, Presence};
use backlings_workspace::{STATE, Workspace};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// A deletion has ended once the number of files hasn't fallen for this long.
const QUIET_PERIOD: Duration = Duration::from_millis(500);

/// The error that says what happened to the workspace, and how to continue.
#[derive(Clone, Debug, thiserror::Error)]
pub struct WorkspaceGone {
    root: PathBuf,
    absence: Absence,
    arguments: String,
}

impl WorkspaceGone {
    fn command_in(&self, workspace: &Path) -> String {
        let command = format!("backlings -C {} {}", quoted(workspace), self.arguments);

        command.trim_end().into()
    }
}

impl fmt::Display for WorkspaceGone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let root = self.root.display();
        let elsewhere = self.command_in(Path::new("NEW_PATH"));

        match &self.absence {
            Absence::Moved(path) => write!(
                f,
                "the workspace {root} was moved, along with all of your work.\nTo continue, run `{}`.",
                self.command_in(path)
            ),
            Absence::Replaced => write!(
                f,
                "the workspace {root} was replaced by another one.\nTo open that one, run `{}`. If \
                 you moved yours, run `{elsewhere}`.",
                self.command_in(&self.root)
            ),
            Absence::StateMissing => write!(
                f,
                "the workspace {root} has lost its {STATE} directory, which holds your progress.\n\
                 Put it back and run `{}`, or start over in a new directory with `backlings init DIR`.",
                self.command_in(&self.root)
            ),
            Absence::Missing => write!(
                f,
                "the workspace {root} was moved or deleted.\nIf you moved it, run `{elsewhere}`. To \
                 start over, run `backlings init` in another directory."
            ),
        }
    }
}

/// Watches over a workspace until it is dropped.
pub struct WorkspaceGuard {
    monitor: Arc<Monitor>,
    /// The progress files that existed at the last check.
    progress_files: Vec<PathBuf>,
    /// Dropping this ends the thread.
    _stop: Sender<()>,
}

/// What the guard shares with its thread.
struct Monitor {
    presence: Presence,
    arguments: String,
    interrupt: Box<dyn Fn() + Send + Sync>,
    gone: OnceLock<WorkspaceGone>,
}

impl WorkspaceGuard {
    /// Starts watching. Once the workspace is gone, this calls `interrupt` and stops all jobs. The
    /// error then suggests running backlings with `arguments`.
    ///
    /// # Errors
    /// Fails if the thread can't be spawned.
    pub fn start(
        workspace: &Workspace,
        arguments: &str,
        interrupt: impl Fn() + Send + Sync + 'static,
    ) -> io::Result<Self> {
        let monitor = Arc::new(Monitor {
            presence: Presence::pin(workspace),
            arguments: arguments.into(),
            interrupt: Box::new(interrupt),
            gone: OnceLock::new(),
        });

        // The thread polls until the guard drops `stop`.
        let (stop, stopped) = mpsc::channel();
        let shared = Arc::clone(&monitor);
        sync::spawn("workspace guard", move || {
            while stopped.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                if shared.check().is_err() {
                    return;
                }
            }
        })?;

        Ok(Self {
            progress_files: monitor.existing_progress_files(),
            monitor,
            _stop: stop,
        })
    }

    /// Fails if the workspace is gone. Call this before anything that may write to it.
    pub fn check(&mut self) -> Result<(), WorkspaceGone> {
        self.monitor.check()?;

        let existing = self.monitor.existing_progress_files();
        let before = std::mem::replace(&mut self.progress_files, existing);
        for file in before {
            if !self.progress_files.contains(&file) {
                self.check_after_deletion_of(&file)?;
            }
        }

        Ok(())
    }

    /// Like [`Self::check`], but first waits to see whether the rest of the workspace is deleted too.
    /// Restoring `file` in the meantime would make that deletion fail.
    pub(super) fn check_after_deletion_of(&self, file: &Path) -> Result<(), WorkspaceGone> {
        let presence = &self.monitor.presence;
        wait_while_shrinking(presence.root(), || file.exists() || presence.is_gone());

        self.monitor.check()
    }
}

impl Monitor {
    fn check(&self) -> Result<(), WorkspaceGone> {
        if !self.presence.is_gone() {
            return Ok(());
        }

        // Whichever thread comes second waits here, so the process can't exit halfway through.
        Err(self.gone.get_or_init(|| self.shut_down()).clone())
    }

    fn shut_down(&self) -> WorkspaceGone {
        let presence = &self.presence;
        log::info!("the workspace {} is gone", presence.root().display());
        (self.interrupt)();
        stop_all_jobs();

        wait_while_shrinking(presence.root(), || !presence.has_original_root());
        presence.remove_leftover_build_output();

        WorkspaceGone {
            root: presence.root().into(),
            absence: presence.absence(),
            arguments: self.arguments.clone(),
        }
    }

    fn existing_progress_files(&self) -> Vec<PathBuf> {
        let files = self.presence.progress_files().into_iter();

        files.filter(|file| file.exists()).collect()
    }
}

/// Waits for as long as files keep disappearing from `dir`, or until `is_over` returns `true`.
fn wait_while_shrinking(dir: &Path, is_over: impl Fn() -> bool) {
    let mut before = usize::MAX;
    while !is_over() {
        let count = count_entries(dir);
        if count >= before {
            return;
        }
        before = count;

        let end = Instant::now() + QUIET_PERIOD;
        while Instant::now() < end && !is_over() {
            thread::sleep(POLL_INTERVAL);
        }
    }
}
