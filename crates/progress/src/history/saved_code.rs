//! What the history says about a snapshot: the results that its code had when it was saved.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::Exercise;
use serde::{Deserialize, Serialize};

use crate::model::done::Done;
use crate::model::passed_parts::{self, PartCounts};
use crate::model::{Names, Progress};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SavedCode {
    /// The snapshot's directory, relative to `attempts`.
    pub(crate) path: String,
    /// The number of the part whose pass it was saved for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) passed_part: Option<usize>,
    /// What format 1 had instead of that if the part completed none of the original ones.
    #[serde(default, skip_serializing)]
    pub(crate) passed_subdivision: bool,
    #[serde(flatten)]
    pub(crate) results: Results,
}

/// The results that belong to the code of an exercise, or of all stages of a project.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Results {
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub done: BTreeMap<String, Done>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub parts: PartCounts,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub bypassed: BTreeSet<String>,
}

impl Results {
    /// Collects the current results of `exercises`. The code of a review hasn't passed yet.
    pub fn of(progress: &Progress, exercises: &[String]) -> Self {
        let mut results = Self::default();
        for name in exercises {
            if let Some(done) = progress.done.get(name)
                && !progress.in_review(name)
            {
                results.done.insert(name.clone(), done.clone());
            } else {
                results
                    .parts
                    .extend(passed_parts::counts_of(&progress.parts, name));
            }
            if progress.bypassed.contains(name) {
                results.bypassed.insert(name.clone());
            }
        }
        results
    }

    /// Returns how many of an unfinished exercise's current parts the code has passed.
    pub fn passed_parts_of(&self, exercise: &Exercise) -> usize {
        passed_parts::current_count(&self.parts, &exercise.name, &exercise.divisions())
    }

    /// Returns whether there is a pass or a passed part that the progress lacks.
    pub fn go_beyond(&self, progress: &Progress) -> bool {
        let has_more_parts = |(key, count): (&String, &usize)| {
            let recorded = progress.parts.get(key).unwrap_or(&0);
            progress.awaits_pass(passed_parts::exercise_of(key)) && count > recorded
        };
        self.done.keys().any(|name| progress.awaits_pass(name))
            || self.parts.iter().any(has_more_parts)
    }

    /// Adds the results that the same code had at a later time.
    pub(crate) fn extend(&mut self, later: &Self, names: &Names) {
        let current = |name: &String| names.get(name).unwrap_or(name).clone();

        for (name, done) in &later.done {
            self.done.insert(current(name), done.clone());
        }
        for (key, &count) in &later.parts {
            let key = passed_parts::with_current_name(key, names);
            passed_parts::raise(&mut self.parts, [(key, count)]);
        }
        self.bypassed = later.bypassed.iter().map(current).collect();
    }
}
