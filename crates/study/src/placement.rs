//! Scores the placement test, and suggests what to skip.

use backlings_course::{Course, Subject};
use backlings_progress::Progress;
use serde::Serialize;

/// The learner's result in one subject.
#[derive(Serialize)]
pub struct Score<'a> {
    pub subject: &'a str,
    pub title: &'a str,
    pub questions: usize,
    pub answered: usize,
    pub correct: usize,
    pub sections: &'a [String],
    /// The exercises to suggest skipping, without those that are already done or skipped.
    pub suggested: Vec<String>,
    /// The frequently asked problems that stay even if the subject is skipped.
    pub kept: Vec<String>,
}

/// Returns whether each answer that the learner has given in a subject was correct.
pub fn answers<'c>(progress: &'c Progress, subject: &Subject) -> &'c [bool] {
    let answers = progress.placement.get(&subject.id);
    let answers = answers.map_or(&[][..], Vec::as_slice);
    &answers[..answers.len().min(subject.questions.len())]
}

pub fn score<'a>(course: &Course, progress: &Progress, subject: &'a Subject) -> Score<'a> {
    let answers = answers(progress, subject);
    let correct = answers.iter().filter(|correct| **correct).count();
    let is_known = correct > 0 && correct == subject.questions.len();

    let known_sections = if is_known {
        subject.sections.as_slice()
    } else {
        &[]
    };
    let (mut kept, suggested): (Vec<_>, _) = known_sections
        .iter()
        .filter_map(|id| course.section(id))
        .flat_map(|(_, section)| section.exercises())
        .filter(|name| !progress.is_done(name) && !progress.is_skipped(name))
        .cloned()
        .partition(|name| subject.keep.contains(name));
    kept.retain(|name| {
        course
            .exercise(name)
            .is_some_and(|it| !crate::is_optional(progress, it))
    });

    Score {
        subject: &subject.id,
        title: &subject.title,
        questions: subject.questions.len(),
        answered: answers.len(),
        correct,
        sections: &subject.sections,
        suggested,
        kept,
    }
}
