//! Finds the subjects in which the learner needed the most help, and what to do about each.

use std::cmp::Reverse;

use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::{Activity, Progress, Round};

use super::DAILY_MINUTES;

const MAX_SUBJECTS: usize = 3;
/// Seeing a solution counts as much as this many hints.
const SOLUTION_WEIGHT: u32 = 4;
/// A subject that took less help than this many hints isn't weak.
const MIN_WEIGHT: u32 = 2;

/// A chapter or, for the exercises that have none, a topic.
#[derive(Clone, Debug)]
pub struct WeakSubject<'c> {
    pub title: &'c str,
    /// The number of exercises whose solution the learner saw before they passed.
    pub solutions: u32,
    pub hints: u32,
    pub remedy: Remedy<'c>,
}

/// What to do about a weak subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy<'c> {
    /// Solve this exercise again.
    Review(&'c str),
    /// Read the chapter of this section, because the exercise is unfinished or takes too long to repeat.
    Read(&'c str),
    /// Work on this exercise, which has no chapter.
    Open(&'c str),
}

/// An exercise whose latest round took help.
struct Helped<'c, 'a> {
    exercise: &'c Exercise,
    subject: &'c str,
    round: &'a Round,
}

/// Returns the weakest few subjects, weakest first. Only an exercise's latest round counts, so a review
/// without help clears it.
pub fn weak_subjects<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
) -> Vec<WeakSubject<'c>> {
    let mut helped_exercises = Vec::new();
    for exercise in course.exercises() {
        if let Some(round) = latest_round(progress, activity, &exercise.name)
            && weight(round) > 0
        {
            helped_exercises.push(Helped {
                exercise,
                subject: subject_of(course, exercise),
                round,
            });
        }
    }
    helped_exercises.sort_by_key(|it| (it.subject, Reverse(weight(it.round))));

    // Each group is one subject, and starts with the exercise that took the most help.
    let total_weight =
        |group: &[Helped<'_, '_>]| group.iter().map(|it| weight(it.round)).sum::<u32>();
    let latest_start = |group: &[Helped<'_, '_>]| group.iter().map(|it| it.round.began).max();
    let mut groups: Vec<_> = helped_exercises
        .chunk_by(|one, next| one.subject == next.subject)
        .collect();
    groups.retain(|group| total_weight(group) >= MIN_WEIGHT);
    groups.sort_by_key(|group| Reverse((total_weight(group), latest_start(group))));
    groups.truncate(MAX_SUBJECTS);

    let describe = |group: &[Helped<'c, '_>]| WeakSubject {
        title: group[0].subject,
        solutions: group.iter().map(|it| u32::from(it.round.solution)).sum(),
        hints: group.iter().map(|it| it.round.hints).sum(),
        remedy: remedy(course, progress, group[0].exercise),
    };
    groups.into_iter().map(describe).collect()
}

fn latest_round<'a>(progress: &Progress, activity: &'a Activity, name: &str) -> Option<&'a Round> {
    let effort = activity.exercises.get(name)?;
    if progress.is_done(name) {
        effort.rounds.last()
    } else if effort.has_own_code {
        effort.open_round()
    } else {
        None
    }
}

fn weight(round: &Round) -> u32 {
    round.hints + SOLUTION_WEIGHT * u32::from(round.solution)
}

fn subject_of<'c>(course: &'c Course, exercise: &Exercise) -> &'c str {
    match course.section_of(exercise) {
        Some(section) => &section.title,
        None => &course.topic(exercise).title,
    }
}

/// Chooses the remedy for the exercise that took the most help in its subject.
fn remedy<'c>(course: &'c Course, progress: &Progress, exercise: &'c Exercise) -> Remedy<'c> {
    let name = &exercise.name;
    let can_review = !progress.awaits_pass(name)
        && exercise.can_be_reviewed()
        && unavailable(exercise).is_none();
    if can_review && exercise.minutes <= DAILY_MINUTES {
        return Remedy::Review(name);
    }

    if let Some(section) = course.section_of(exercise) {
        let chapter = section.chapter_path(course.topic(exercise));
        if course.bundle().contains(&chapter) {
            return Remedy::Read(&section.id);
        }
    }

    if can_review {
        Remedy::Review(name)
    } else {
        Remedy::Open(name)
    }
}
