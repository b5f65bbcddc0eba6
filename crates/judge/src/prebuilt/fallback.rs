//! Decides whether the judge uses an exercise's prebuilt tests, or needs a compiler.

use backlings_course::{Course, Exercise};

use super::{Executable, explain, find};
use crate::context::untrusted::Trust;
use crate::{EnvironmentError, Judge, Toolchain};

impl Judge {
    /// Like [`Self::compiler`], but also succeeds if the exercise can be judged without one.
    ///
    /// # Errors
    /// Fails with installation instructions if the exercise needs a compiler and there is none.
    pub fn compiler_for(
        &self,
        course: &Course,
        exercise: &Exercise,
    ) -> Result<String, EnvironmentError> {
        let error = match self.compiler(exercise.runner()) {
            Ok(compiler) => return Ok(compiler),
            Err(error) => error,
        };

        if !exercise.needs().writes_rust() && self.has_prebuilt_tests(course, exercise) {
            return Ok("prebuilt".into());
        }
        Err(explain(self, exercise, error))
    }

    /// Returns the toolchain for compiling the exercise's tests. If prebuilt tests should have made
    /// that unnecessary, the error says what is wrong with them.
    pub(crate) fn toolchain_for(
        &self,
        exercise: &Exercise,
    ) -> Result<&Toolchain, EnvironmentError> {
        self.toolchain()
            .map_err(|error| explain(self, exercise, error))
    }

    pub(crate) fn has_prebuilt_tests(&self, course: &Course, exercise: &Exercise) -> bool {
        self.prebuilt_binary(course, exercise).is_some()
    }

    pub(crate) fn prebuilt_binary(
        &self,
        course: &Course,
        exercise: &Exercise,
    ) -> Option<Executable> {
        // Untrusted code gets tests that write receipts, and those are compiled for each run.
        if !self.uses_prebuilt_tests || self.trust != Trust::Trusted {
            return None;
        }
        find(course, exercise)
    }
}
