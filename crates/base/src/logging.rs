//! The diagnostic log, which is off unless `BACKLINGS_LOG` names a file. It never uses the terminal.

use std::fmt::Display;
use std::fs::File;
use std::io::{self, Write};
use std::panic::Location;
use std::path::Path;
use std::time::Instant;

use log::{LevelFilter, Log, Metadata, Record};

use crate::text;

/// The environment variable with the log's path.
pub const VARIABLE: &str = "BACKLINGS_LOG";

/// Starts appending to the log at `path`.
///
/// # Errors
/// Fails if the file can't be opened.
pub fn start(path: &Path) -> io::Result<()> {
    let logger = FileLogger {
        file: File::options().create(true).append(true).open(path)?,
        started: Instant::now(),
    };
    if log::set_logger(Box::leak(Box::new(logger))).is_ok() {
        log::set_max_level(LevelFilter::Debug);
    }
    Ok(())
}

/// For errors that we deliberately ignore. An error that affects the user's data is reported instead.
pub trait LogError<T> {
    /// Like [`Result::ok`], but logs the error with the caller's file and line. `action` says what
    /// failed, such as "removing the stale binary".
    #[track_caller]
    fn log_error(self, action: impl Display) -> Option<T>;
}

impl<T, E: Display> LogError<T> for Result<T, E> {
    #[track_caller]
    fn log_error(self, action: impl Display) -> Option<T> {
        match self {
            Ok(value) => Some(value),
            Err(error) => {
                let caller = Location::caller();
                log::warn!(
                    target: "backlings",
                    "{}:{}: {action} failed: {error:#}",
                    caller.file(),
                    caller.line()
                );
                None
            }
        }
    }
}

struct FileLogger {
    file: File,
    started: Instant,
}

impl Log for FileLogger {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.target().starts_with("backlings") || metadata.level() <= log::Level::Warn
    }

    fn log(&self, record: &Record<'_>) {
        if !self.enabled(record.metadata()) {
            return;
        }

        let line = format!(
            "{:.3} [{}] {} {}: {}\n",
            self.started.elapsed().as_secs_f64(),
            std::process::id(),
            record.level(),
            record.target(),
            text::one_line(&record.args().to_string())
        );
        // One write keeps the lines of several threads and processes apart. If it fails, there is
        // nowhere to say so.
        let _ = (&self.file).write_all(line.as_bytes());
    }

    fn flush(&self) {}
}

/// A step of a run, or a result that watch mode has put on the screen. `dev bench` waits for these in the
/// log, so that it doesn't depend on the screen's wording.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// A test's failure, or the evidence of a wait, is shown before the run has ended.
    FailureShown,
    /// The current part's own tests have passed, and the earlier parts' tests are running.
    PartPassShown,
    /// A part has passed for the first time.
    PartPassed,
    /// A stage's own tests have passed, and its regression tests are running.
    OwnTestsPassed,
    /// A run has ended.
    Verdict,
    /// A project's own build command is about to run.
    BuildStarted,
    /// That build has ended.
    BuildEnded,
}

impl Milestone {
    pub fn log(self) {
        log::info!("{}", self.message());
    }

    /// Returns how often the milestone appears in the text of a log.
    pub fn count_in(self, log: &str) -> usize {
        let message = self.message();
        log.lines().filter(|line| line.ends_with(&message)).count()
    }

    fn message(self) -> String {
        format!("milestone {self:?}")
    }
}
