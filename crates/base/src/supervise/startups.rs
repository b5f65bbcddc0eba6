//! The time that a job has spent starting services, which doesn't count against its limits.
//!
//! After each start, the job appends a line with the wall-clock and CPU milliseconds to a log.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::launch::Launch;

/// The environment variable that holds the path of the log.
pub(super) const VARIABLE: &str = "BACKLINGS_STARTUP_LOG";

/// Returns the path of a job's log, if it has one.
pub(super) fn log(launch: Launch, scratch: Option<&Path>) -> Option<PathBuf> {
    if !launch.free_startups {
        return None;
    }

    Some(scratch?.join("startups.log"))
}

/// The total time of the starts so far.
#[derive(Clone, Copy, Default)]
pub(super) struct Startups {
    pub(super) wall: Duration,
    pub(super) cpu: Duration,
}

impl Startups {
    pub(super) fn read(log: Option<&Path>) -> Self {
        let text = log.and_then(|log| fs::read_to_string(log).ok());
        let time = |word: &str| Duration::from_millis(word.parse::<u32>().unwrap_or(0).into());

        let mut total = Self::default();
        for line in text.unwrap_or_default().lines() {
            if let Some((wall, cpu)) = line.split_once(' ') {
                total.wall += time(wall);
                total.cpu += time(cpu);
            }
        }
        total
    }
}
