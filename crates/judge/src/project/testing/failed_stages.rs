//! Remembers which stages failed their latest regression or soak tests, so that those run first.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use backlings_base::logging::LogError;
use backlings_course::Exercise;

use crate::Verdict;
use crate::project::cache::project_cache;
use crate::project::exercise::StageRequest;

pub(crate) struct FailedStages {
    path: PathBuf,
    names: BTreeSet<String>,
}

impl FailedStages {
    pub(crate) fn load(request: &StageRequest<'_>) -> Self {
        let path = project_cache(request.judge, &request.stage).join("failed-stages");
        let text = fs::read_to_string(&path).unwrap_or_default();
        let names = text.lines().map(String::from).collect();
        Self { path, names }
    }

    pub(crate) fn contains(&self, stage: &Exercise) -> bool {
        self.names.contains(&stage.name)
    }

    /// Stores a result at once, because a learner often saves a fix before the run ends.
    pub(crate) fn record(&mut self, stage: &Exercise, result: &Verdict) {
        let has_changed = if result.passed() {
            self.names.remove(&stage.name)
        } else {
            self.names.insert(stage.name.clone())
        };

        // Without the file, only the order of the tests changes.
        if has_changed {
            let names: Vec<&str> = self.names.iter().map(String::as_str).collect();
            fs::write(&self.path, names.join("\n")).log_error("recording the failed stages");
        }
    }
}
