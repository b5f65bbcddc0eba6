//! The learner's sequence: the exercises that watch mode steps through.

use backlings_course::{BlockExercises, Course, Exercise, ExerciseKind};
use backlings_judge::needs::missing_software;
use backlings_judge::unavailable;
use backlings_progress::Progress;

use super::today;

/// Returns the learner's exercises in order, without the skipped ones and the labs that have no
/// server. They come from the interview plan until the day of the interview, and otherwise from the
/// roadmap.
pub fn sequence<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let plan = progress.active_interview_plan(today());
    let planned = plan.into_iter().flat_map(|plan| plan.exercises());
    let mut exercises: Vec<&Exercise> = planned.filter_map(|name| course.exercise(name)).collect();
    if exercises.is_empty() {
        exercises = roadmap_exercises(course, progress);
    }
    exercises.retain(|it| is_included(progress, it));
    exercises
}

pub(crate) fn is_included(progress: &Progress, exercise: &Exercise) -> bool {
    !progress.is_skipped(&exercise.name)
        && !is_optional(progress, exercise)
        && unavailable(exercise).is_none()
}

/// Returns whether an exercise is left out of the learner's roadmap because it has no version in
/// their languages. It counts again once they have passed it.
pub fn is_optional(progress: &Progress, exercise: &Exercise) -> bool {
    progress.languages.version_of(exercise).is_none() && !progress.is_done(&exercise.name)
}

/// Returns whether an exercise teaches Go itself to someone who doesn't write it. Unlike other
/// optional exercises, it doesn't even leave its chapter on their roadmap.
pub fn is_for_go_learners(progress: &Progress, exercise: &Exercise) -> bool {
    exercise.is_about_go() && is_optional(progress, exercise)
}

/// Returns whether a learner whose language isn't Rust would write Rust in an exercise.
pub fn requires_switch_to_rust(progress: &Progress, exercise: &Exercise) -> bool {
    exercise.needs().writes_rust() && !progress.languages.problems().is_rust()
}

/// Returns whether plans and mock interviews may use an exercise, given the learner's language.
pub(crate) fn is_in_language(progress: &Progress, exercise: &Exercise) -> bool {
    let languages = progress.languages.for_interviews();
    let version = progress.languages.pick_version(exercise, &languages);
    version.is_some()
}

/// The count that every screen shows as the learner's progress. It includes the warm-up if they
/// chose it, but no skipped or optional exercises, labs without a server or mock interviews.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Completion {
    pub done: usize,
    pub total: usize,
}

impl Completion {
    /// Counts the exercises that watch mode steps through.
    pub(crate) fn of_sequence(course: &Course, progress: &Progress) -> Self {
        Self::of(progress, sequence(course, progress))
    }

    /// Counts the learner's roadmap, which is their sequence unless they have an interview plan.
    pub fn of_roadmap(course: &Course, progress: &Progress) -> Self {
        Self::of(progress, roadmap_exercises(course, progress))
    }

    /// Counts a part of the course.
    pub fn of<'c>(progress: &Progress, exercises: impl IntoIterator<Item = &'c Exercise>) -> Self {
        let mut completion = Self { done: 0, total: 0 };
        for exercise in exercises.into_iter().filter(|it| is_included(progress, it)) {
            completion.done += usize::from(progress.is_done(&exercise.name));
            completion.total += 1;
        }
        completion
    }
}

/// Returns whether an exercise is pending but left out, because the learner skipped it or because it
/// is a lab that has no server.
pub fn is_skipped(progress: &Progress, exercise: &Exercise) -> bool {
    let name = &exercise.name;
    progress.is_skipped(name) || (!progress.is_done(name) && unavailable(exercise).is_some())
}

/// Returns the note that follows a pass if the course continues with a lab that has no server.
pub fn skipped_lab_note(course: &Course, passed: &Exercise) -> Option<String> {
    let all = course.exercises().iter();
    let next = all.skip_while(|it| it.name != passed.name).nth(1)?;
    let is_for_learner = next.pick_version(&[passed.language()]).is_some();
    let error = missing_software(next).filter(|_| is_for_learner)?;
    let kind = match next.kind {
        _ if next.is_self_contained() => "exercise",
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => "optional lab",
        ExerciseKind::Stage(_) => "project's stage",
        ExerciseKind::Ticket(_) => "ticket",
    };
    Some(format!(
        "The {kind} {} is skipped: {}. {}",
        next.name, error.what, error.help
    ))
}

/// Returns [`roadmap_order`] without the [optional](is_optional) exercises.
pub fn roadmap_exercises<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let mut exercises = roadmap_order(course, progress);
    exercises.retain(|exercise| !is_optional(progress, exercise));
    exercises
}

/// Returns the name of the course's main project.
pub fn main_project(course: &Course) -> Option<&str> {
    course.projects().first().map(|it| it.name.as_str())
}

/// Returns the name of the project that the learner has put before their roadmap.
pub fn first_project<'c>(course: &'c Course, progress: &Progress) -> Option<&'c str> {
    if progress.project_first {
        return main_project(course);
    }
    let mut names = course.projects().iter().map(|it| it.name.as_str());
    names.find(|name| progress.other_project_first.as_deref() == Some(name))
}

/// Returns whether an exercise is a stage of the [`first_project`]. Projects without a description
/// come first along with the main one, because that is what courses from before release 0.12 expect.
pub fn comes_first(course: &Course, progress: &Progress, exercise: &Exercise) -> bool {
    let Some(project) = course.project_of(exercise) else {
        return false;
    };
    let is_first = first_project(course, progress) == Some(&project.name)
        || (progress.project_first && project.about.is_empty());
    is_first && exercise.builds_on_own_code()
}

/// Returns the warm-up if the learner has accepted it, the project that they have put first, and
/// then the rest of their roadmap. Skipped and optional exercises are included.
pub fn roadmap_order<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let warm_up = course.warm_up_exercises().filter(|_| progress.warm_up);
    let is_first = |exercise: &&Exercise| comes_first(course, progress, exercise);
    let project = course.exercises().iter().filter(is_first);
    let roadmap = offered_exercises(course, progress, &progress.roadmap);
    let rest = roadmap.into_iter().filter(|exercise| !is_first(exercise));
    warm_up.chain(project).chain(rest).collect()
}

/// Returns a roadmap's exercises by block for this learner, including the optional ones. The
/// warm-up is opt-in, so it isn't part of any block.
pub(crate) fn offered_blocks<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<BlockExercises<'c>> {
    let mut blocks = if progress.languages.prefers_rust() {
        course.exercises_by_block(roadmap)
    } else {
        course.all_exercises_by_block(roadmap)
    };
    for block in &mut blocks {
        block
            .exercises
            .retain(|it| !course.is_warm_up(it) && !is_for_go_learners(progress, it));
    }
    if let Some(kept) = progress.kept_places.get(roadmap) {
        super::kept_places::apply(course, kept, &mut blocks);
    }
    blocks
}

/// Returns the exercises of [`offered_blocks`] in order. An unknown roadmap has the whole course.
pub fn offered_exercises<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<&'c Exercise> {
    if course.roadmap(roadmap).is_none() {
        let all = course.exercises().iter();
        return all.filter(|it| !course.is_warm_up(it)).collect();
    }
    let blocks = offered_blocks(course, progress, roadmap).into_iter();
    blocks.flat_map(|block| block.exercises).collect()
}

/// Returns a roadmap's exercises by block, without the [optional](is_optional) ones.
pub fn blocks<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<BlockExercises<'c>> {
    let mut blocks = offered_blocks(course, progress, roadmap);
    for block in &mut blocks {
        block.exercises.retain(|it| !is_optional(progress, it));
    }
    blocks
}

/// Returns the first pending exercise in the sequence that follows `after`, wrapping around at the
/// end. If `after` is `None` or not in the sequence, the search starts at the beginning. A stage
/// whose predecessor is pending comes last, so that an unfinished project holds nobody up.
pub fn next_pending<'c>(
    course: &'c Course,
    progress: &Progress,
    after: Option<&str>,
) -> Option<&'c Exercise> {
    let mut exercises = sequence(course, progress);
    let is_after = |exercise: &&Exercise| Some(exercise.name.as_str()) == after;
    let start = exercises.iter().position(is_after).map_or(0, |at| at + 1);
    exercises.rotate_left(start);
    exercises.retain(|exercise| !progress.is_done(&exercise.name));
    let is_blocked = |it: &&Exercise| pending_previous_stage(course, progress, it).is_some();
    let ready = exercises.iter().copied().find(|it| !is_blocked(it));
    ready.or(exercises.first().copied())
}

/// Returns the stage that `exercise` builds on, if that is still pending. A learner whose roadmap
/// doesn't have it starts from the reference's code instead.
pub(crate) fn pending_previous_stage<'c>(
    course: &'c Course,
    progress: &Progress,
    exercise: &Exercise,
) -> Option<&'c Exercise> {
    let previous = course.previous_stage(exercise);
    previous.filter(|it| !progress.is_done(&it.name) && is_in_roadmap(course, progress, it))
}

/// Returns whether the learner's roadmap has an exercise, even if it is skipped.
pub fn is_in_roadmap(course: &Course, progress: &Progress, exercise: &Exercise) -> bool {
    let exercises = roadmap_exercises(course, progress);
    exercises.iter().any(|it| it.name == exercise.name)
}

/// Makes the first pending exercise of the sequence the current one.
pub fn restart_sequence(course: &Course, progress: &mut Progress) {
    let first = || sequence(course, progress).first().copied();
    if let Some(next) = next_pending(course, progress, None).or_else(first) {
        progress.set_current(&next.name);
    }
}

/// Like [`restart_sequence`], but keeps the current exercise if it is still in the sequence.
pub fn follow_sequence(course: &Course, progress: &mut Progress) {
    let is_current = |exercise: &&Exercise| progress.current.as_ref() == Some(&exercise.name);
    if !sequence(course, progress).iter().any(is_current) {
        restart_sequence(course, progress);
    }
}

/// Adds the exercises that only exist in Rust to the sequence, or makes them optional. The warm-up
/// prepares for them, so it goes when they do.
pub fn set_rust_exercises(course: &Course, progress: &mut Progress, wanted: bool) {
    progress.languages.set_rust_exercises(wanted);
    follow_languages(course, progress);
}

/// Moves on from whatever the learner's languages no longer include.
pub fn follow_languages(course: &Course, progress: &mut Progress) {
    progress.warm_up &= progress.languages.writes_rust();
    let current = progress.current.as_ref().and_then(|it| course.exercise(it));
    if current.is_some_and(|it| is_optional(progress, it)) {
        restart_sequence(course, progress);
    }
}

/// Adds the warm-up to the sequence or removes it, and moves the current exercise accordingly.
/// Taking it also brings back the Rust exercises.
pub fn set_warm_up(course: &Course, progress: &mut Progress, wanted: bool) {
    progress.warm_up = wanted;
    if wanted {
        if !progress.languages.writes_rust() {
            progress.languages.set_rust_exercises(true);
        }
        restart_sequence(course, progress);
    } else {
        follow_sequence(course, progress);
    }
}

/// Skips exercises or stops skipping them, and returns those that changed. An exercise that is done
/// can't be skipped.
pub fn set_skipped(
    course: &Course,
    progress: &mut Progress,
    names: &[String],
    skip: bool,
) -> Vec<String> {
    let mut changed = names.to_vec();
    changed.retain(|name| !progress.is_done(name) && progress.is_skipped(name) != skip);
    let current = progress.current.clone();
    let current = current.filter(|current| skip && changed.contains(current));
    // Skip the current exercise last, because finding the next one depends on its position.
    for name in changed.iter().filter(|it| Some(*it) != current.as_ref()) {
        progress.set_skipped(name, skip);
    }
    if let Some(current) = current {
        if let Some(next) = next_pending(course, progress, Some(&current)) {
            progress.set_current(&next.name);
        }
        progress.set_skipped(&current, true);
    }
    changed
}
