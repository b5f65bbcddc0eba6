//! Caches the known mistake from each exercise's latest verdict, so that `backlings hint` can show
//! its hint.

use std::collections::HashMap;
use std::path::PathBuf;

use backlings_base::fs_util::{read_cache, write_cache};
use backlings_course::Exercise;
use backlings_diagnosis::{Certainty, Explained, KnownMistake};
use backlings_judge::Sources;
use serde::{Deserialize, Serialize};

use crate::{WorkingCopy, Workspace, files};

/// A known mistake that was found in the learner's code. If the cache is lost, the next verdict
/// finds it again.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct CachedMistake {
    /// The hash of the learner's files.
    hash: String,
    /// The wrong answer's name.
    name: String,
    /// Whether `backlings hint` has shown its hint.
    #[serde(rename = "told")]
    hint_shown: bool,
}

type Cache = HashMap<String, CachedMistake>;

/// Returns the known mistake in the learner's current files, if a verdict found one and its
/// hint hasn't been shown. If `mark_shown` is set, it won't be returned again.
pub fn known_mistake(copy: WorkingCopy<'_>, mark_shown: bool) -> Option<KnownMistake> {
    let workspace = copy.workspace;
    let exercise = copy.exercise;

    let mut cache = load_mistakes_for(workspace, exercise);
    let mistake = cache.get_mut(&exercise.name)?;
    if mistake.hint_shown {
        return None;
    }

    let sources = Sources::read(workspace.root(), exercise).ok()?;
    if !files::hashes(exercise, &sources).contains(&mistake.hash) {
        log::debug!(
            "ignoring the cached mistake in {}: the files have changed",
            exercise.name
        );
        return None;
    }

    let variant = exercise.variant_in(&sources.files)?;
    let Ok(Ok(answer)) = copy.course.wrong_answer(&variant, &mistake.name) else {
        return None;
    };
    log::debug!(
        "using the cached mistake {} in {}",
        mistake.name,
        exercise.name
    );
    if mark_shown {
        mistake.hint_shown = true;
        write_cache(&mistakes_path(workspace), &cache);
    }

    Some(KnownMistake {
        name: answer.name,
        why: answer.why,
        hint: answer.hint,
        certainty: Certainty::Possible,
    })
}

fn mistakes_path(workspace: &Workspace) -> PathBuf {
    workspace.cache_dir().join("misconceptions.json")
}

/// Loads the cache, moving any entry under a former name of `exercise` to its current name.
fn load_mistakes_for(workspace: &Workspace, exercise: &Exercise) -> Cache {
    let mut cache: Cache = read_cache(&mistakes_path(workspace)).unwrap_or_default();
    for alias in &exercise.aliases {
        if let Some(known) = cache.remove(alias) {
            cache.entry(exercise.name.clone()).or_insert(known);
        }
    }
    cache
}

/// Caches a verdict's known mistake, or clears the entry if it has none.
pub(crate) fn cache_mistake(workspace: &Workspace, exercise: &Exercise, verdict: &Explained) {
    let mut cache = load_mistakes_for(workspace, exercise);
    let before = cache.remove(&exercise.name);
    let now = verdict.known_mistake().map(|found| CachedMistake {
        hash: verdict.hash.to_string(),
        name: found.name.clone(),
        hint_shown: false,
    });

    let key = |it: &CachedMistake| (it.hash.clone(), it.name.clone());
    if before.as_ref().map(key) != now.as_ref().map(key) {
        cache.extend(now.map(|now| (exercise.name.clone(), now)));
        write_cache(&mistakes_path(workspace), &cache);
    }
}
