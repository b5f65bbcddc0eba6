//! Implements `--write`, which saves expected failures, verification records and the date of the
//! last full run in the course.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util;
use backlings_course::{Exercise, LEGACY_RECORD_FILES, Record};

use super::cache::fingerprint::Keys;
use super::cache::full_run::FULL_RUN;
use super::cache::record;
use super::exercise_check::ExerciseCheck;
use super::{CheckError, Checker, can_run};

impl Checker<'_> {
    /// Writes the records that have changed or are still in the old format.
    pub(super) fn write(
        &self,
        checks: &[ExerciseCheck<'_>],
        keys: &Keys<'_>,
    ) -> Result<(), CheckError> {
        for check in checks {
            let exercise = check.exercise;
            let known = self.course.record(exercise).ok().flatten();
            let Some(record) = updated(known, check, keys.compiler(exercise)) else {
                continue;
            };
            let path = exercise.record_path();
            let text = self.course.record_file_with(exercise, record);
            if !self.course.bundle().text(&path).is_ok_and(|it| it == text) {
                self.write_file(&path, &text)?;
            }
            self.remove_legacy_record(exercise)?;
        }
        Ok(())
    }

    /// Returns whether an exercise's record lists other targets as verified than this check does.
    pub(super) fn is_unrecorded(&self, check: &ExerciseCheck<'_>, compiler: &str) -> bool {
        let known = self.course.record(check.exercise).ok().flatten();
        known.is_some_and(|known| {
            known.verification
                != record::verification(check.inputs, &check.results, &known.failures, compiler)
        })
    }

    /// Records that a full run passed today.
    pub(super) fn write_full_run(&self, compiler: &str) -> Result<(), CheckError> {
        let today = jiff::Zoned::now().date();
        let text = format!(
            "# The last run of `backlings dev check --full --write` that found no problems.\ndate = \"{today}\"\ncompiler = \"{compiler}\"\n"
        );
        self.write_file(FULL_RUN, &text)
    }

    fn remove_legacy_record(&self, exercise: &Exercise) -> Result<(), CheckError> {
        let dir = self.path(&exercise.solution_dir());
        let paths = LEGACY_RECORD_FILES.iter().map(|name| dir.join(name));
        for path in paths.filter(|path| path.exists()) {
            fs::remove_file(&path).map_err(|source| write_error(&path, source))?;
        }
        Ok(())
    }

    fn write_file(&self, path: &str, text: &str) -> Result<(), CheckError> {
        let path = self.path(path);
        fs_util::write(&path, text).map_err(|source| write_error(&path, source))
    }

    fn path(&self, path: &str) -> PathBuf {
        let dir = self.course.bundle().dir();
        dir.unwrap_or(Path::new(".")).join(path)
    }
}

/// Returns the record to save. An exercise that couldn't be judged keeps the `known` one.
fn updated(known: Option<Record>, check: &ExerciseCheck<'_>, compiler: &str) -> Option<Record> {
    let exercise = check.exercise;
    let Some(seen) = check.observed_failures().filter(|_| can_run(exercise)) else {
        return known;
    };
    let failures = match known.map(|known| known.failures) {
        Some(known) if known.difference(&seen, exercise.varies).is_none() => {
            known.with_messages_of(seen)
        }
        _ => seen,
    };
    Some(Record {
        verification: record::verification(check.inputs, &check.results, &failures, compiler),
        failures,
    })
}

fn write_error(path: &Path, source: std::io::Error) -> CheckError {
    CheckError::Write {
        path: path.display().to_string(),
        source,
    }
}
