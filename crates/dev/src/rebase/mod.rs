//! Rebases wrong-answer diffs onto a solution that has changed.

mod history;
mod merge;

use std::path::Path;

use anyhow::Context as _;
use backlings_course::{Course, Exercise, File, WrongAnswer, WrongAnswerError};

use super::scaffold::wrong_answer::{text_of, unified_diff};
pub use history::History;

/// The outcome of rebasing one diff.
pub enum Outcome {
    /// The diff still applies and was left unchanged.
    UpToDate,
    /// The diff was rewritten.
    Rebased,
    /// The diff needs a manual fix and was left unchanged.
    Failed(RebaseError),
}

/// Why a diff cannot be rebased.
#[derive(Debug, thiserror::Error)]
pub enum RebaseError {
    #[error(transparent)]
    Invalid(#[from] WrongAnswerError),
    #[error("the diff does not apply to any committed revision of the solution either")]
    NoBase,
    #[error("the solution and the mistake both changed {file} at `{code}`")]
    Conflict { file: String, code: String },
    #[error("the current solution already contains the mistake")]
    NoMistake,
}

/// Rebases the diffs of an exercise in the course directory `dir`. Returns each diff's path and
/// outcome.
pub fn exercise(
    dir: &Path,
    course: &Course,
    exercise: &Exercise,
    history: &History<'_>,
) -> anyhow::Result<Vec<(String, Outcome)>> {
    let solution = course.solution(exercise)?;
    // Reading the history is slow, so it waits until a diff needs it.
    let mut earlier_solutions = None;

    let mut outcomes = Vec::new();
    for (name, answer) in course.wrong_answers(exercise)? {
        let path = format!("{}/wrong/{name}.diff", exercise.solution_dir());
        let current = course.wrong_answer_base(exercise, &name, &solution)?;

        let answer = match answer {
            Ok(answer) => answer,
            Err(error) => {
                outcomes.push((path, Outcome::Failed(error.into())));
                continue;
            }
        };

        let outcome = match answer.apply(&current) {
            Ok(_) => Outcome::UpToDate,
            Err(WrongAnswerError::DoesNotApply { .. }) => {
                if earlier_solutions.is_none() {
                    earlier_solutions = Some(history.solutions(exercise)?);
                }
                let bases = earlier_solutions.as_deref().unwrap_or_default();

                match rebase(&answer, bases, &current) {
                    Ok(text) => {
                        std::fs::write(dir.join(&path), text)
                            .with_context(|| format!("cannot write {path}"))?;
                        Outcome::Rebased
                    }
                    Err(error) => Outcome::Failed(error),
                }
            }
            Err(error) => Outcome::Failed(error.into()),
        };
        outcomes.push((path, outcome));
    }
    Ok(outcomes)
}

/// Returns the new text of a diff. Its base is the first of the `earlier` solutions that it applies
/// to.
fn rebase(
    answer: &WrongAnswer,
    earlier: &[Vec<File>],
    current: &[File],
) -> Result<String, RebaseError> {
    let (base, wrong) = earlier
        .iter()
        .find_map(|base| Some((base, answer.apply(base).ok()?)))
        .ok_or(RebaseError::NoBase)?;

    let mut diff = String::new();
    for ((base_file, wrong_file), current_file) in base.iter().zip(&wrong).zip(current) {
        let name = current_file.name.clone();
        let result = merge::merge(
            &name,
            &text_of(base_file),
            &text_of(wrong_file),
            &text_of(current_file),
        );
        let bytes = match result {
            Ok(merged) => merged.into_bytes(),
            Err(merge::Conflict { code }) => {
                return Err(RebaseError::Conflict { file: name, code });
            }
        };
        diff.push_str(&unified_diff(current_file, &File { name, bytes }));
    }

    if diff.is_empty() {
        return Err(RebaseError::NoMistake);
    }

    // Make sure that the new diff can be read and applied.
    let text = format!("{}{diff}", answer.head);
    WrongAnswer::parse(&answer.name, &text)?.apply(current)?;
    Ok(text)
}
