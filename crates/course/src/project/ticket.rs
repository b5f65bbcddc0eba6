//! Tickets, in which the learner fixes a copy of a project's reference.

use super::history::History;
use super::patch::{self, PatchError};
use crate::{Bundle, Course, CourseError, Exercise, File, Language};

/// The name of the diff that closes a ticket.
pub const FIX: &str = "fix.diff";
/// What the name of the test that checks the learner's regression test contains.
pub const REGRESSION_TEST: &str = "your_regression_test";
/// The name of the wrong answer that [`Course::untested_fix`] returns.
pub const UNTESTED_FIX: &str = "fix-without-test";

/// What is specific to a ticket.
#[derive(Clone, Debug)]
pub struct Ticket {
    /// The name of the stage whose reference the ticket is based on.
    pub after: String,
    /// The language of the code in this version.
    pub language: Language,
    /// The languages that the ticket exists in.
    pub languages: Vec<Language>,
}

/// Turns a newly loaded exercise into a ticket.
pub(crate) fn complete(bundle: &Bundle, exercise: Exercise, after: String) -> Exercise {
    let language = Language::default();
    let exists =
        |it: &Language| *it == language || bundle.contains(&exercise.history_path(it.name()));
    let languages = Language::ALL.into_iter().filter(exists).collect();
    Exercise {
        ticket: Some(Ticket {
            after,
            language,
            languages,
        }),
        // The learner's regression test has to fail on the original code.
        previous_version: exercise.learner_tests,
        previous_version_tests: Some(REGRESSION_TEST.into()),
        ..exercise
    }
}

impl Exercise {
    /// Returns whether the exercise is a ticket.
    pub fn is_ticket(&self) -> bool {
        self.ticket.is_some()
    }

    /// Returns the name of the selected language, if the exercise is a ticket.
    pub fn ticket_language(&self) -> Option<&'static str> {
        self.ticket.as_ref().map(|ticket| ticket.language.name())
    }

    /// Returns the path of a ticket's [`History`].
    pub fn history_path(&self, language: &str) -> String {
        format!("{}/history/{language}.diff", self.dir())
    }
}

impl Course {
    /// Returns the stages up to the one that a ticket is based on, including the side stages.
    pub(super) fn base_stages(&self, ticket: &Exercise) -> Result<Vec<&Exercise>, CourseError> {
        let after = ticket.ticket.as_ref().map_or("", |it| &it.after);
        let stages = self.all_stages(ticket.project.as_deref().unwrap_or_default());
        let last = stages
            .iter()
            .position(|it| it.name == after)
            .ok_or_else(|| {
                let what =
                    format!("`after` must name a stage of the project, but \"{after}\" isn't one");
                self.bundle
                    .wrong(&format!("{}/exercise.toml", ticket.dir()), what)
            })?;
        Ok(stages[..=last].to_vec())
    }

    /// Returns the reference that a ticket is based on.
    pub fn ticket_base(&self, ticket: &Exercise, language: &str) -> Result<Vec<File>, CourseError> {
        let stages = self.base_stages(ticket)?;
        self.reference_after(stages[stages.len() - 1], language)
    }

    /// Returns the changes that lead from the reference to a ticket's code.
    pub fn history(&self, ticket: &Exercise, language: &str) -> Result<History, CourseError> {
        Ok(History::parse(
            &self.bundle.text(&ticket.history_path(language))?,
        ))
    }

    /// Returns a ticket's code as the learner gets it.
    pub(super) fn ticket_code(
        &self,
        ticket: &Exercise,
        language: &str,
    ) -> Result<Vec<File>, CourseError> {
        let mut files = self.ticket_base(ticket, language)?;
        let History { planted, commits } = self.history(ticket, language)?;
        for diff in planted.iter().chain(commits.iter().map(|it| &it.diff)) {
            patch::apply(diff, &mut files)
                .map_err(|error| self.bad_history(ticket, language, &error))?;
        }
        Ok(files)
    }

    pub(super) fn bad_history(
        &self,
        ticket: &Exercise,
        language: &str,
        error: &PatchError,
    ) -> CourseError {
        self.bundle
            .wrong(&ticket.history_path(language), error.to_string())
    }

    /// Returns the fix with the original tests, if the ticket asks for a regression test. If that
    /// passes, the original tests already fail on the original code.
    pub fn untested_fix(&self, exercise: &Exercise) -> Result<Option<Vec<File>>, CourseError> {
        if !exercise.is_ticket() || !exercise.learner_tests {
            return Ok(None);
        }
        let is_test = |file: &File| file.name.split('/').any(|part| part.starts_with("test"));
        let code = self
            .solution(exercise)?
            .into_iter()
            .filter(|file| !is_test(file));
        let tests = self.stub(exercise)?.into_iter().filter(is_test);
        Ok(Some(code.chain(tests).collect()))
    }
}
