//! Finds the course that a `dev` command works on, and sets up its judge.

use std::path::{Path, PathBuf};

use backlings_base::exit::bail_usage;
use backlings_base::supervise::Supervisor;
use backlings_judge::Judge;

use crate::commands::shared::open::current_dir;
use crate::commands::shared::options::Global;

/// Returns the course directory: the value of `--track`, or else the nearest directory at or above
/// the current one that contains `info.toml`.
pub(super) fn course_dir(global: &Global) -> anyhow::Result<PathBuf> {
    if let Some(dir) = &global.track {
        return Ok(std::path::absolute(dir).unwrap_or_else(|_| dir.clone()));
    }
    let cwd = current_dir()?;
    match cwd.ancestors().find(|dir| dir.join("info.toml").is_file()) {
        Some(dir) => Ok(dir.into()),
        None => bail_usage!(
            "no info.toml found in this directory or its parents; change to the course directory \
             or pass it with `--track`"
        ),
    }
}

/// Returns the directory for caches and build output. It is under `target`, which git ignores.
pub(super) fn state_dir(course: &Path) -> PathBuf {
    course.join("target").join("backlings")
}

/// Returns the number of parallel jobs. The default exceeds the core count because some tests spend
/// their time waiting on a deadline.
pub(super) fn jobs(requested: Option<u16>) -> usize {
    requested.map_or_else(|| backlings_base::supervise::cores() * 3 / 2, usize::from)
}

pub(super) fn judge(course: &Path) -> anyhow::Result<Judge> {
    let supervisor = Supervisor::from_current_exe()?;
    Ok(Judge::new(supervisor, course, &state_dir(course)))
}
