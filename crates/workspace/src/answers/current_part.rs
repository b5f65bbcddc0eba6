//! Finds the current part for a command that doesn't run the tests.

use std::collections::HashMap;
use std::path::PathBuf;

use backlings_base::fs_util::{read_cache, write_cache};
use backlings_judge::{Sources, Verdict};
use backlings_progress::Progress;
use backlings_study::PassedParts;
use serde::{Deserialize, Serialize};

use crate::{WorkingCopy, Workspace};

/// The first part that fails in an exercise whose parts have all passed before. If the cache is lost,
/// the next verdict finds it again.
#[derive(PartialEq, Serialize, Deserialize)]
struct FailingPart {
    /// The hash of the learner's files.
    hash: String,
    number: usize,
}

type Cache = HashMap<String, FailingPart>;

/// Returns the number of the [current part](PassedParts::current), if the exercise has one.
pub fn current_part(copy: WorkingCopy<'_>, progress: &Progress) -> Option<usize> {
    PassedParts::of(progress, copy.exercise).current(cached_failing_part(copy))
}

fn cached_failing_part(copy: WorkingCopy<'_>) -> Option<usize> {
    let cache: Cache = read_cache(&cache_path(copy.workspace))?;
    let failing = cache.get(&copy.exercise.name)?;

    let sources = Sources::read(copy.workspace.root(), copy.exercise).ok()?;
    let is_same_code = sources.hash.to_string() == failing.hash;
    (is_same_code && failing.number <= copy.exercise.parts.len()).then_some(failing.number)
}

/// Remembers which part fails, if that makes it the current one.
pub(crate) fn cache_failing_part(copy: WorkingCopy<'_>, verdict: &Verdict, progress: &Progress) {
    let parts = PassedParts::of(progress, copy.exercise);
    if parts.total == 0 || !parts.are_all() || verdict.filter.is_some() {
        return;
    }

    let failing = verdict.failing_part().map(|number| FailingPart {
        hash: verdict.hash.to_string(),
        number,
    });

    let path = cache_path(copy.workspace);
    let mut cache: Cache = read_cache(&path).unwrap_or_default();
    let name = &copy.exercise.name;
    if cache.remove(name) != failing {
        cache.extend(failing.map(|failing| (name.clone(), failing)));
        write_cache(&path, &cache);
    }
}

fn cache_path(workspace: &Workspace) -> PathBuf {
    workspace.cache_dir().join("failing_parts.json")
}
