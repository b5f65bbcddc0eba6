//! The learner's sequence: what comes next, what blocks it and how much is done.
//!
//! Watch mode, the commands and the reports all ask [`Sequence`], as they ask `PassedParts` for the
//! current part. The model test in `watch::tests` checks that they agree.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::ops::Range;

use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::Progress;

use crate::inclusion::{is_included, is_required, is_skipped};
use crate::roadmap::entry_stages::entry_stages;
use crate::{Completion, PassedOver, State, Step, counted_exercises, roadmap_exercises, today};

/// The steps that a learner takes, in order. It is plain data, so reading it never accesses the
/// course, the disk or the clock.
#[derive(Clone, Debug, Default)]
pub struct Sequence {
    steps: Vec<Step>,
    /// The steps that make up the total, including those of the skipped exercises.
    counted: Vec<Step>,
    /// The indices of each exercise's steps.
    positions: HashMap<String, Range<usize>>,
    /// The stage that each stage of the course builds on. A learner whose roadmap doesn't have
    /// that one, or who has bypassed it, starts from the reference's code, so there is no entry.
    prerequisites: HashMap<String, String>,
    /// The stages that keep their turn when they are blocked, because they offer starting code.
    entry_stages: HashSet<String>,
    /// The stages that the learner has skipped, although others build on them.
    skipped_stages: HashSet<String>,
    /// The counted exercises that can't run, but that the learner hasn't come to yet.
    unavailable_ahead: HashSet<String>,
    /// The exercises that can't run, and that the learner has come to.
    pub passed_over: PassedOver,
    /// The exercises that have passed, including those outside the sequence.
    pub done: HashSet<String>,
    /// The stages and tickets that have passed their own tests, and are waiting for the others.
    pub waiting: HashSet<String>,
    /// The number of parts that have passed in each unfinished exercise.
    pub parts: BTreeMap<String, usize>,
    /// The exercise that the learner has left for a review.
    pub return_to: Option<String>,
}

impl Sequence {
    /// Returns the learner's sequence, without the skipped exercises and the labs that have no
    /// server. It follows the interview plan until the day of the interview, and otherwise the
    /// roadmap.
    pub fn of(course: &Course, progress: &Progress) -> Self {
        let mut planned = Vec::new();
        if let Some(plan) = progress.active_interview_plan(today()) {
            planned.extend(plan.exercises().filter_map(|name| course.exercise(name)));
        }
        if planned.is_empty() {
            return Self::of_roadmap(course, progress);
        }

        let roadmap = roadmap_exercises(course, progress);
        Self::of_included(progress, &planned, &planned).for_learner(course, progress, &roadmap)
    }

    /// Returns the sequence that the learner has without an interview plan.
    pub fn of_roadmap(course: &Course, progress: &Progress) -> Self {
        let roadmap = roadmap_exercises(course, progress);
        let counted = counted_exercises(course, progress, progress.roadmap());
        Self::of_included(progress, &roadmap, &counted).for_learner(course, progress, &roadmap)
    }

    fn of_included(progress: &Progress, exercises: &[&Exercise], counted: &[&Exercise]) -> Self {
        let included = exercises.iter().filter(|it| is_included(progress, it));
        let counted = counted.iter().filter(|it| is_required(progress, it));

        let passed_over = PassedOver::among(progress, exercises);
        let unavailable_ahead = exercises
            .iter()
            .filter(|it| is_skipped(progress, it) && !passed_over.shows_as_skipped(progress, it))
            .map(|it| it.name.clone())
            .collect();

        Self {
            unavailable_ahead,
            passed_over,
            counted: counted.copied().flat_map(Step::of).collect(),
            ..Self::from_steps(included.copied().map(Step::of))
        }
    }

    /// Returns a sequence with one step for each name, in which nothing is done or blocked.
    pub fn new(names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let step = |exercise| Step {
            exercise,
            ..Step::default()
        };
        Self::from_steps(names.into_iter().map(|name| vec![step(name.into())]))
    }

    /// Like [`Self::new`], given each exercise's steps.
    pub fn from_steps(exercises: impl IntoIterator<Item = Vec<Step>>) -> Self {
        let mut sequence = Self::default();
        for steps in exercises {
            let start = sequence.steps.len();
            // An interview plan may repeat an exercise, and its first steps are the ones to find.
            let position = sequence.positions.entry(steps[0].exercise.clone());
            position.or_insert(start..start + steps.len());
            sequence.steps.extend(steps);
        }
        sequence.counted = sequence.steps.clone();
        sequence
    }

    /// Adds what the learner has done, and makes each stage wait for the previous one on the `roadmap`.
    fn for_learner(mut self, course: &Course, progress: &Progress, roadmap: &[&Exercise]) -> Self {
        self.done.extend(progress.done.keys().cloned());
        self.parts = progress.passed_parts_in(course);
        self.waiting.extend(progress.waiting_stages().cloned());
        self.return_to = progress.place_before_review().map(String::from);

        for stage in entry_stages(course, progress) {
            self.entry_stages.insert(stage.name.clone());
        }

        for stage in course.exercises() {
            let Some(previous) = course.previous_stage(stage) else {
                continue;
            };
            let is_in_roadmap = roadmap
                .iter()
                .any(|exercise| exercise.name == previous.name);
            if !is_in_roadmap || progress.is_bypassed(&previous.name) {
                continue;
            }

            self.require(&stage.name, &previous.name);
            // After a skipped stage, this one keeps its turn, because it offers starting code.
            if progress.is_skipped(&previous.name) {
                self.entry_stages.insert(stage.name.clone());
                self.skipped_stages.insert(previous.name.clone());
            }
        }
        self
    }

    /// Blocks `exercise` until `prerequisite` is done.
    pub fn require(&mut self, exercise: &str, prerequisite: &str) {
        self.prerequisites
            .insert(exercise.into(), prerequisite.into());
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// Returns the names of the exercises, in order.
    pub fn exercises(&self) -> impl Iterator<Item = &str> {
        let is_first = |step: &&Step| step.part.as_ref().is_none_or(|it| it.number == 1);
        self.steps.iter().filter(is_first).map(|it| &*it.exercise)
    }

    /// Returns an exercise's steps. It has none if it isn't in the sequence.
    pub fn steps_of(&self, exercise: &str) -> &[Step] {
        &self.steps[self.positions.get(exercise).cloned().unwrap_or_default()]
    }

    /// Returns the index of an exercise's first step.
    pub fn position(&self, exercise: &str) -> Option<usize> {
        Some(self.positions.get(exercise)?.start)
    }

    pub fn contains(&self, exercise: &str) -> bool {
        self.positions.contains_key(exercise)
    }

    pub fn is_done(&self, exercise: &str) -> bool {
        self.done.contains(exercise)
    }

    pub fn is_waiting(&self, exercise: &str) -> bool {
        self.waiting.contains(exercise) && !self.is_done(exercise)
    }

    pub fn has_passed_own_tests(&self, exercise: &str) -> bool {
        self.is_done(exercise) || self.is_waiting(exercise)
    }

    /// Returns the stages that `exercise` builds on, from the latest to the earliest.
    fn prerequisites_of(&self, exercise: &str) -> impl Iterator<Item = &str> + use<'_> {
        let previous = |name: &str| self.prerequisites.get(name).map(String::as_str);
        std::iter::successors(previous(exercise), move |name| previous(name))
    }

    /// Returns whether `exercise` builds on `stage`, directly or through other stages.
    pub fn needs(&self, exercise: &str, stage: &str) -> bool {
        self.prerequisites_of(exercise).any(|name| name == stage)
    }

    /// Returns whether a waiting stage builds on `exercise`, which will pass along with it.
    fn precedes_waiting_stage(&self, exercise: &str) -> bool {
        self.waiting.iter().any(|stage| self.needs(stage, exercise))
    }

    pub fn has_passed(&self, step: &Step) -> bool {
        let parts = self.parts.get(&step.exercise);
        self.is_done(&step.exercise) || parts.is_some_and(|&passed| step.is_among(passed))
    }

    /// Returns the earliest stage that `exercise` needs, and that isn't done, waiting or skipped. The
    /// stages before a waiting one pass along with it.
    fn needed_stage(&self, exercise: &str) -> Option<&str> {
        self.prerequisites_of(exercise)
            .take_while(|stage| !self.is_waiting(stage))
            .filter(|stage| !self.is_done(stage) && !self.skipped_stages.contains(*stage))
            .last()
    }

    /// Returns the stage whose code `exercise` lacks: the one to pass first, or else a skipped one that
    /// it builds on. Neither has to be in the sequence.
    pub fn blocked_by(&self, exercise: &str) -> Option<&str> {
        let previous = self.prerequisites.get(exercise)?;
        if self.has_passed_own_tests(previous) {
            return self.needed_stage(exercise);
        }
        self.needed_stage(exercise).or(Some(previous))
    }

    /// Returns whether an exercise is blocked, and has no starting code to offer instead.
    pub fn is_postponed(&self, exercise: &str) -> bool {
        self.blocked_by(exercise).is_some() && !self.entry_stages.contains(exercise)
    }

    /// Returns the exercise that a learner who is at `place` can pass next. That is `place` itself,
    /// unless it needs an earlier stage.
    pub fn resume_at<'s>(&'s self, place: &'s str) -> &'s str {
        if !self.is_postponed(place) {
            return place;
        }
        self.needed_stage(place).unwrap_or(place)
    }

    /// Returns the steps that aren't done, in order.
    pub fn pending(&self) -> impl Iterator<Item = &Step> {
        self.steps.iter().filter(|it| !self.has_passed(it))
    }

    /// Returns the first pending step that follows the exercise `after`, wrapping around at the
    /// end. If `after` is `None` or not in the sequence, the search starts at the beginning. A
    /// postponed step comes last, so that an unfinished project holds nobody up. Only the stages that
    /// need no more work than a check come after it.
    pub fn next(&self, after: Option<&str>) -> Option<&Step> {
        let position = after.and_then(|name| self.positions.get(name));
        let start = position.map_or(0, |steps| steps.end);
        let (earlier, later) = self.steps.split_at(start);

        later
            .iter()
            .chain(earlier)
            .filter(|step| !self.has_passed(step))
            .min_by_key(|step| {
                let name = &step.exercise;
                (
                    self.precedes_waiting_stage(name),
                    self.is_waiting(name),
                    self.is_postponed(name),
                )
            })
    }

    /// Returns the exercise to go on with after `exercise`. A review leads back to the learner's place,
    /// which needn't be in the sequence.
    pub fn continue_after(&self, exercise: &str) -> Option<&str> {
        let place = self.return_to.as_deref();
        if place.is_some_and(|place| place != exercise && !self.is_done(place)) {
            return place;
        }
        Some(&self.next(place.or(Some(exercise)))?.exercise)
    }

    /// Like [`Self::next`], but returns the first step if all of them are done.
    fn next_or_first(&self, after: Option<&str>) -> Option<&Step> {
        self.next(after).or(self.steps.first())
    }

    /// Returns whether an exercise's steps are part of the total.
    pub fn counts(&self, exercise: &str) -> bool {
        self.counted.iter().any(|step| step.exercise == exercise)
    }

    pub fn completion(&self) -> Completion {
        let state = |step: &Step| {
            let name = &step.exercise;
            if self.has_passed(step) {
                State::Done
            } else if self.contains(name) || self.unavailable_ahead.contains(name) {
                State::Pending
            } else {
                State::Skipped
            }
        };
        self.counted.iter().map(state).collect()
    }
}

/// Returns the learner's current exercise or, if that can't run or no longer exists, the next one.
pub fn current_exercise<'c>(course: &'c Course, progress: &Progress) -> Option<&'c Exercise> {
    let name = progress.current.as_deref();
    if let Some(current) = name.and_then(|name| course.exercise(name))
        && unavailable(current).is_none()
    {
        return Some(current);
    }

    let sequence = Sequence::of(course, progress);
    let next = sequence.next_or_first(name)?;
    course.exercise(&next.exercise)
}

/// Returns the name of the exercise that the learner continues with when they come back, if they have a
/// place.
pub fn exercise_to_resume(course: &Course, progress: &Progress) -> Option<String> {
    let place = progress.current.as_deref()?;
    Some(Sequence::of(course, progress).resume_at(place).into())
}

/// Makes the step that follows the exercise `after` the current one, if any step is pending.
pub fn advance_sequence(course: &Course, progress: &mut Progress, after: &str) {
    if let Some(next) = Sequence::of(course, progress).next(Some(after)) {
        progress.set_current(&next.exercise);
    }
}

/// Returns to `place` after a review, or goes on from there if it is done.
pub fn resume_sequence(course: &Course, progress: &mut Progress, place: &str) {
    let was_detour = progress.current.as_deref() != Some(place);

    progress.set_current(place);
    if progress.is_done(place) {
        advance_sequence(course, progress, place);
    }
    if was_detour {
        // The screen of the passed review has to lead here too.
        progress.return_to.clone_from(&progress.current);
    }
}

/// Moves the learner's place back if it needs one of the stages that have just become pending again.
pub fn return_to_needed_stage(course: &Course, progress: &mut Progress, reopened: &[&str]) {
    let sequence = Sequence::of(course, progress);
    let Some(place) = progress.place() else {
        return;
    };

    let is_affected = reopened.iter().any(|stage| sequence.needs(place, stage));
    if is_affected && let Some(stage) = sequence.needed_stage(place) {
        if progress.is_at_review() {
            progress.return_to = Some(stage.into());
        } else {
            progress.set_current(stage);
        }
    }
}

/// Makes the first pending exercise of the sequence the current one.
pub fn restart_sequence(course: &Course, progress: &mut Progress) {
    if let Some(next) = Sequence::of(course, progress).next_or_first(None) {
        progress.set_current(&next.exercise);
    }
}

/// Like [`restart_sequence`], but keeps the current exercise if it is still in the sequence.
pub fn follow_sequence(course: &Course, progress: &mut Progress) {
    let is_listed = |name: &String| Sequence::of(course, progress).contains(name);
    if !progress.current.as_ref().is_some_and(is_listed) {
        restart_sequence(course, progress);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn next<'s>(sequence: &'s Sequence, after: &str) -> Option<&'s str> {
        sequence.next(Some(after)).map(|it| it.exercise.as_str())
    }

    fn three_steps(done: usize) -> Completion {
        Completion {
            done,
            skipped: 0,
            total: 3,
        }
    }

    #[test]
    fn a_roadmap_has_one_total() {
        use backlings_course::Language::{Go, Python, Rust};

        let course = crate::fixture::course();
        for language in [Rust, Python, Go] {
            let mut progress = crate::fixture::learner(&[language]);
            progress.set_roadmap("junior");
            let count = |progress: &Progress| Sequence::of(course, progress).completion();
            let total = count(&progress).total;

            progress.warm_up = language == Rust;
            crate::set_first_project(course, &mut progress, Some("conduit"));
            assert_eq!(count(&progress).total, total);

            for exercise in course.exercises() {
                progress.set_skipped(&exercise.name, true);
            }
            assert_eq!(count(&progress).skipped, total);

            for exercise in course.exercises() {
                progress.pass(&exercise.name, jiff::Timestamp::UNIX_EPOCH, "");
            }
            assert_eq!(count(&progress).total, total);
            assert_eq!(count(&progress).done, total);

            progress.first_project = None;
            let units = crate::outline::outline(course, &progress);
            let in_weeks = units.iter().filter(|unit| unit.weeks.is_some());
            let in_weeks: usize = in_weeks.map(|unit| unit.completion(None).total).sum();
            assert_eq!(in_weeks, total);
        }
    }

    #[test]
    fn the_next_step_is_pending_and_the_search_wraps_around() {
        let mut sequence = Sequence::new(["a", "b", "c"]);
        sequence.done.extend(["b".into(), "elsewhere".into()]);
        assert_eq!(next(&sequence, "a"), Some("c"));
        assert_eq!(next(&sequence, "c"), Some("a"));
        assert_eq!(next(&sequence, "elsewhere"), Some("a"));
        assert_eq!(sequence.completion(), three_steps(1));
        sequence.done.extend(["a".into(), "c".into()]);
        assert_eq!(next(&sequence, "a"), None);
    }

    #[test]
    fn a_blocked_step_comes_last_until_its_prerequisite_passes() {
        let mut sequence = Sequence::new(["a", "stage", "c"]);
        sequence.require("stage", "elsewhere");
        assert_eq!(sequence.blocked_by("stage"), Some("elsewhere"));
        assert_eq!(next(&sequence, "a"), Some("c"));
        sequence.done.insert("elsewhere".into());
        assert_eq!(sequence.blocked_by("stage"), None);
        assert_eq!(next(&sequence, "a"), Some("stage"));
    }

    #[test]
    fn a_waiting_stage_blocks_nothing_and_comes_up_when_nothing_else_is_left() {
        let mut sequence = Sequence::new(["one", "two", "three", "other"]);
        sequence.require("two", "one");
        sequence.require("three", "two");
        sequence.waiting.insert("two".into());

        assert_eq!(sequence.blocked_by("three"), None);
        assert_eq!(next(&sequence, "other"), Some("three"));
        assert_eq!(sequence.completion().done, 0);

        sequence.done.extend(["three".into(), "other".into()]);
        assert_eq!(next(&sequence, "other"), Some("two"));
    }

    #[test]
    fn a_stage_needs_the_earliest_one_that_is_not_done_waiting_or_skipped() {
        let mut sequence = Sequence::new(["one", "two", "three", "four"]);
        sequence.require("two", "one");
        sequence.require("three", "two");
        sequence.require("four", "three");
        assert_eq!(sequence.resume_at("four"), "one");

        sequence.done.extend(["two".into(), "three".into()]);
        assert_eq!(sequence.resume_at("four"), "one");
        assert_eq!(next(&sequence, "three"), Some("one"));

        sequence.skipped_stages.insert("one".into());
        assert_eq!(sequence.resume_at("four"), "four");

        sequence.skipped_stages.clear();
        sequence.done.clear();
        sequence.waiting.insert("two".into());
        assert_eq!(sequence.resume_at("four"), "three");
        assert_eq!(sequence.resume_at("three"), "three");
    }

    #[test]
    fn every_count_keeps_the_passed_parts_of_a_skipped_exercise() {
        let course = crate::fixture::course();
        let exercise = course.exercise("sql_self_joins").unwrap();
        let mut progress = Progress::default();
        progress.set_roadmap("junior");
        progress.pass_parts_of(exercise, 3);

        for is_skipped in [false, true] {
            progress.set_skipped(&exercise.name, is_skipped);
            let completion = Sequence::of(course, &progress).completion();
            assert_eq!(completion.done, 3);

            let roadmap = roadmap_exercises(course, &progress);
            assert_eq!(Completion::of(&progress, roadmap), completion);

            let units = crate::outline::outline(course, &progress);
            let done: usize = units.iter().map(|it| it.completion(None).done).sum();
            assert_eq!(done, 3);
        }
    }

    #[test]
    fn a_part_is_a_step_and_the_last_one_passes_with_its_exercise() {
        let mut long = crate::fixture::course().exercises()[0].clone();
        let steps = |exercise: &mut Exercise, name: &str, parts: &str| {
            exercise.name = name.into();
            exercise.parts = parts.parse::<toml::Value>().unwrap().try_into().unwrap();
            Step::of(exercise)
        };
        let timed = "[{ title = 'x', minutes = 5 }, { title = 'y', minutes = 7 }]";
        let untimed = "[{ title = 'x' }, { title = 'y' }]";
        let mut sequence =
            Sequence::from_steps([steps(&mut long, "a", timed), steps(&mut long, "b", untimed)]);
        assert!(sequence.exercises().eq(["a", "b"]));
        assert_eq!(next(&sequence, "a"), Some("b"));
        for passed in [1, 2] {
            sequence.parts = [("a".into(), passed), ("b".into(), 1)].into();
            assert_eq!(sequence.completion(), three_steps(1));
            assert_eq!(sequence.next(None).unwrap().minutes, 7);
        }
        sequence.done.insert("a".into());
        assert_eq!(sequence.completion(), three_steps(2));
    }
}
