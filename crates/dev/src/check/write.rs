//! Implements `--write`, which saves the verification records and the date of the last full run in
//! the course.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context;
use backlings_base::fs_util;
use backlings_course::{Course, Exercise, LEGACY_RECORD_FILES, Record};

use super::cache::full_run::FULL_RUN;
use super::exercise_check::ExerciseCheck;
use super::options::Scope;
use super::record::Status;
use super::{Checker, can_run};

impl Checker<'_> {
    /// Writes the records that have changed or are still in an old format.
    pub(super) fn write(&self, checks: &mut [ExerciseCheck<'_>]) -> anyhow::Result<()> {
        for check in checks {
            let exercise = check.exercise;
            if self.options.scope == Scope::Records && !check.recorded.is_current() {
                continue;
            }
            let Some(record) = updated_record(self.course, check) else {
                continue;
            };
            let own_files = check.recorded.own_files;
            let matches_files = own_files.is_some_and(|hash| record.is_for(hash));
            if matches_files {
                check.recorded.status = Status::Current;
            }

            let path = exercise.record_path();
            let text = self.course.record_file_with(exercise, record);
            let saved_text = self.course.bundle().text(&path);
            let is_unchanged = saved_text.is_ok_and(|saved| saved == text);
            if !is_unchanged {
                fs_util::save(&self.path(&path), &text)?;
            }
            self.remove_legacy_record(exercise)?;
        }
        Ok(())
    }

    /// Records that a full run passed today.
    pub(super) fn write_full_run(&self, compiler: &str) -> anyhow::Result<()> {
        let today = jiff::Zoned::now().date();
        let text = format!(
            "# The last run of `backlings dev check --full --write` that found no problems.\ndate = \"{today}\"\ncompiler = \"{compiler}\"\n"
        );
        fs_util::save(&self.path(FULL_RUN), &text)
    }

    fn remove_legacy_record(&self, exercise: &Exercise) -> anyhow::Result<()> {
        let dir = self.path(&exercise.solution_dir());
        let paths = LEGACY_RECORD_FILES.iter().map(|name| dir.join(name));
        for path in paths.filter(|path| path.exists()) {
            fs::remove_file(&path).with_context(|| format!("cannot delete {}", path.display()))?;
        }
        Ok(())
    }

    fn path(&self, path: &str) -> PathBuf {
        let dir = self.course.bundle().dir();
        dir.unwrap_or(Path::new(".")).join(path)
    }
}

/// Returns the record to save. An exercise that couldn't be judged keeps the one it has.
fn updated_record(course: &Course, check: &ExerciseCheck<'_>) -> Option<Record> {
    let own_files = check.recorded.own_files.map(|hash| hash.to_string());
    let mut saved_record = check.recorded.record.clone();
    if let Some(record) = &mut saved_record
        && check.recorded.is_current()
    {
        // This converts the key of an earlier release.
        record.own_files.clone_from(&own_files);
    }

    if !can_run(check.exercise) || check.results.is_empty() {
        return saved_record;
    }
    let Some(failures) = check.failures() else {
        return saved_record;
    };

    let has_findings = check
        .results
        .values()
        .flat_map(|result| &result.findings)
        .any(|finding| finding.counts(course));
    if !has_findings {
        return Some(Record {
            failures,
            own_files,
        });
    }

    // Without the hash, new outcomes stay outdated until the findings are fixed.
    match saved_record {
        Some(record) if record.failures == failures => Some(record),
        _ => Some(Record {
            failures,
            own_files: None,
        }),
    }
}
