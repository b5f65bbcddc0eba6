//! Known wrong answers, and the verification records of how they fail.

pub(crate) mod expected_failures;
mod hint_conditions;
pub(crate) mod record;
mod shared_hints;
pub(crate) mod verdict_name;
pub(crate) mod wrong_answer;

use std::borrow::Cow;

use crate::exercise::causes::{OTHER_FIX, SEED, seed_file};
use crate::project::ticket;
use crate::{Course, CourseError, Exercise, File, WrongAnswer, WrongAnswerError};
use wrong_answer::NamedWrongAnswer;

impl Course {
    /// Returns an exercise's wrong answers, sorted by name. Each has its own parse result.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn wrong_answers(&self, exercise: &Exercise) -> Result<Vec<NamedWrongAnswer>, CourseError> {
        let folder = format!("{}/wrong", exercise.solution_dir());
        let mut found = Vec::new();
        for path in self.bundle.list(&folder)? {
            let file = path.rsplit('/').next().unwrap_or_default();
            if let Some(name) = file.strip_suffix(".diff") {
                let text = self.bundle.text(&path)?;
                found.push((name.to_string(), WrongAnswer::parse(name, &text)));
            }
        }
        Ok(found)
    }

    /// Returns the files that the wrong answer `name` is a diff against.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn wrong_answer_base<'f>(
        &self,
        exercise: &Exercise,
        name: &str,
        solution: &'f [File],
    ) -> Result<Cow<'f, [File]>, CourseError> {
        match WrongAnswer::language(name) {
            Some(language) if exercise.is_stage() => {
                Ok(self.reference_after(exercise, language)?.into())
            }
            _ => Ok(solution.into()),
        }
    }

    /// Loads one wrong answer. The inner result is an error if it is malformed.
    ///
    /// # Errors
    /// Fails if its file is unreadable.
    pub fn wrong_answer(
        &self,
        exercise: &Exercise,
        name: &str,
    ) -> Result<Result<WrongAnswer, WrongAnswerError>, CourseError> {
        let path = format!("{}/wrong/{name}.diff", exercise.solution_dir());
        Ok(WrongAnswer::parse(name, &self.bundle.text(&path)?))
    }

    /// Returns the solutions for the other causes, as named wrong answers with this cause's seed.
    pub fn other_fixes(
        &self,
        exercise: &Exercise,
    ) -> Result<Vec<(String, Vec<File>)>, CourseError> {
        let own = exercise.cause();

        let mut fixes = Vec::new();
        for (cause, name) in exercise.causes().iter().enumerate() {
            if cause == own {
                continue;
            }
            let mut files = self.solution(&exercise.variant(cause))?;
            files.retain(|file| file.name != SEED);
            files.push(seed_file(own as u64));
            fixes.push((format!("{OTHER_FIX}{name}"), files));
        }
        Ok(fixes)
    }

    /// Returns the fix with the original tests, if the ticket asks for a regression test. If that
    /// passes, the original tests already fail on the original code.
    pub fn untested_fix(&self, exercise: &Exercise) -> Result<Option<Vec<File>>, CourseError> {
        if !exercise.asks_for_regression_test() {
            return Ok(None);
        }

        let code = self
            .solution(exercise)?
            .into_iter()
            .filter(|file| !ticket::is_test(file));
        let tests = self.stub(exercise)?.into_iter().filter(ticket::is_test);
        Ok(Some(code.chain(tests).collect()))
    }
}
