//! The learner's progress as plain data, without any I/O.

pub(crate) mod change;
pub(crate) mod done;
pub(crate) mod interview_plan;
pub(crate) mod languages;
pub(crate) mod merge;
pub(crate) mod passed_parts;

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::{DaysOff, FULL_ROADMAP, Hours};
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize, Serializer};

use done::Done;
use interview_plan::InterviewPlan;
use languages::Languages;
use passed_parts::PartCounts;

/// Maps former exercise names to current ones.
pub type Names = BTreeMap<String, String>;

/// The learner's results and settings. Unknown keys and exercise names are preserved.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Progress {
    /// The workspace's course: `official`, or the directory of another one.
    #[serde(rename = "track", serialize_with = "string_or_empty")]
    pub course: Option<String>,
    /// The roadmap that the learner has selected. [`Self::roadmap`] returns the one that applies.
    #[serde(rename = "roadmap", serialize_with = "string_or_empty")]
    pub selected_roadmap: Option<String>,
    /// The revision of the course's roadmaps that this progress has been adapted to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roadmap_revision: Option<u32>,
    /// What the learner keeps from before that revision, keyed by roadmap.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub kept_places: BTreeMap<String, KeptPlaces>,
    /// The current exercise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub current: Option<String>,
    /// The exercise that the learner has left for a review. Read it with [`Self::place_before_review`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_to: Option<String>,
    /// Whether the learner has chosen to take the warm-up before their roadmap.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub warm_up: bool,
    /// The project whose stages the learner has chosen to do before their roadmap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_project: Option<FirstProject>,
    /// The names of the exercises that the learner has marked as known.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) skipped: BTreeSet<String>,
    /// The names of the stages that the learner went past by taking a later stage's starting code.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub bypassed: BTreeSet<String>,
    /// The ids of the sections that the learner has read instead of doing their Rust exercises.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub read: BTreeSet<String>,
    /// The programming languages that the learner has chosen.
    #[serde(skip_serializing_if = "Languages::is_unset")]
    pub languages: Languages,
    /// The schedule for the roadmap, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<Schedule>,
    /// Passes, keyed by exercise name.
    pub done: BTreeMap<String, Done>,
    /// The number of hints shown, keyed by exercise name.
    pub hints: BTreeMap<String, u32>,
    /// The passed parts of unfinished exercises. Read them with [`Self::passed_parts_of`].
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub parts: PartCounts,
    /// The hash of the code that passed a stage's own tests, keyed by the name of a stage that is waiting
    /// for the rest of its tests.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) waiting: BTreeMap<String, String>,
    /// The start time of each review in progress, keyed by exercise name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub review: BTreeMap<String, Timestamp>,
    /// The day by which the learner wants to review an exercise, keyed by its name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub queued_reviews: BTreeMap<String, Date>,
    /// Whether each answer in the placement test was correct, keyed by subject.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub placement: BTreeMap<String, Vec<bool>>,
    /// The day on which each practice capacity sheet was first checked, keyed by design problem.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub capacity_sheets: BTreeMap<String, Date>,
    /// The plan for an interview, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interview_plan: Option<InterviewPlan>,
    /// Unknown keys, which are preserved on write.
    #[serde(flatten)]
    pub(super) other: toml::Table,
}

/// Writes a key that the progress file always has, even if it is unset.
fn string_or_empty<S: Serializer>(
    value: &Option<String>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(value.as_deref().unwrap_or_default())
}

/// A project that comes before the roadmap.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FirstProject {
    /// The course's main project, whatever its name is.
    Main,
    Named(String),
}

/// How a learner's roadmap differs from the course's, which was rearranged after they started it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct KeptPlaces {
    /// The exercises that were added to blocks that the learner had finished or was partway through.
    pub optional: Vec<String>,
    /// The exercises that each block starts with, keyed by its weeks.
    pub blocks: BTreeMap<String, Vec<String>>,
}

/// The learner's start date and weekly time budget for the roadmap.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Schedule {
    /// The first day of the first week.
    pub start: Date,
    /// Hours per week. If unset, the roadmap's default schedule applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<u32>,
    /// Minutes per week in addition to `hours`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extra_minutes: Option<u32>,
    /// The days of the week that get no work.
    #[serde(default, skip_serializing_if = "DaysOff::is_empty")]
    pub days_off: DaysOff,
    /// The earliest due date of a pending step. Resuming the schedule sets it, so that the steps that the
    /// learner has left behind aren't overdue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earliest_due: Option<Date>,
}

impl Schedule {
    /// Returns the study time per week, if the learner has set it.
    pub fn weekly(&self) -> Option<Hours> {
        Some(Hours {
            whole: self.hours?,
            extra_minutes: self.extra_minutes.unwrap_or(0),
        })
    }
}

impl Progress {
    /// Returns whether an exercise is done.
    pub fn is_done(&self, name: &str) -> bool {
        self.done.contains_key(name)
    }

    /// Returns whether a pending stage or ticket has passed its own tests, and is waiting for the others.
    pub fn is_waiting(&self, name: &str) -> bool {
        self.waiting_hash(name).is_some()
    }

    /// Returns the hash of a waiting stage's code.
    pub fn waiting_hash(&self, name: &str) -> Option<&str> {
        let hash = self.waiting.get(name)?;
        (!self.is_done(name) && !self.is_skipped(name)).then_some(hash)
    }

    pub fn waiting_stages(&self) -> impl Iterator<Item = &String> {
        self.waiting.keys().filter(|name| self.is_waiting(name))
    }

    pub fn stop_waiting(&mut self, name: &str) {
        self.waiting.remove(name);
    }

    /// Returns whether an exercise is done or waiting, so that the learner can go on.
    pub fn has_passed_own_tests(&self, name: &str) -> bool {
        self.is_done(name) || self.is_waiting(name)
    }

    /// Returns whether a pass would be news, because the exercise is pending or under review.
    pub fn awaits_pass(&self, name: &str) -> bool {
        !self.is_done(name) || self.in_review(name)
    }

    /// Returns whether an exercise is skipped. A pass takes precedence.
    pub fn is_skipped(&self, name: &str) -> bool {
        (self.skipped.contains(name) || self.bypassed.contains(name)) && !self.is_done(name)
    }

    /// Returns whether a stage is skipped because the project has the course's code for it. Its tests
    /// then say nothing about the learner, so it can't pass.
    pub fn is_bypassed(&self, name: &str) -> bool {
        self.bypassed.contains(name) && !self.is_done(name)
    }

    /// Marks an exercise as known, or removes that mark.
    pub fn set_skipped(&mut self, name: &str, skipped: bool) {
        if skipped {
            self.skipped.insert(name.to_string());
        } else {
            self.skipped.remove(name);
            self.bypassed.remove(name);
        }
    }

    /// Returns the interview plan, unless the day of the interview has passed.
    pub fn active_interview_plan(&self, today: Date) -> Option<&InterviewPlan> {
        let plan = self.interview_plan.as_ref();
        plan.filter(|plan| today <= plan.until)
    }

    /// Returns the days on which the learner doesn't plan to study. An interview plan's come before the
    /// roadmap's.
    pub fn days_off(&self, today: Date) -> DaysOff {
        match (self.active_interview_plan(today), &self.plan) {
            (Some(plan), _) => plan.days_off.clone(),
            (None, Some(schedule)) => schedule.days_off.clone(),
            (None, None) => DaysOff::default(),
        }
    }

    /// Returns the number of hints shown for an exercise.
    pub fn hints_shown(&self, name: &str) -> u32 {
        self.hints.get(name).copied().unwrap_or(0)
    }

    /// Marks an exercise as done. Passing again with the same files changes nothing, except during
    /// a review. [`crate::Store::pass`] also saves a snapshot and counts the attempt.
    pub fn pass(&mut self, name: &str, at: Timestamp, hash: &str) {
        self.skipped.remove(name);
        let repeated = self.review.remove(name).is_some();
        if repeated {
            self.queued_reviews.remove(name);
        }

        let done = self.done.entry(name.to_string()).or_default();
        if repeated || done.hash != hash || done.hash.is_empty() {
            done.at = at;
            done.hash = hash.to_string();
        }
    }

    /// Restores the pass that an exercise had before it was reset.
    pub(super) fn restore_pass(&mut self, name: &str, done: Done) {
        self.review.remove(name);
        self.done.entry(name.to_string()).or_insert(done);
    }

    /// Starts a review of a completed exercise.
    pub(super) fn begin_review(&mut self, name: &str, at: Timestamp) {
        self.review.insert(name.to_string(), at);
    }

    /// Returns whether a completed exercise is being reviewed, in which case its files may not
    /// pass.
    pub fn in_review(&self, name: &str) -> bool {
        self.review.contains_key(name)
    }

    /// Marks an exercise as pending again.
    pub fn reopen(&mut self, name: &str) {
        self.done.remove(name);
        self.review.remove(name);
        self.queued_reviews.remove(name);
    }

    /// Sets the current exercise. A review is a detour, so the learner's place is remembered.
    pub fn set_current(&mut self, name: &str) {
        if self.current.as_deref() == Some(name) {
            return;
        }

        if self.in_review(name) {
            if !self.is_at_review() {
                self.return_to.clone_from(&self.current);
            }
        } else if self.return_to.as_deref() != Some(name) {
            self.return_to = None;
        }
        self.current = Some(name.to_string());
    }

    /// Returns the exercise that the learner has left for a review, while they are at a review or have
    /// just come back. After a merge, `return_to` may be left over from another place.
    pub fn place_before_review(&self) -> Option<&str> {
        let applies = self.is_at_review() || self.current == self.return_to;
        if applies {
            self.return_to.as_deref()
        } else {
            None
        }
    }

    /// Returns the learner's place: the exercise that they have left for a review, or else the current one.
    pub fn place(&self) -> Option<&str> {
        self.place_before_review().or(self.current.as_deref())
    }

    /// Returns whether the current exercise is under review.
    pub fn is_at_review(&self) -> bool {
        self.current.as_ref().is_some_and(|it| self.in_review(it))
    }

    /// Returns the learner's roadmap, which is the full one until they select another.
    pub fn roadmap(&self) -> &str {
        self.selected_roadmap.as_deref().unwrap_or(FULL_ROADMAP)
    }

    /// Selects a roadmap.
    pub fn set_roadmap(&mut self, name: &str) {
        self.selected_roadmap = Some(name.to_string());
    }

    /// Increments the number of hints shown and returns the new count.
    pub fn show_hint(&mut self, name: &str) -> u32 {
        let shown = self.hints.entry(name.to_string()).or_default();
        *shown = shown.saturating_add(1);
        *shown
    }

    /// Moves an exercise's progress to its new name, without overwriting any progress under that
    /// name.
    pub fn rename(&mut self, old: &str, new: &str) {
        if let Some(done) = self.done.remove(old) {
            self.done.entry(new.to_string()).or_insert(done);
        }
        if let Some(hints) = self.hints.remove(old) {
            let shown = self.hints.entry(new.to_string()).or_default();
            *shown = hints.max(*shown);
        }
        self.rename_parts(old, new);

        if let Some(hash) = self.waiting.remove(old) {
            self.waiting.entry(new.to_string()).or_insert(hash);
        }
        if let Some(since) = self.review.remove(old) {
            self.review.entry(new.to_string()).or_insert(since);
        }
        if let Some(day) = self.queued_reviews.remove(old) {
            self.queued_reviews.entry(new.to_string()).or_insert(day);
        }

        if self.skipped.remove(old) {
            self.skipped.insert(new.to_string());
        }
        if self.bypassed.remove(old) {
            self.bypassed.insert(new.to_string());
        }

        self.languages.rename(old, new);
        if let Some(plan) = &mut self.interview_plan {
            plan.rename(old, new);
        }
        for place in [&mut self.current, &mut self.return_to] {
            if place.as_deref() == Some(old) {
                *place = Some(new.to_string());
            }
        }
    }
}
