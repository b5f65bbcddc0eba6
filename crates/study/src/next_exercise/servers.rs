//! Says which servers and programs a learner's roadmap is waiting for, and how much depends on them.

use backlings_base::text::{and_list, count};
use backlings_course::{Course, Exercise, FULL_ROADMAP};
use backlings_judge::EnvironmentError;
use backlings_judge::needs::{missing_products, missing_software};
use backlings_progress::Progress;

use crate::note::Note;
use crate::{roadmap_exercises, today};

/// How much work ahead a missing server is worth an interruption. This is about two weeks.
const NOTICE_MINUTES: u32 = 20 * 60;

/// The pending exercises that need a server or a program which this machine doesn't have.
pub struct Waiting<'c>(Vec<&'c Exercise>);

/// A server or a program that this machine doesn't have, and the pending exercises that need it.
pub struct MissingProduct<'c> {
    pub product: &'static str,
    pub error: EnvironmentError,
    pub exercises: Vec<&'c Exercise>,
}

impl<'c> Waiting<'c> {
    /// Returns `None` if none of the exercises is waiting.
    pub fn among(progress: &Progress, exercises: &[&'c Exercise]) -> Option<Self> {
        let mut waiting = exercises.to_vec();
        waiting.retain(|exercise| is_waiting(progress, exercise));
        if waiting.is_empty() {
            return None;
        }
        Some(Self(waiting))
    }

    /// Says how much work is left out, and what to install.
    pub fn summary(&self) -> String {
        let products: Vec<_> = self.products().into_iter().map(|it| it.product).collect();
        format!(
            "{} will wait until you install {}.",
            amount(&self.0),
            and_list(&products)
        )
    }

    /// Says for each product what is wrong, how much depends on it and how to install it.
    pub fn instructions(&self) -> Vec<String> {
        let mut instructions = Vec::new();
        for missing in self.products() {
            let error = missing.error;
            let amount = amount(&missing.exercises);
            instructions.push(format!(
                "{}. It is needed for {amount}. {}",
                error.what, error.help
            ));
        }
        instructions
    }

    /// Returns the missing servers and programs, in the order in which they are needed.
    pub fn products(&self) -> Vec<MissingProduct<'c>> {
        let mut missing: Vec<MissingProduct<'c>> = Vec::new();
        for &exercise in &self.0 {
            for (product, error) in missing_products(exercise) {
                match missing.iter_mut().find(|it| it.product == product) {
                    Some(known) => known.exercises.push(exercise),
                    None => missing.push(MissingProduct {
                        product,
                        error,
                        exercises: vec![exercise],
                    }),
                }
            }
        }
        missing
    }
}

fn is_waiting(progress: &Progress, exercise: &Exercise) -> bool {
    is_pending(progress, exercise) && missing_software(exercise).is_some()
}

fn is_pending(progress: &Progress, exercise: &Exercise) -> bool {
    !progress.is_done(&exercise.name) && !progress.is_skipped(&exercise.name)
}

fn amount(exercises: &[&Exercise]) -> String {
    let minutes: u32 = exercises.iter().map(|it| it.minutes).sum();
    format!(
        "{} (about {} h)",
        count(exercises.len(), "exercise"),
        minutes.div_ceil(60)
    )
}

/// Returns the roadmap's exercises, or none while the learner follows an interview plan.
fn followed<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    match progress.active_interview_plan(today()) {
        Some(_) => Vec::new(),
        None => roadmap_exercises(course, progress),
    }
}

/// Returns what the learner's own roadmap is waiting for.
pub fn waiting<'c>(course: &'c Course, progress: &Progress) -> Option<Waiting<'c>> {
    Waiting::among(progress, &followed(course, progress))
}

/// Like [`waiting`], but returns `None` until the learner is close to such an exercise.
pub fn waiting_soon<'c>(course: &'c Course, progress: &Progress) -> Option<Waiting<'c>> {
    let mut minutes_ahead = 0;
    for exercise in followed(course, progress) {
        if is_waiting(progress, exercise) {
            return waiting(course, progress);
        }
        if is_pending(progress, exercise) {
            minutes_ahead += exercise.minutes;
        }
        if minutes_ahead > NOTICE_MINUTES {
            break;
        }
    }
    None
}

/// Returns a short reminder for the start of watch mode. The whole course has optional labs for
/// every server, so it only gets a note when the learner reaches one. Someone who hasn't passed
/// anything yet has just been told by `init`.
pub fn reminder(course: &Course, progress: &Progress) -> Option<String> {
    if progress.roadmap() == FULL_ROADMAP || progress.done.is_empty() {
        return None;
    }

    let waiting = waiting_soon(course, progress)?;
    Some(format!(
        "{} `backlings doctor` shows how.",
        waiting.summary()
    ))
}

/// Returns a note if the roadmap has a waiting exercise right before `current`.
pub(crate) fn passed_over_note(
    course: &Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<Note> {
    let exercises = followed(course, progress);
    let position = exercises.iter().position(|it| it.name == current.name)?;
    let before = exercises[..position].iter().rev();
    let before = before.filter(|it| !progress.is_skipped(&it.name));
    let first = before.take_while(|it| is_waiting(progress, it)).last()?;
    note_if_waiting(progress, first, &exercises)
}

/// Returns a note if the roadmap has a waiting exercise right after `passed`.
pub fn skipped_lab_note(course: &Course, progress: &Progress, passed: &Exercise) -> Option<Note> {
    let exercises = followed(course, progress);
    let position = exercises.iter().position(|it| it.name == passed.name)?;
    note_if_waiting(progress, exercises.get(position + 1)?, &exercises)
}

fn note_if_waiting(progress: &Progress, exercise: &Exercise, all: &[&Exercise]) -> Option<Note> {
    let error = missing_software(exercise)?;
    if !is_waiting(progress, exercise) {
        return None;
    }

    Some(Note::PassedOver {
        exercise: exercise.name.clone(),
        error,
        waiting: Waiting::among(progress, all)?.summary(),
    })
}
