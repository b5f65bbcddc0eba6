//! Counts the passed parts of an exercise, which a later release of the course may subdivide.
//!
//! A count's key names the division in which the parts were passed: `NAME` for the exercise's original
//! one, and `NAME/8` for a subdivision into eight parts.

use std::collections::BTreeMap;

use backlings_course::{Course, Divisions, Exercise};
use serde::{Deserialize, Serialize};

use super::{Names, Progress};

/// Numbers of leading parts that have passed, keyed by exercise and division.
pub type PartCounts = BTreeMap<String, usize>;

/// One of an exercise's parts, as in "part 2 of 5". The count tells the divisions of an exercise apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PartNumber {
    pub number: usize,
    pub of: usize,
}

const SEPARATOR: char = '/';

/// Returns the count that stands for `passed` of the exercise's current parts.
pub fn part_counts(exercise: &Exercise, passed: usize) -> PartCounts {
    let mut counts = PartCounts::new();
    if passed > 0 {
        let current_key = keys(&exercise.name, &exercise.divisions()).last();
        counts.extend(current_key.map(|key| (key, passed)));
    }
    counts
}

/// Returns how many current parts have passed. Of the counts in several divisions, the furthest applies.
pub fn current_count(counts: &PartCounts, name: &str, divisions: &Divisions) -> usize {
    if counts.is_empty() {
        return 0;
    }

    keys(name, divisions)
        .zip(divisions.sizes())
        .filter_map(|(key, size)| divisions.convert(*counts.get(&key)?, size))
        .max()
        .unwrap_or(0)
}

/// Returns the key of each division, oldest first.
fn keys(name: &str, divisions: &Divisions) -> impl Iterator<Item = String> {
    let subdivisions = divisions.sizes().skip(1);
    let subdivision_keys = subdivisions.map(move |size| format!("{name}{SEPARATOR}{size}"));
    std::iter::once(name.to_string()).chain(subdivision_keys)
}

pub(crate) fn exercise_of(key: &str) -> &str {
    key.split_once(SEPARATOR).map_or(key, |(name, _)| name)
}

/// Returns one exercise's counts.
pub(crate) fn counts_of(counts: &PartCounts, name: &str) -> PartCounts {
    let mut own = counts.clone();
    own.retain(|key, _| exercise_of(key) == name);
    own
}

/// Replaces a former name of the exercise in a key.
pub(crate) fn with_current_name(key: &str, names: &Names) -> String {
    let former = exercise_of(key);
    match names.get(former) {
        Some(name) => key.replacen(former, name, 1),
        None => key.into(),
    }
}

/// Adds `others` to `counts`, keeping the higher count for each key.
pub(crate) fn raise(counts: &mut PartCounts, others: impl IntoIterator<Item = (String, usize)>) {
    for (key, count) in others {
        let highest = counts.entry(key).or_default();
        *highest = count.max(*highest);
    }
}

impl Progress {
    /// Returns how many leading parts have passed since the exercise last passed or started over.
    /// Like a pass, the count doesn't depend on the language, and a failure doesn't lower it.
    pub fn passed_parts_of(&self, exercise: &Exercise) -> usize {
        current_count(&self.parts, &exercise.name, &exercise.divisions())
    }

    /// Returns [`Self::passed_parts_of`] for the exercises that have any, keyed by name.
    pub fn passed_parts_in(&self, course: &Course) -> BTreeMap<String, usize> {
        self.parts
            .keys()
            .filter_map(|key| course.exercise(exercise_of(key)))
            .map(|exercise| (exercise.name.clone(), self.passed_parts_of(exercise)))
            .collect()
    }

    pub fn has_passed_parts(&self, name: &str) -> bool {
        let mut counts = self.parts.iter();
        counts.any(|(key, &count)| count > 0 && exercise_of(key) == name)
    }

    /// Marks the first `passed` parts as passed, unless more than those have.
    pub fn pass_parts_of(&mut self, exercise: &Exercise, passed: usize) {
        raise(&mut self.parts, part_counts(exercise, passed));
    }

    pub(crate) fn rename_parts(&mut self, old: &str, new: &str) {
        for (key, count) in counts_of(&self.parts, old) {
            self.parts.remove(&key);
            raise(&mut self.parts, [(key.replacen(old, new, 1), count)]);
        }
    }
}
