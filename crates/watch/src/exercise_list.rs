//! The exercises whose files are watched, in order. An *item* is an index into this list.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex, MutexGuard};

use backlings_base::sync::lock;
use backlings_course::{Course, Exercise, FULL_ROADMAP};
use backlings_progress::Progress;
use backlings_study::Sequence;
use backlings_study::interview::Mock;
use backlings_study::outline::outline;

/// The exercises on the learner's roadmap, in order, followed by any others that they switched to.
#[derive(Debug)]
pub(super) struct ExerciseList {
    course: Arc<Course>,
    /// For each item, the exercise's index in the course. Items are only ever appended, so they
    /// stay valid across threads.
    indices: Mutex<Vec<usize>>,
    /// The steps that count toward the learner's progress. The other items are extras.
    sequence: Sequence,
    /// Whether this is a mock interview, in which exercises under review count as not done.
    interview: bool,
    /// The places of the learner's own exercises, by name.
    places: HashMap<String, Place>,
}

/// Where the list shows an exercise.
#[derive(Clone, Debug)]
pub struct Place {
    pub order: usize,
    /// The heading of the week in which it begins, such as "Week 5: Databases".
    pub heading: String,
}

impl ExerciseList {
    /// Lists the learner's sequence, or the whole course as extras if the sequence is empty. If
    /// `start` or the place before a review isn't among them, it's inserted at the front.
    pub(super) fn new(course: Arc<Course>, progress: &Progress, start: Option<&str>) -> Self {
        let sequence = Sequence::of(&course, progress);
        let mut names: Vec<&str> = sequence.exercises().collect();
        if names.is_empty() {
            let all = course.exercises_in_order(FULL_ROADMAP);
            names.extend(all.into_iter().map(|it| it.name.as_str()));
        }
        for extra in [progress.place_before_review(), start]
            .into_iter()
            .flatten()
        {
            if !names.contains(&extra) && course.exercise(extra).is_some() {
                names.insert(0, extra);
            }
        }

        let mut list = Self::of(&course, &names);
        list.sequence = sequence;
        list.places = places(&course, progress);
        list
    }

    /// Lists only the problems of a mock interview.
    pub(super) fn only(course: Arc<Course>, mock: &Mock) -> Self {
        let names: Vec<&str> = mock.problems.iter().map(|one| one.name.as_str()).collect();
        Self {
            interview: true,
            ..Self::of(&course, &names)
        }
    }

    /// Lists only the named exercises.
    pub(super) fn of(course: &Arc<Course>, names: &[&str]) -> Self {
        let positions: HashMap<&str, usize> = course
            .exercises()
            .iter()
            .enumerate()
            .map(|(position, exercise)| (exercise.name.as_str(), position))
            .collect();
        let indices: Vec<usize> = names
            .iter()
            .filter_map(|name| positions.get(name).copied())
            .collect();
        Self {
            course: Arc::clone(course),
            sequence: Sequence::new(indices.iter().map(|&it| &course.exercises()[it].name)),
            indices: Mutex::new(indices),
            interview: false,
            places: HashMap::new(),
        }
    }

    /// Whether the learner's sequence now has other pending exercises, or another order.
    pub(super) fn is_outdated(&self, progress: &Progress) -> bool {
        let listed = self.sequence(progress);
        let wanted = Sequence::of(&self.course, progress);
        listed.pending().ne(wanted.pending())
    }

    fn indices(&self) -> MutexGuard<'_, Vec<usize>> {
        lock(&self.indices)
    }

    /// Finds the exercise whose directory is `exercises/TOPIC/NAME`, if it may be added to the
    /// list. The problems of a mock interview are fixed.
    pub(super) fn addable(&self, topic: &str, name: &str) -> Option<&Exercise> {
        let exercise = self.course.exercise(name);
        exercise.filter(|exercise| !self.interview && exercise.topic_dir == topic)
    }

    /// Appends an exercise and returns it.
    pub(super) fn add(&self, name: &str) -> Option<&Exercise> {
        let position = self
            .course
            .exercises()
            .iter()
            .position(|exercise| exercise.name == name)?;
        self.indices().push(position);
        Some(&self.course.exercises()[position])
    }

    pub(super) fn course(&self) -> &Course {
        &self.course
    }

    pub(super) fn shared_course(&self) -> Arc<Course> {
        Arc::clone(&self.course)
    }

    pub(super) fn len(&self) -> usize {
        self.indices().len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.indices().is_empty()
    }

    pub(super) fn exercise(&self, item: usize) -> &Exercise {
        &self.course.exercises()[self.indices()[item]]
    }

    /// Finds an item by exercise name.
    pub(super) fn item(&self, name: &str) -> Option<usize> {
        let all = self.course.exercises();
        self.indices()
            .iter()
            .position(|&index| all[index].name == name)
    }

    /// Finds the item whose directory is `exercises/TOPIC/NAME`.
    pub(super) fn item_in(&self, topic: &str, name: &str) -> Option<usize> {
        self.item(name)
            .filter(|&item| self.exercise(item).topic_dir == topic)
    }

    /// Returns the listed sequence with the learner's latest passes.
    pub(super) fn sequence(&self, progress: &Progress) -> Sequence {
        let mut sequence = self.sequence.clone();
        let is_done = |name: &&String| !(self.interview && progress.in_review(name));
        sequence.done = progress.done.keys().filter(is_done).cloned().collect();
        sequence.parts = progress.passed_parts_in(&self.course);
        sequence.waiting = progress.waiting_stages().cloned().collect();
        if !self.interview {
            sequence.return_to = progress.place_before_review().map(String::from);
        }
        sequence
    }

    /// Returns the rest of the course, or nothing during a mock interview.
    pub(super) fn unlisted(&self) -> Vec<&Exercise> {
        if self.interview {
            return Vec::new();
        }
        let listed: HashSet<usize> = self.indices().iter().copied().collect();
        self.course
            .exercises()
            .iter()
            .enumerate()
            .filter(|(index, _)| !listed.contains(index))
            .map(|(_, exercise)| exercise)
            .collect()
    }

    pub(super) fn is_interview(&self) -> bool {
        self.interview
    }

    pub(super) fn place(&self, exercise: &Exercise) -> Option<Place> {
        self.places.get(&exercise.name).cloned()
    }

    /// Returns whether an exercise is part of the learner's total.
    pub(super) fn counts(&self, exercise: &Exercise) -> bool {
        self.sequence.counts(&exercise.name)
    }
}

/// Returns the place of each exercise of the roadmap, including the skipped ones. An interview plan has
/// its own order, and no weeks.
fn places(course: &Course, progress: &Progress) -> HashMap<String, Place> {
    let mut places = HashMap::new();
    let mut add = |name: &str, heading| {
        let order = places.len();
        places
            .entry(name.into())
            .or_insert(Place { order, heading });
    };

    if let Some(plan) = progress.active_interview_plan(backlings_study::today()) {
        for name in plan.exercises() {
            add(name, "Interview plan".into());
        }
        return places;
    }

    for unit in outline(course, progress) {
        for entry in &unit.entries {
            let Some(exercise) = entry.exercise() else {
                continue;
            };
            match entry.week {
                Some(week) => add(&exercise.name, unit.week_heading(week)),
                None => add(&exercise.name, unit.heading()),
            }
        }
    }
    places
}
