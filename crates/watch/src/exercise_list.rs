//! The exercises that watch mode steps through. An *item* is an index into this list.

use std::collections::{HashMap, HashSet};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard};

use backlings_base::sync::lock;
use backlings_course::{Course, Exercise, ExerciseKind, FULL_ROADMAP};
use backlings_ops::serve::DEFAULT_PORT;
use backlings_progress::Progress;
use backlings_study::Sequence;
use backlings_study::interview::Mock;
use backlings_study::outline::outline;

use super::session::{Chapter, Item, Kind, Stage};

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
    /// The heading of each exercise's week, by name, if the list is in the roadmap's order.
    weeks: HashMap<String, String>,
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
        list.weeks = weeks(&course, progress);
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
            weeks: HashMap::new(),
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

    /// Appends an exercise and returns its display data.
    pub(super) fn add(&self, name: &str, progress: &Progress) -> Option<Item> {
        let position = self
            .course
            .exercises()
            .iter()
            .position(|exercise| exercise.name == name)?;
        self.indices().push(position);
        Some(self.describe(&self.course.exercises()[position], progress))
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

    /// Returns the exercise's chapter, if it has one.
    fn chapter(&self, exercise: &Exercise) -> Option<Chapter> {
        let section = self.course.section_of(exercise)?;
        let path = section.chapter_path(self.course.topic(exercise));
        self.course.bundle().contains(&path).then(|| section.into())
    }

    fn kind(&self, exercise: &Exercise, progress: &Progress) -> Kind {
        match &exercise.kind {
            ExerciseKind::Code(_) | ExerciseKind::Files => Kind::Stub,
            ExerciseKind::Incident(_) => Kind::Incident,
            ExerciseKind::Stage(it) => {
                Kind::Stage(self.stage(exercise, &it.tests.project, progress))
            }
            ExerciseKind::Ticket(_) => Kind::Ticket,
        }
    }

    fn stage(&self, exercise: &Exercise, project: &str, progress: &Progress) -> Stage {
        let earlier = self.course.earlier_stages(exercise);
        let credited = backlings_study::credited_stages(&self.course, progress, exercise);
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, DEFAULT_PORT));
        let client = self
            .course
            .project_of(exercise)
            .and_then(|it| it.client_command(address));

        Stage {
            number: (!exercise.is_side_stage()).then_some(earlier.len() + 1),
            total: self.course.stages(project).len(),
            comes_first: backlings_study::comes_first(&self.course, progress, exercise),
            is_bypassed: progress.is_bypassed(&exercise.name),
            earlier: credited.iter().map(|it| it.name.clone()).collect(),
            project: project.into(),
            client,
        }
    }

    /// Returns the display data for every item.
    pub(super) fn items(&self, progress: &Progress) -> Vec<Item> {
        (0..self.len())
            .map(|item| self.describe(self.exercise(item), progress))
            .collect()
    }

    /// Returns the display data for the rest of the course, which a search also covers.
    pub(super) fn unlisted(&self, progress: &Progress) -> Vec<Item> {
        if self.interview {
            return Vec::new();
        }
        let listed: HashSet<usize> = self.indices().iter().copied().collect();
        self.course
            .exercises()
            .iter()
            .enumerate()
            .filter(|(index, _)| !listed.contains(index))
            .map(|(_, exercise)| self.describe(exercise, progress))
            .collect()
    }

    fn describe(&self, exercise: &Exercise, progress: &Progress) -> Item {
        // In an interview, the concepts and the chapter would give away the pattern.
        let mut concepts = Vec::new();
        let mut chapter = None;
        if !self.interview {
            concepts = exercise.concepts.clone();
            chapter = self.chapter(exercise);
        }

        let weeks = match self.weeks.get(&exercise.name) {
            Some(heading) if self.sequence.contains(&exercise.name) => heading.clone(),
            _ => String::new(),
        };

        Item {
            name: exercise.name.clone(),
            title: exercise.title.clone(),
            other_titles: exercise.other_titles.clone(),
            topic: self.course.topic(exercise).title.clone(),
            concepts,
            chapter,
            weeks,
            other_language: backlings_study::other_language(progress, exercise),
            difficulty: exercise.difficulty,
            minutes: exercise.minutes,
            path: exercise.edit_path(),
            files: exercise.files.clone(),
            kind: self.kind(exercise, progress),
            hints: exercise.hints.clone(),
        }
    }
}

/// Maps each exercise of the roadmap to the heading of the first week that has it. An interview
/// plan has no weeks.
fn weeks(course: &Course, progress: &Progress) -> HashMap<String, String> {
    let mut weeks = HashMap::new();
    let interview_plan = progress.active_interview_plan(backlings_study::today());
    if interview_plan.is_some() {
        return weeks;
    }

    for unit in outline(course, progress) {
        for entry in &unit.entries {
            let Some(step) = entry.step() else { continue };
            let heading = match entry.week {
                Some(week) => unit.week_heading(week),
                None => unit.label.clone(),
            };
            weeks.entry(step.exercise.clone()).or_insert(heading);
        }
    }
    weeks
}
