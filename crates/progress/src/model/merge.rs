//! Combines two states of the progress that have diverged.

use serde::Deserialize;
use serde_json::Value;

use super::Progress;
use super::change::{Change, Key, diff, json};
use super::done::Done;
use super::languages::Languages;

/// One of the two sides of a merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Ours,
    Theirs,
}

/// Applies what `theirs` has changed since `base` to `ours`. If both have made a different choice,
/// `later_side` is called with our value and their change, and says which one counts.
pub(crate) fn three_way(
    base: &Progress,
    ours: &Progress,
    theirs: &Progress,
    later_side: impl Fn(&Value, &Change) -> Side,
) -> Progress {
    let mut merged = ours.clone();
    for change in diff(base, theirs) {
        let our_value = merged.get(change.key, &change.name);
        if our_value == change.from {
            merged.set(change.key, &change.name, &change.to);
        } else if our_value != change.to {
            merged.resolve(&change, later_side(&our_value, &change));
        }
    }

    merged.drop_reviews_without_a_pass();
    if !merged.has_work_at(merged.current.as_deref()) {
        // One side may have passed the exercise that the other side had reached.
        if merged.has_work_at(ours.current.as_deref()) {
            merged.current.clone_from(&ours.current);
        } else if merged.has_work_at(theirs.current.as_deref()) {
            merged.current.clone_from(&theirs.current);
        }
    }
    merged
}

impl Progress {
    /// Merges in a value that conflicts with ours. Nothing is removed, the further result wins, and
    /// of two choices, the `later` one does.
    pub(crate) fn resolve(&mut self, theirs: &Change, later: Side) {
        let our_value = self.get(theirs.key, &theirs.name);
        let value = resolved(theirs.key, our_value, theirs.to.clone(), later);
        self.set(theirs.key, &theirs.name, &value);
    }

    /// A review can't outlive its pass, which another computer or a later check may have removed.
    pub(crate) fn drop_reviews_without_a_pass(&mut self) {
        self.review.retain(|name, _| self.done.contains_key(name));
        self.queued_reviews
            .retain(|name, _| self.done.contains_key(name));
    }

    /// Returns whether there is something left to do in an exercise.
    pub(crate) fn has_work_at(&self, place: Option<&str>) -> bool {
        place.is_some_and(|name| {
            self.in_review(name) || !self.is_done(name) && !self.is_skipped(name)
        })
    }
}

/// Returns the value that wins a conflict over `key`. `later_side` says which one is more recent.
fn resolved(key: Key, ours: Value, theirs: Value, later_side: Side) -> Value {
    if theirs.is_null() {
        return ours;
    }
    if ours.is_null() {
        return theirs;
    }

    let [earlier, later] = match later_side {
        Side::Ours => [theirs, ours],
        Side::Theirs => [ours, theirs],
    };
    // If the two are equal in rank, `max_by_key` returns the second.
    match key {
        Key::Done => {
            let time = |done: &Value| Done::deserialize(done).ok().map(|done| done.at);
            std::cmp::max_by_key(earlier, later, time)
        }
        Key::Hints | Key::Parts | Key::RoadmapRevision => {
            std::cmp::max_by_key(earlier, later, Value::as_u64)
        }
        Key::Languages => {
            let mut languages = Languages::deserialize(earlier).unwrap_or_default();
            languages.merge(Languages::deserialize(later).unwrap_or_default());
            json(&languages)
        }
        _ => later,
    }
}
