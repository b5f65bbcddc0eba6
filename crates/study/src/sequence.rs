//! The learner's sequence: what comes next, what blocks it and how much is done.

use std::collections::{HashMap, HashSet};

use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::Progress;

use super::inclusion::is_included;
use super::{Completion, roadmap_exercises, today};

/// A piece of work that ends in a pass.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The name of its exercise.
    pub exercise: String,
}

/// The steps that a learner takes, in order. It is plain data, so reading it never accesses the
/// course, the disk or the clock.
#[derive(Clone, Debug, Default)]
pub struct Sequence {
    steps: Vec<Step>,
    /// The index of each exercise's step.
    positions: HashMap<String, usize>,
    /// The stage that each stage of the course builds on. A learner whose roadmap doesn't have
    /// that one starts from the reference's code instead, so there is no entry.
    prerequisites: HashMap<String, String>,
    /// The exercises that have passed, including those outside the sequence.
    pub done: HashSet<String>,
}

impl Sequence {
    /// Returns the learner's sequence, without the skipped exercises and the labs that have no
    /// server. It follows the interview plan until the day of the interview, and otherwise the
    /// roadmap.
    pub fn of(course: &Course, progress: &Progress) -> Self {
        let plan = progress.active_interview_plan(today());
        let planned = plan.into_iter().flat_map(|plan| plan.exercises());
        let mut planned = Vec::from_iter(planned.filter_map(|name| course.exercise(name)));
        if planned.is_empty() {
            return Self::of_roadmap(course, progress);
        }
        planned.retain(|it| is_included(progress, it));
        Self::through(course, progress, planned)
    }

    /// Returns the sequence that the learner has without an interview plan.
    pub fn of_roadmap(course: &Course, progress: &Progress) -> Self {
        let roadmap = roadmap_exercises(course, progress);
        let included = roadmap.iter().filter(|it| is_included(progress, it));
        Self::new(included.map(|it| &it.name)).for_learner(course, progress, &roadmap)
    }

    /// Returns a sequence of exactly these exercises.
    pub fn through(course: &Course, progress: &Progress, exercises: Vec<&Exercise>) -> Self {
        let roadmap = roadmap_exercises(course, progress);
        Self::new(exercises.iter().map(|it| &it.name)).for_learner(course, progress, &roadmap)
    }

    /// Returns a sequence of the named exercises in which nothing is done or blocked.
    pub fn new(names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let names = names.into_iter().map(Into::into);
        let steps = Vec::from_iter(names.map(|exercise| Step { exercise }));
        // An interview plan may repeat an exercise, and its first step is the one to find.
        let positions = steps.iter().enumerate().rev();
        Self {
            positions: HashMap::from_iter(positions.map(|(at, it)| (it.exercise.clone(), at))),
            steps,
            prerequisites: HashMap::new(),
            done: HashSet::new(),
        }
    }

    fn for_learner(mut self, course: &Course, progress: &Progress, roadmap: &[&Exercise]) -> Self {
        self.done.extend(progress.done.keys().cloned());
        for stage in course.exercises() {
            if let Some(previous) = course.previous_stage(stage)
                && roadmap.iter().any(|it| it.name == previous.name)
            {
                self.require(&stage.name, &previous.name);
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

    /// Returns the index of an exercise's step.
    pub fn position(&self, exercise: &str) -> Option<usize> {
        self.positions.get(exercise).copied()
    }

    pub fn contains(&self, exercise: &str) -> bool {
        self.positions.contains_key(exercise)
    }

    pub fn is_done(&self, exercise: &str) -> bool {
        self.done.contains(exercise)
    }

    /// Returns the stage that `exercise` builds on, if that is still pending. Neither has to be in
    /// the sequence.
    pub fn blocked_by(&self, exercise: &str) -> Option<&str> {
        let prerequisite = self.prerequisites.get(exercise)?;
        (!self.is_done(prerequisite)).then_some(prerequisite)
    }

    /// Returns the steps that aren't done, in order.
    pub fn pending(&self) -> impl Iterator<Item = &Step> {
        self.steps.iter().filter(|it| !self.is_done(&it.exercise))
    }

    /// Returns the first pending step that follows the exercise `after`, wrapping around at the
    /// end. If `after` is `None` or not in the sequence, the search starts at the beginning. A
    /// blocked step comes last, so that an unfinished project holds nobody up.
    pub fn next(&self, after: Option<&str>) -> Option<&Step> {
        let position = after.and_then(|it| self.position(it));
        let (earlier, later) = self.steps.split_at(position.map_or(0, |at| at + 1));
        let steps = later.iter().chain(earlier);
        let pending = steps.filter(|it| !self.is_done(&it.exercise));
        pending.min_by_key(|it| self.blocked_by(&it.exercise).is_some())
    }

    /// Like [`Self::next`], but returns the first step if all of them are done.
    fn next_or_first(&self, after: Option<&str>) -> Option<&Step> {
        self.next(after).or(self.steps.first())
    }

    /// Counts the steps.
    pub fn completion(&self) -> Completion {
        self.completion_of(self.steps.iter().map(|it| it.exercise.as_str()))
    }

    /// Counts the steps of these exercises, such as those of one topic or one week.
    pub fn completion_of<'a>(&self, exercises: impl IntoIterator<Item = &'a str>) -> Completion {
        let counted = exercises.into_iter().filter(|it| self.contains(it));
        counted.map(|it| self.is_done(it)).collect()
    }
}

/// Returns the learner's current exercise or, if that can't run or no longer exists, the next one.
pub fn current_exercise<'c>(course: &'c Course, progress: &Progress) -> Option<&'c Exercise> {
    let name = progress.current.as_deref();
    let current = name.and_then(|name| course.exercise(name));
    current.filter(|it| unavailable(it).is_none()).or_else(|| {
        let sequence = Sequence::of(course, progress);
        course.exercise(&sequence.next_or_first(name)?.exercise)
    })
}

/// Makes the step that follows the exercise `after` the current one, if any step is pending.
pub fn advance_sequence(course: &Course, progress: &mut Progress, after: &str) {
    if let Some(next) = Sequence::of(course, progress).next(Some(after)) {
        progress.set_current(&next.exercise);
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

    #[test]
    fn the_next_step_is_pending_and_the_search_wraps_around() {
        let mut sequence = Sequence::new(["a", "b", "c"]);
        sequence.done.extend(["b".into(), "elsewhere".into()]);
        assert_eq!(next(&sequence, "a"), Some("c"));
        assert_eq!(next(&sequence, "c"), Some("a"));
        assert_eq!(next(&sequence, "elsewhere"), Some("a"));
        assert_eq!(sequence.completion(), Completion { done: 1, total: 3 });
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
}
