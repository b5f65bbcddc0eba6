//! The records that `dev check --write` generates. One file holds the records of all of an
//! exercise's variants.
//!
//! No key in a record depends on the kit or the compiler. Such keys belong in the local cache of `dev
//! check`.

mod format;
mod legacy;

use std::collections::BTreeMap;

use crate::{ContentHash, Course, CourseError, Exercise, ExpectedFailures};

pub use legacy::LEGACY_RECORD_FILES;

/// The name of the file in an exercise's solution root that holds its records.
pub const RECORD_FILE: &str = "verification.toml";

/// The key of the variant whose solution is directly in the solution root. Any other variant's key
/// is the name of its subdirectory.
const DEFAULT_VARIANT: &str = "default";

/// A snapshot of the outcomes of one variant of an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// How the stub and the wrong answers fail.
    pub failures: ExpectedFailures,
    /// A hash of the exercise's own files when the outcomes were recorded. It is `None` if judging
    /// them found problems, and in records from releases up to 0.11.
    pub own_files: Option<String>,
}

impl Record {
    /// Returns whether the outcomes were recorded for the files that have this hash.
    pub fn is_for(&self, own_files: ContentHash) -> bool {
        let Some(recorded) = &self.own_files else {
            return false;
        };

        *recorded == own_files.to_string()
            || *recorded == legacy::own_files_with_outcomes(own_files, &self.failures)
    }
}

impl Exercise {
    /// Returns the path of the file that holds the records of all variants, relative to the course
    /// root.
    pub fn record_path(&self) -> String {
        format!("{}/{RECORD_FILE}", self.solution_root())
    }

    fn variant_key(&self) -> String {
        let dir = self.solution_dir();
        let subdirectory = dir.strip_prefix(&format!("{}/", self.solution_root()));
        subdirectory.unwrap_or(DEFAULT_VARIANT).to_string()
    }
}

impl Course {
    /// Loads the record of one variant of an exercise, if it has one in either format.
    ///
    /// # Errors
    /// Fails if the record exists but is unreadable or malformed.
    pub fn record(&self, exercise: &Exercise) -> Result<Option<Record>, CourseError> {
        match self.records(exercise)?.remove(&exercise.variant_key()) {
            Some(record) => Ok(Some(record)),
            None => legacy::read(&self.bundle, &exercise.solution_dir()),
        }
    }

    /// Loads an exercise's expected failures, if they have been recorded.
    ///
    /// # Errors
    /// See [`Self::record`].
    pub fn expected_failures(
        &self,
        exercise: &Exercise,
    ) -> Result<Option<ExpectedFailures>, CourseError> {
        Ok(self.record(exercise)?.map(|record| record.failures))
    }

    /// Renders the exercise's record file with a new record for this variant. The other variants
    /// keep their records, unless they no longer exist or the file is malformed.
    pub fn record_file_with(&self, exercise: &Exercise, record: Record) -> String {
        let mut records = self.records(exercise).unwrap_or_default();
        records.retain(|variant, _| {
            let files = self
                .bundle
                .list(&format!("{}/{variant}", exercise.solution_root()));
            let is_gone = files.is_ok_and(|files| files.is_empty());
            !is_gone || (variant == DEFAULT_VARIANT && exercise.causes().is_empty())
        });
        records.insert(exercise.variant_key(), record);
        format::render(&records)
    }

    fn records(&self, exercise: &Exercise) -> Result<BTreeMap<String, Record>, CourseError> {
        let path = exercise.record_path();
        if !self.bundle.contains(&path) {
            return Ok(BTreeMap::new());
        }
        self.bundle.toml(&path).map(format::into_records)
    }
}
