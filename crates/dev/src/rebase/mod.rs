//! Rebases wrong-answer diffs onto a solution that has changed.

mod history;
mod merge;

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Context as _;
use backlings_course::project::patch;
use backlings_course::{Course, Exercise, File, WrongAnswer, WrongAnswerError};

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
    #[error("it didn't apply before this change either")]
    AlreadyBroken,
    #[error("the solution and the diff both changed {file} at `{code}`")]
    Conflict { file: String, code: String },
    #[error("the solution and the diff both changed {0}, and one of them adds or removes it")]
    FileConflict(String),
    #[error("the reference already contains one of its commits")]
    NoChange,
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
pub(crate) fn rebase(
    answer: &WrongAnswer,
    earlier: &[Vec<File>],
    current: &[File],
) -> Result<String, RebaseError> {
    let (base, wrong) = earlier
        .iter()
        .find_map(|base| Some((base, answer.apply(base).ok()?)))
        .ok_or(RebaseError::NoBase)?;

    let diff = patch::diff(current, &merge_files(base, &wrong, current)?);
    if diff.is_empty() {
        return Err(RebaseError::NoMistake);
    }

    // Make sure that the new diff can be read and applied.
    let text = format!("{}{diff}", answer.head);
    WrongAnswer::parse(&answer.name, &text)?.apply(current)?;
    Ok(text)
}

/// Takes the changes between `base` and `changed`, and applies them to `current`. The result is sorted
/// by name.
pub(crate) fn merge_files(
    base: &[File],
    changed: &[File],
    current: &[File],
) -> Result<Vec<File>, RebaseError> {
    let sides = [base, changed, current];
    let names: BTreeSet<&String> = sides.into_iter().flatten().map(|it| &it.name).collect();

    let mut files = Vec::new();
    for name in names {
        let text_in = |side: &[File]| {
            let file = side.iter().find(|it| it.name == *name)?;
            Some(file.text().replace("\r\n", "\n"))
        };
        let merged = match sides.map(text_in) {
            [base, changed, current] if changed == base || changed == current => current,
            [base, changed, current] if current == base => changed,
            [Some(base), Some(changed), Some(current)] => {
                let merged = merge::merge(name, &base, &changed, &current);
                Some(
                    merged.map_err(|merge::Conflict { code }| RebaseError::Conflict {
                        file: name.clone(),
                        code,
                    })?,
                )
            }
            _ => return Err(RebaseError::FileConflict(name.clone())),
        };
        files.extend(merged.map(|text| File::new(name, text)));
    }
    Ok(files)
}
