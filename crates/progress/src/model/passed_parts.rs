//! Counts the passed parts of an exercise in each way that the releases have divided it.
//!
//! The key `NAME` counts the parts of the exercise's original division, which is all that releases up
//! to 0.15 know. The key `NAME/8` counts those of a subdivision into eight parts. Those releases
//! preserve and merge it like the count of an unknown exercise.
//!
//! A subdivision's count only exists along with the original one, which may be 0 for that reason. A reset
//! therefore removes both, whichever release has logged it.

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

/// Returns the counts that stand for `passed` of the exercise's current parts.
pub fn part_counts(exercise: &Exercise, passed: usize) -> PartCounts {
    if passed == 0 {
        return PartCounts::new();
    }

    let divisions = exercise.divisions();
    keys(&exercise.name, &divisions)
        .zip(divisions.completed_by(passed))
        .collect()
}

/// Returns how many parts of the original division `passed` of the current ones complete.
pub fn original_count(exercise: &Exercise, passed: usize) -> usize {
    let divisions = exercise.divisions();
    divisions.completed_by(passed).next().unwrap_or(passed)
}

/// Returns how many current parts have passed. An earlier release only raises the counts that it knows,
/// so the furthest one applies.
pub fn current_count(counts: &PartCounts, name: &str, divisions: &Divisions) -> usize {
    if !counts.contains_key(name) {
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
        let exercises = self.parts.keys().filter_map(|name| course.exercise(name));
        exercises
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

    pub(crate) fn counts_subdivisions(&self) -> bool {
        self.parts.keys().any(|key| key.contains(SEPARATOR))
    }

    pub(crate) fn rename_parts(&mut self, old: &str, new: &str) {
        for (key, count) in counts_of(&self.parts, old) {
            self.parts.remove(&key);
            raise(&mut self.parts, [(key.replacen(old, new, 1), count)]);
        }
    }

    /// Removes the counts of the subdivisions whose original count has been removed.
    pub(crate) fn drop_orphaned_part_counts(&mut self) {
        if self.counts_subdivisions() {
            let all = self.parts.clone();
            self.parts
                .retain(|key, _| all.contains_key(exercise_of(key)));
        }
    }

    /// After a merge, adds the other counts that go with each subdivision's count that `side` has won.
    pub(crate) fn complete_part_counts(&mut self, side: &Self, base: &Self) {
        for (key, count) in &side.parts {
            let is_new = base.parts.get(key) != Some(count);
            if key.contains(SEPARATOR) && is_new && self.parts.get(key) == Some(count) {
                raise(&mut self.parts, counts_of(&side.parts, exercise_of(key)));
            }
        }
    }
}
