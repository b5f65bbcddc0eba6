//! Caches the known mistake from each exercise's latest verdict, so that `backlings hint` can show
//! its hint.

use std::collections::HashMap;
use std::path::PathBuf;

use backlings_base::fs_util::write;
use backlings_course::{Course, Exercise};
use backlings_judge::{KnownMistake, Sources, Verdict};
use serde::{Deserialize, Serialize};

use super::Workspace;
use super::update::renames::hashes;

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

impl Workspace {
    /// Caches a verdict's known mistake, or clears the entry if it has none.
    pub(super) fn cache_mistake(&self, exercise: &Exercise, verdict: &Verdict) {
        let mut cache = self.load_mistakes_for(exercise);
        let before = cache.get(&exercise.name).cloned();
        let now = verdict.known_mistake.as_ref().map(|found| CachedMistake {
            hash: verdict.hash.to_string(),
            name: found.name.clone(),
            hint_shown: false,
        });
        let same =
            |one: &CachedMistake, two: &CachedMistake| one.hash == two.hash && one.name == two.name;
        match (&before, now) {
            (None, None) => return,
            (Some(before), Some(now)) if same(before, &now) => return,
            (_, Some(now)) => drop(cache.insert(exercise.name.clone(), now)),
            (_, None) => drop(cache.remove(&exercise.name)),
        }
        self.save_mistakes(&cache);
    }

    /// Returns the known mistake in the learner's current files, if a verdict found one and its
    /// hint hasn't been shown. If `mark_shown` is set, it won't be returned again.
    pub fn known_mistake(
        &self,
        course: &Course,
        exercise: &Exercise,
        mark_shown: bool,
    ) -> Option<KnownMistake> {
        let mut cache = self.load_mistakes_for(exercise);
        let known = cache
            .get_mut(&exercise.name)
            .filter(|known| !known.hint_shown)?;
        let sources = Sources::read(&self.root, exercise).ok()?;
        if !hashes(exercise, &sources).contains(&known.hash) {
            return None;
        }
        let variant = exercise.variant_in(&sources.files)?;
        let answer = course.wrong_answer(&variant, &known.name).ok()?.ok()?;
        if mark_shown {
            known.hint_shown = true;
            self.save_mistakes(&cache);
        }
        Some(KnownMistake {
            name: answer.name,
            why: answer.why,
            hint: answer.hint,
        })
    }

    fn mistakes_path(&self) -> PathBuf {
        self.state().join("cache").join("misconceptions.json")
    }

    /// Loads the cache, moving any entry under a former name of `exercise` to its current name.
    fn load_mistakes_for(&self, exercise: &Exercise) -> Cache {
        let mut cache = self.load_mistakes();
        for alias in &exercise.aliases {
            if let Some(known) = cache.remove(alias) {
                cache.entry(exercise.name.clone()).or_insert(known);
            }
        }
        cache
    }

    fn load_mistakes(&self) -> Cache {
        let bytes = std::fs::read(self.mistakes_path()).ok();
        let cache = bytes.and_then(|bytes| serde_json::from_slice(&bytes).ok());
        cache.unwrap_or_default()
    }

    fn save_mistakes(&self, cache: &Cache) {
        if let Ok(json) = serde_json::to_vec(cache) {
            let _ = write(&self.mistakes_path(), &json);
        }
    }
}
