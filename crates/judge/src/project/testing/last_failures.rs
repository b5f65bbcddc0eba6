//! Remembers which of a project's tests failed when they last ran, so that those run first.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use backlings_base::fs_util::{read_cache, write_cache};
use backlings_course::Exercise;
use serde::{Deserialize, Serialize};

use crate::Verdict;
use crate::project::cache::project_cache;
use crate::project::exercise::StageRequest;

/// Without its file, only the order of the tests changes.
pub(crate) struct LastFailures {
    path: PathBuf,
    stored: Stored,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Stored {
    /// The failed tests of each stage.
    tests: BTreeMap<String, BTreeSet<String>>,
    /// The stages whose soak tests failed.
    soak: BTreeSet<String>,
}

impl LastFailures {
    pub(crate) fn load(request: &StageRequest<'_>) -> Self {
        let path = project_cache(request.judge, &request.stage).join("last-failures.json");
        let stored = read_cache(&path).unwrap_or_default();
        Self { path, stored }
    }

    pub(crate) fn of(&self, stage: &Exercise) -> Vec<String> {
        let tests = self.stored.tests.get(&stage.name);
        tests.into_iter().flatten().cloned().collect()
    }

    pub(crate) fn has_soak_tests_of(&self, stage: &Exercise) -> bool {
        self.stored.soak.contains(&stage.name)
    }

    /// Stores a failure at once, because a learner often saves a fix before the run ends.
    pub(crate) fn add(&mut self, stage: &Exercise, test: &str) {
        self.change(|stored| {
            let tests = stored.tests.entry(stage.name.clone()).or_default();
            tests.insert(test.into());
        });
    }

    /// Stores the results of some of a stage's tests, whose names don't have the stage's in front.
    pub(crate) fn record(&mut self, stage: &Exercise, result: &Verdict) {
        let failed = result.failures.iter().map(|failure| &failure.test);
        let failed = failed.chain(result.kind.culprit());

        self.change(|stored| {
            let tests = stored.tests.entry(stage.name.clone()).or_default();
            tests.retain(|test| !result.passed.contains(test));
            tests.extend(failed.cloned());
            stored.tests.retain(|_, tests| !tests.is_empty());
        });
    }

    pub(crate) fn record_soak(&mut self, stage: &Exercise, result: &Verdict) {
        self.change(|stored| {
            if result.passed() {
                stored.soak.remove(&stage.name);
            } else {
                stored.soak.insert(stage.name.clone());
            }
        });
    }

    fn change(&mut self, change: impl FnOnce(&mut Stored)) {
        let before = self.stored.clone();
        change(&mut self.stored);
        if self.stored != before {
            write_cache(&self.path, &self.stored);
        }
    }
}
