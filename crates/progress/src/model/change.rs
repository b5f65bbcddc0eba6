//! Describes the difference between two states of the progress as a list of changed values, which
//! the history stores.

use std::collections::{BTreeMap, BTreeSet};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Progress;
use super::languages::Languages;

/// A field of the progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Key {
    Course,
    Roadmap,
    RoadmapRevision,
    KeptPlaces,
    Current,
    ReturnTo,
    WarmUp,
    FirstProject,
    Skipped,
    Bypassed,
    Read,
    /// The learner's languages, without the exercises that were switched individually.
    Languages,
    SwitchedLanguage,
    Schedule,
    Done,
    Hints,
    Parts,
    Review,
    Waiting,
    QueuedReview,
    Placement,
    CapacitySheet,
    InterviewPlan,
    /// A field that a newer release has added.
    #[serde(other)]
    Unknown,
}

impl Key {
    /// Returns whether the field is a result of working on an exercise, as opposed to a choice.
    /// Releases up to 0.14 logged only the results.
    pub(crate) fn is_result(self) -> bool {
        matches!(
            self,
            Self::Done | Self::Hints | Self::Parts | Self::Review | Self::Waiting
        )
    }

    /// Returns whether the field is a map or a set whose keys are exercise names.
    pub(crate) fn is_per_exercise(self) -> bool {
        self.is_result()
            || matches!(
                self,
                Self::Skipped | Self::Bypassed | Self::SwitchedLanguage | Self::QueuedReview
            )
    }
}

/// A new value for a field, or for one member of a map or a set. `null` stands for an absent value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Change {
    pub(crate) key: Key,
    /// The member's name, or an empty string if the field has a single value.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) name: String,
    /// The value that was replaced. The history only keeps it for changes that can be undone.
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub(crate) from: Value,
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub(crate) to: Value,
}

impl Change {
    /// Returns the change that has the opposite effect.
    pub(crate) fn reversed(self) -> Self {
        Self {
            from: self.to,
            to: self.from,
            ..self
        }
    }
}

/// Returns the changes that turn `old` into `new`.
pub(crate) fn diff(old: &Progress, new: &Progress) -> Vec<Change> {
    // The pattern lists every field, so that a new one can't be left out of the history.
    let Progress {
        course,
        selected_roadmap,
        roadmap_revision,
        kept_places,
        current,
        return_to,
        warm_up,
        first_project,
        skipped,
        bypassed,
        read,
        languages,
        plan,
        done,
        hints,
        parts,
        review,
        waiting,
        queued_reviews,
        placement,
        capacity_sheets,
        interview_plan,
        other: _,
    } = old;

    let mut diff = Diff::default();
    diff.value(Key::Course, course, &new.course);
    diff.value(Key::Roadmap, selected_roadmap, &new.selected_roadmap);
    diff.value(
        Key::RoadmapRevision,
        roadmap_revision,
        &new.roadmap_revision,
    );
    diff.map(Key::KeptPlaces, kept_places, &new.kept_places);
    diff.value(Key::Current, current, &new.current);
    diff.value(Key::ReturnTo, return_to, &new.return_to);
    diff.value(Key::WarmUp, warm_up, &new.warm_up);
    diff.value(Key::FirstProject, first_project, &new.first_project);
    diff.set(Key::Skipped, skipped, &new.skipped);
    diff.set(Key::Bypassed, bypassed, &new.bypassed);
    diff.set(Key::Read, read, &new.read);
    diff.value(Key::Languages, &choice(languages), &choice(&new.languages));
    diff.map(
        Key::SwitchedLanguage,
        &languages.exercises,
        &new.languages.exercises,
    );
    diff.value(Key::Schedule, plan, &new.plan);
    diff.map(Key::Done, done, &new.done);
    diff.map(Key::Hints, hints, &new.hints);
    diff.map(Key::Parts, parts, &new.parts);
    diff.map(Key::Review, review, &new.review);
    diff.map(Key::Waiting, waiting, &new.waiting);
    diff.map(Key::QueuedReview, queued_reviews, &new.queued_reviews);
    diff.map(Key::Placement, placement, &new.placement);
    diff.map(Key::CapacitySheet, capacity_sheets, &new.capacity_sheets);
    diff.value(Key::InterviewPlan, interview_plan, &new.interview_plan);
    diff.changes
}

#[derive(Default)]
struct Diff {
    changes: Vec<Change>,
}

impl Diff {
    fn value<T: Serialize + Default + PartialEq>(&mut self, key: Key, old: &T, new: &T) {
        if old != new {
            self.push(key, "", single(old), single(new));
        }
    }

    fn map<T>(&mut self, key: Key, old: &BTreeMap<String, T>, new: &BTreeMap<String, T>)
    where
        T: Serialize + PartialEq,
    {
        if old == new {
            return;
        }

        let added = new.keys().filter(|name| !old.contains_key(*name));
        for name in old.keys().chain(added) {
            if old.get(name) != new.get(name) {
                self.push(key, name, json(&old.get(name)), json(&new.get(name)));
            }
        }
    }

    fn set(&mut self, key: Key, old: &BTreeSet<String>, new: &BTreeSet<String>) {
        for name in old.symmetric_difference(new) {
            self.push(key, name, membership(old, name), membership(new, name));
        }
    }

    fn push(&mut self, key: Key, name: &str, from: Value, to: Value) {
        self.changes.push(Change {
            key,
            name: name.into(),
            from,
            to,
        });
    }
}

impl Progress {
    /// Returns a value as a [`Change`] stores it.
    pub(crate) fn get(&self, key: Key, name: &str) -> Value {
        match key {
            Key::Course => single(&self.course),
            Key::Roadmap => single(&self.selected_roadmap),
            Key::RoadmapRevision => single(&self.roadmap_revision),
            Key::KeptPlaces => json(&self.kept_places.get(name)),
            Key::Current => single(&self.current),
            Key::ReturnTo => single(&self.return_to),
            Key::WarmUp => single(&self.warm_up),
            Key::FirstProject => single(&self.first_project),
            Key::Skipped => membership(&self.skipped, name),
            Key::Bypassed => membership(&self.bypassed, name),
            Key::Read => membership(&self.read, name),
            Key::Languages => single(&choice(&self.languages)),
            Key::SwitchedLanguage => json(&self.languages.exercises.get(name)),
            Key::Schedule => single(&self.plan),
            Key::Done => json(&self.done.get(name)),
            Key::Hints => json(&self.hints.get(name)),
            Key::Parts => json(&self.parts.get(name)),
            Key::Review => json(&self.review.get(name)),
            Key::Waiting => json(&self.waiting.get(name)),
            Key::QueuedReview => json(&self.queued_reviews.get(name)),
            Key::Placement => json(&self.placement.get(name)),
            Key::CapacitySheet => json(&self.capacity_sheets.get(name)),
            Key::InterviewPlan => single(&self.interview_plan),
            Key::Unknown => Value::Null,
        }
    }

    /// Assigns a value. One that this release can't read, such as an unknown kind of task, is ignored.
    pub(crate) fn set(&mut self, key: Key, name: &str, value: &Value) {
        match key {
            Key::Course => set_single(&mut self.course, value),
            Key::Roadmap => set_single(&mut self.selected_roadmap, value),
            Key::RoadmapRevision => set_single(&mut self.roadmap_revision, value),
            Key::KeptPlaces => set_entry(&mut self.kept_places, name, value),
            Key::Current => set_single(&mut self.current, value),
            Key::ReturnTo => set_single(&mut self.return_to, value),
            Key::WarmUp => set_single(&mut self.warm_up, value),
            Key::FirstProject => set_single(&mut self.first_project, value),
            Key::Skipped => set_membership(&mut self.skipped, name, value),
            Key::Bypassed => set_membership(&mut self.bypassed, name, value),
            Key::Read => set_membership(&mut self.read, name, value),
            Key::Languages => {
                let exercises = std::mem::take(&mut self.languages.exercises);
                set_single(&mut self.languages, value);
                self.languages.exercises = exercises;
            }
            Key::SwitchedLanguage => set_entry(&mut self.languages.exercises, name, value),
            Key::Schedule => set_single(&mut self.plan, value),
            Key::Done => set_entry(&mut self.done, name, value),
            Key::Hints => set_entry(&mut self.hints, name, value),
            Key::Parts => set_entry(&mut self.parts, name, value),
            Key::Review => set_entry(&mut self.review, name, value),
            Key::Waiting => set_entry(&mut self.waiting, name, value),
            Key::QueuedReview => set_entry(&mut self.queued_reviews, name, value),
            Key::Placement => set_entry(&mut self.placement, name, value),
            Key::CapacitySheet => set_entry(&mut self.capacity_sheets, name, value),
            Key::InterviewPlan => set_single(&mut self.interview_plan, value),
            Key::Unknown => {}
        }
    }

    /// Assigns the new value of each change.
    pub(crate) fn set_all(&mut self, changes: &[Change]) {
        for change in changes {
            self.set(change.key, &change.name, &change.to);
        }
    }
}

/// Returns the languages without the exercises that were switched individually.
fn choice(languages: &Languages) -> Languages {
    Languages {
        exercises: BTreeMap::new(),
        ..languages.clone()
    }
}

pub(crate) fn json(value: &impl Serialize) -> Value {
    // This only fails for a map whose keys aren't strings, and the progress has none.
    serde_json::to_value(value).unwrap_or_default()
}

fn single<T: Serialize + Default + PartialEq>(value: &T) -> Value {
    if *value == T::default() {
        Value::Null
    } else {
        json(value)
    }
}

fn membership(set: &BTreeSet<String>, name: &str) -> Value {
    single(&set.contains(name))
}

fn set_single<T: DeserializeOwned + Default>(field: &mut T, value: &Value) {
    if value.is_null() {
        *field = T::default();
    } else if let Ok(new) = T::deserialize(value) {
        *field = new;
    }
}

fn set_entry<T: DeserializeOwned>(map: &mut BTreeMap<String, T>, name: &str, value: &Value) {
    if value.is_null() {
        map.remove(name);
    } else if let Ok(new) = T::deserialize(value) {
        map.insert(name.into(), new);
    }
}

fn set_membership(set: &mut BTreeSet<String>, name: &str, value: &Value) {
    if value.is_null() {
        set.remove(name);
    } else {
        set.insert(name.into());
    }
}
