//! `placement.toml`, the questions of the placement test.

use std::collections::HashSet;

use serde::Deserialize;

use crate::{Course, CourseError};

const FILE: &str = "placement.toml";
/// The most wrong choices that a question can have, which keeps it on one screen.
const MAX_DISTRACTORS: usize = 5;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PlacementFile {
    #[serde(rename = "subject")]
    subjects: Vec<Subject>,
}

/// A group of sections that a learner can test out of.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Subject {
    /// The identifier that the learner's answers are stored under.
    pub id: String,
    /// The display title.
    pub title: String,
    /// The ids of the sections to suggest skipping if every answer is correct.
    pub sections: Vec<String>,
    /// The names of the frequently asked problems in those sections, which are never suggested.
    #[serde(default)]
    pub keep: Vec<String>,
    /// The questions, in order.
    #[serde(rename = "question")]
    pub questions: Vec<Question>,
}

/// A multiple-choice question.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The question.
    pub text: String,
    /// The correct choice.
    pub answer: String,
    /// The wrong choices.
    pub distractors: Vec<String>,
    /// Why the answer is correct.
    pub explanation: String,
}

impl Question {
    /// Returns the choices in a shuffled order that is the same on every run.
    pub fn choices(&self) -> Vec<&str> {
        let all = std::iter::once(&self.answer).chain(&self.distractors);
        let mut choices: Vec<&str> = all.map(String::as_str).collect();
        let seed = self.text.bytes().map(u64::from).sum();
        fastrand::Rng::with_seed(seed).shuffle(&mut choices);
        choices
    }
}

impl Course {
    /// Loads the placement test, which is empty if the course has none.
    ///
    /// # Errors
    /// Fails if `placement.toml` is malformed.
    pub fn placement(&self) -> Result<Vec<Subject>, CourseError> {
        match self.bundle().locate(FILE) {
            Some(path) => Ok(self.bundle().toml::<PlacementFile>(&path)?.subjects),
            None => Ok(Vec::new()),
        }
    }

    /// Validates the placement test and returns a message for each error.
    pub fn placement_errors(&self) -> Vec<String> {
        let subjects = match self.placement() {
            Ok(subjects) => subjects,
            Err(error) => return vec![error.to_string()],
        };

        let mut errors = Vec::new();
        let mut ids = HashSet::new();
        for subject in &subjects {
            let mut report =
                |what: &str| errors.push(format!("subject \"{}\": {what}", subject.id));
            if !ids.insert(&subject.id) {
                report("the id is used twice; rename one");
            }
            if subject.questions.is_empty() {
                report("add at least one question");
            }

            for id in &subject.sections {
                if self.section(id).is_none() {
                    report(&format!("the section \"{id}\" does not exist"));
                }
            }
            for name in &subject.keep {
                if !self.is_current_name(name) {
                    report(&format!("the exercise \"{name}\" does not exist"));
                }
            }

            for (number, question) in (1..).zip(&subject.questions) {
                if !(1..=MAX_DISTRACTORS).contains(&question.distractors.len()) {
                    report(&format!(
                        "question {number} needs 1 to {MAX_DISTRACTORS} distractors"
                    ));
                }
                if question.distractors.contains(&question.answer) {
                    report(&format!(
                        "question {number} lists its answer as a distractor"
                    ));
                }
            }
        }
        errors
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn official_placement_test_keeps_the_essential_coding_problems() {
        let course = Course::in_repository();
        let essential = course.guide().unwrap().plan.unwrap().coding.exercises;
        let subjects = course.placement().unwrap();
        for name in &essential {
            let is_kept = subjects.iter().any(|subject| subject.keep.contains(name));
            assert!(is_kept, "{name}");
        }
    }

    #[test]
    fn official_placement_test_is_valid_and_cannot_be_passed_with_one_letter() {
        let course = Course::in_repository();
        assert_eq!(course.placement_errors(), [""; 0]);
        let subjects = course.placement().unwrap();
        assert!(!subjects.is_empty());
        for subject in subjects {
            let position = |question: &Question| {
                let choices = question.choices();
                choices.iter().position(|choice| *choice == question.answer)
            };
            let positions: HashSet<_> = subject.questions.iter().map(position).collect();
            assert!(positions.len() > 1, "{}", subject.id);
        }
    }
}
