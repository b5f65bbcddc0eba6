//! Locates a project's part of the judge's cache.

use std::path::PathBuf;

use backlings_course::Exercise;

use crate::Judge;

/// Returns the project's part of the cache. All workers share it, because each copy would need
/// its own build of the dependencies.
pub fn project_cache(judge: &Judge, stage: &Exercise) -> PathBuf {
    judge.groups.cache.join(stage.code_dir())
}
