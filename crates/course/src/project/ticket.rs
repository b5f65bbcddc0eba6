//! Tickets, in which the learner fixes a copy of a project's reference.

use crate::{Bundle, Course, CourseError, Exercise, ExerciseKind, File, Language, Ticket};

/// The name of the diff that closes a ticket.
pub const FIX: &str = "fix.diff";
/// What the name of the test that checks the learner's regression test contains.
pub const REGRESSION_TEST: &str = "your_regression_test";
/// The name of the wrong answer that [`Course::untested_fix`] returns.
pub const UNTESTED_FIX: &str = "fix-without-test";

/// Returns a ticket's versions, one for each history. A ticket that has no history yet is in the
/// default language.
pub(crate) fn versions(bundle: &Bundle, exercise: &Exercise, ticket: &Ticket) -> Vec<Exercise> {
    let exists = |language: &Language| bundle.contains(&exercise.history_path(*language));
    if !Language::KNOWN.iter().any(exists) {
        return vec![exercise.clone()];
    }

    let version = |language| {
        let mut version = exercise.clone();
        version.language = language;
        version.kind = ExerciseKind::Ticket(Ticket {
            language,
            ..ticket.clone()
        });
        version
    };
    Language::KNOWN
        .into_iter()
        .filter(exists)
        .map(version)
        .collect()
}

impl Exercise {
    /// Returns whether the learner has to add a test that fails on the original code.
    pub fn asks_for_regression_test(&self) -> bool {
        self.ticket().is_some_and(|it| it.tests.learner_tests)
    }

    /// Returns the path of a ticket's history.
    pub fn history_path(&self, language: Language) -> String {
        format!("{}/history/{}.diff", self.dir(), language.name())
    }
}

impl Course {
    /// Returns the reference that a ticket is based on.
    pub fn ticket_base(
        &self,
        ticket: &Exercise,
        language: Language,
    ) -> Result<Vec<File>, CourseError> {
        self.replay_stages(ticket, language, |_, _| {})
    }

    /// Returns the code on the main branch, if the ticket is a pull request.
    pub fn merge_target(&self, ticket: &Exercise) -> Result<Option<Vec<File>>, CourseError> {
        let mut commits = self.commits(ticket)?;
        let branch = commits.iter().position(|it| it.branch.is_some());
        Ok(branch.map(|index| commits.swap_remove(index - 1).files))
    }
}

/// Must agree with the kit's `learner-tests`, which runs these files against the original code.
pub fn is_test(file: &File) -> bool {
    let mut parts = file.name.split('/');
    parts.any(|part| part.starts_with("test") || part.ends_with("_test.go") || part == "apitest")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_helpers_of_tests_count_as_tests() {
        for name in ["tests/client.py", "store_test.go", "apitest/helpers.go"] {
            assert!(is_test(&File::new(name, "")), "{name}");
        }
        assert!(!is_test(&File::new("latest.go", "")));
    }
}
