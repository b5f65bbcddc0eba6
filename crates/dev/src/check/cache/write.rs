//! Implements `--write`, which saves expected failures, verification records and the date of the
//! last full run in the course.

use std::path::Path;

use backlings_base::fs_util;
use backlings_course::{Bundle, Course, ExpectedFailures};

use super::proof::{self, VerificationRecord};
use crate::check::target::ExerciseCheck;
use crate::check::{CheckError, Checker, can_run};

/// The file that records the last full run, relative to the course directory.
pub(crate) const FULL_RUN: &str = "solutions/full_run.toml";

/// Returns the date of the last full run, if there was one.
pub fn last_full_run(bundle: &Bundle) -> Option<String> {
    let text = bundle.text(FULL_RUN).ok()?;
    let table: toml::Table = toml::from_str(&text).ok()?;
    Some(table.get("date")?.as_str()?.to_string())
}

impl Checker<'_> {
    /// Writes each exercise's expected failures and verification record, if they have changed.
    pub(in crate::check) fn write(
        &self,
        checks: &[ExerciseCheck<'_>],
        compiler: &str,
    ) -> Result<(), CheckError> {
        for check in checks.iter().filter(|check| can_run(check.exercise)) {
            let exercise = check.exercise;
            let Some(seen) = check.observed_failures() else {
                continue;
            };
            let known = self.course.expected_failures(exercise).ok().flatten();
            let differs =
                |known: &ExpectedFailures| known.difference(&seen, exercise.varies).is_some();
            if known.as_ref().is_none_or(differs) {
                self.write_file(&Course::expected_failures_path(exercise), &seen.to_toml())?;
            }
            if known.is_none_or(|known| known.messages_toml() != seen.messages_toml()) {
                self.write_file(&Course::messages_path(exercise), &seen.messages_toml())?;
            }
            if let Some((text, true)) = self.proof(check, compiler) {
                self.write_file(&VerificationRecord::path(exercise), &text)?;
            }
        }
        Ok(())
    }

    /// Returns the text of an exercise's verification record, and whether it differs from the file
    /// in the course.
    pub(in crate::check) fn proof(
        &self,
        check: &ExerciseCheck<'_>,
        compiler: &str,
    ) -> Option<(String, bool)> {
        let recorded = self
            .course
            .expected_failures(check.exercise)
            .ok()
            .flatten()?;
        let text = proof::to_toml(&check.results, &recorded, compiler);
        let known = self
            .course
            .bundle()
            .text(&VerificationRecord::path(check.exercise));
        let new = known.is_ok_and(|known| known == text);
        Some((text, !new))
    }

    /// Records that a full run passed today.
    pub(in crate::check) fn write_full_run(&self, compiler: &str) -> Result<(), CheckError> {
        let today = jiff::Zoned::now().date();
        let text = format!(
            "# The last run of `backlings dev check --full --write` that found no problems.\ndate = \"{today}\"\ncompiler = \"{compiler}\"\n"
        );
        self.write_file(FULL_RUN, &text)
    }

    fn write_file(&self, path: &str, text: &str) -> Result<(), CheckError> {
        let path = self
            .course
            .bundle()
            .dir()
            .unwrap_or(Path::new("."))
            .join(path);
        fs_util::write(&path, text).map_err(|source| CheckError::Write {
            path: path.display().to_string(),
            source,
        })
    }
}
