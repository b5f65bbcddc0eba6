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
    let is_perfect = correct > 0 && correct == subject.questions.len();

    // After a perfect score, suggest skipping the subject's exercises, except for those that it keeps.
    let mut suggested = Vec::new();
    let mut kept = Vec::new();
    if is_perfect {
        let sections = subject.sections.iter().filter_map(|id| course.section(id));
        for name in sections.flat_map(|(_, section)| section.exercises()) {
            if progress.is_done(name) || progress.is_skipped(name) {
                continue;
            }

            if !subject.keep.contains(name) {
                suggested.push(name.clone());
            } else if let Some(exercise) = course.exercise(name)
                && !crate::is_optional(progress, exercise)
            {
                kept.push(name.clone());
            }
        }
    }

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
