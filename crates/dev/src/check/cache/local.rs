//! The local cache of `dev check` results on this machine.

use std::path::{Path, PathBuf};

use backlings_base::fs_util;
use backlings_course::Exercise;

use crate::check::target::{TargetKind, TargetResults};

/// Target results, stored in one file per exercise. The files may be deleted or corrupted at any
/// time without affecting correctness.
#[derive(Debug)]
pub struct LocalCache {
    dir: PathBuf,
    /// Where a full run stores its results. A full run doesn't reuse results from any other kind of
    /// run.
    full_run: Option<PathBuf>,
}

impl LocalCache {
    /// Opens the cache in a state directory.
    pub fn open(state: &Path) -> Self {
        Self {
            dir: state.join("checked"),
            full_run: None,
        }
    }

    /// Opens the cache of the full run in progress.
    pub(crate) fn of_full_run(state: &Path) -> Self {
        Self {
            full_run: Some(state.join("full-run")),
            ..Self::open(state)
        }
    }

    /// Discards the full run's results, so that the next one starts from scratch.
    pub(crate) fn end_full_run(&self) {
        if let Some(dir) = &self.full_run {
            backlings_base::supervise::remove_dir(dir);
        }
    }

    /// Returns the fastest run time of the solution's tests, in milliseconds.
    pub fn run_ms(&self, exercise: &Exercise) -> Option<u64> {
        self.get(exercise).get(&TargetKind::Solution)?.run_ms
    }

    /// Returns the median time from edit to verdict, in milliseconds. Each wrong answer is treated
    /// as an edit to the previously judged target.
    pub fn verdict_ms(&self, exercise: &Exercise) -> Option<u64> {
        let mut times = Vec::new();
        for (kind, result) in self.get(exercise) {
            if matches!(kind, TargetKind::Wrong(_)) {
                times.extend(result.verdict_ms);
            }
        }

        times.sort_unstable();
        times.get(times.len() / 2).copied()
    }

    pub fn get(&self, exercise: &Exercise) -> TargetResults {
        let dir = self.full_run.as_ref().unwrap_or(&self.dir);
        fs_util::read_cache(&path(dir, exercise)).unwrap_or_default()
    }

    /// Saves an exercise's results. Errors are ignored because at worst the next check is slower.
    pub fn save(&self, exercise: &Exercise, results: &TargetResults) {
        for dir in self.full_run.iter().chain([&self.dir]) {
            fs_util::write_cache(&path(dir, exercise), results);
        }
    }
}

fn path(dir: &Path, exercise: &Exercise) -> PathBuf {
    let cause = match exercise.cause_name() {
        Some(name) => format!(".{name}"),
        None => String::new(),
    };
    dir.join(format!("{}{cause}.json", exercise.version_key()))
}
