//! Remembers which sources have passed, so that `check` judges only what has changed.

pub(super) mod recheck;

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::Exercise;
use serde::{Deserialize, Serialize};

/// Maps each exercise to the cache key and test count of its last pass. The file is only a cache,
/// so losing or corrupting it is harmless.
#[derive(Debug, Default)]
pub struct PassCache {
    path: PathBuf,
    passed: HashMap<String, (String, usize)>,
}

#[derive(Default, Serialize, Deserialize)]
struct Stored {
    passed: HashMap<String, (String, usize)>,
}

impl PassCache {
    /// Loads the cache from the state directory.
    pub fn open(state: &Path) -> Self {
        let path = state.join("cache").join("passed.json");
        let stored = fs::read(&path)
            .ok()
            .and_then(|bytes| serde_json::from_slice::<Stored>(&bytes).ok());
        Self {
            path,
            passed: stored.unwrap_or_default().passed,
        }
    }

    /// Returns the test count if a pass is cached for the exercise under this key.
    pub fn passed(&self, exercise: &Exercise, key: &str) -> Option<usize> {
        let (known, tests) = self.passed.get(&exercise.version_key())?;
        (known == key).then_some(*tests)
    }

    /// Records that the exercise passed `tests` tests with this key.
    pub fn remember(&mut self, exercise: &Exercise, key: String, tests: usize) {
        self.passed.insert(exercise.version_key(), (key, tests));
    }

    /// Writes the cache. Errors are ignored, because at worst the next check is slower.
    pub fn save(&self) {
        let stored = Stored {
            passed: self.passed.clone(),
        };
        let Ok(json) = serde_json::to_vec(&stored) else {
            return;
        };
        let Some(parent) = self.path.parent() else {
            return;
        };
        let _ = fs::create_dir_all(parent).and_then(|()| fs::write(&self.path, json));
    }
}
