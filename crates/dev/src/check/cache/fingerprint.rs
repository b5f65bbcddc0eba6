//! The keys that identify verification records. They extend the judge's fingerprints with the house
//! rules and the files of each target.

use backlings_course::{ContentHash, Course, CourseError, Exercise, ExpectedFailure, File};
use backlings_judge::fingerprint::{code, hash, text};
use backlings_judge::{Fingerprints, Toolchain};

use crate::check::target::TargetKind;

/// Computes the record keys for one course.
pub struct Keys<'a> {
    /// The compiler version and host triple. A record stores them separately from its keys, so the
    /// keys can be checked with any compiler.
    pub compiler: String,
    fingerprints: Fingerprints<'a>,
}

impl<'a> Keys<'a> {
    pub fn new(course: &'a Course, toolchain: &'a Toolchain) -> Self {
        Self {
            compiler: format!("{} {}", toolchain.version, toolchain.host),
            fingerprints: Fingerprints::new(course, toolchain),
        }
    }

    /// Hashes the inputs that all targets of an exercise share.
    pub fn exercise(
        &self,
        course: &Course,
        exercise: &Exercise,
    ) -> Result<ContentHash, CourseError> {
        let fingerprint = self.fingerprints.exercise(exercise)?;
        let rules = serde_json::json!(course.house_rules());
        Ok(hash(&format!("{fingerprint} {rules}"), []))
    }
}

/// Returns the key of a target that consists of these files.
pub(crate) fn target_key(context: ContentHash, kind: &TargetKind, files: &[File]) -> String {
    let files = files.iter().map(|file| {
        let content = match kind {
            // Comments and formatting matter to rustfmt and clippy, so hash the full text.
            TargetKind::Lints => text(&file.bytes),
            _ => code(&file.name, &file.bytes),
        };
        (file.name.clone(), content)
    });
    hash(&context.to_string(), files).to_string()
}

/// Combines a target's key with its outcome, so that editing the expected failures by hand
/// invalidates the record.
pub(crate) fn seal(key: &str, outcome: &ExpectedFailure) -> String {
    let tests = outcome.tests.join(" ");
    let parts = [key, &outcome.verdict, &tests].map(|part| ("", part.as_bytes()));
    let messages = outcome.messages.iter();
    let messages = messages.map(|(test, message)| (test.as_str(), message.as_bytes()));
    ContentHash::of(parts.into_iter().chain(messages)).to_string()
}
