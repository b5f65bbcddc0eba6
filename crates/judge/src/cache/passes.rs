//! Remembers which sources have passed, so that `check` judges only what has changed.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use backlings_base::fs_util;
use backlings_course::Exercise;
use serde::{Deserialize, Serialize};

/// Maps each exercise to the cache key and test count of its last pass. The file is only a cache,
/// so losing or corrupting it is harmless.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct PassCache {
    #[serde(skip)]
    path: PathBuf,
    passed: HashMap<String, (String, usize)>,
}

impl PassCache {
    /// Loads the cache from the state directory.
    pub fn open(state: &Path) -> Self {
        let path = state.join(super::CACHE).join("passed.json");
        let stored: Self = fs_util::read_cache(&path).unwrap_or_default();
        Self { path, ..stored }
    }

    /// Returns the test count if a pass is cached for the exercise under this key.
    pub fn passed(&self, exercise: &Exercise, key: &str) -> Option<usize> {
        let name = &exercise.name;
        let Some((passed_key, tests)) = self.passed.get(&exercise.version_key()) else {
            log::debug!("pass of {name}: cache miss, no pass is recorded");
            return None;
        };
        if passed_key != key {
            log::debug!("pass of {name}: cache miss, the code, tests or compiler changed");
            return None;
        }

        log::debug!("pass of {name}: cache hit");
        Some(*tests)
    }

    /// Records that the exercise passed `tests` tests with this key.
    pub fn remember(&mut self, exercise: &Exercise, key: String, tests: usize) {
        self.passed.insert(exercise.version_key(), (key, tests));
    }

    /// Writes the cache. Errors are ignored, because at worst the next check is slower.
    pub fn save(&self) {
        fs_util::write_cache(&self.path, self);
    }
}
