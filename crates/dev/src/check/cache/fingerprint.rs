//! The keys that identify verification records. They extend the judge's fingerprints with the house
//! rules and the files of each target.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::{ContentHash, Course, CourseError, Exercise, ExpectedFailure, File, Runner};
use backlings_judge::fingerprint::{code, hash, text};
use backlings_judge::{EnvironmentError, Fingerprints, Judge};

use super::own_files;
use crate::check::target::TargetKind;

/// Computes the record keys for one course.
pub struct Keys<'a> {
    /// For each runner that is being checked, the compiler's version and host triple, or the
    /// interpreter's version. A record stores it separately from its keys, so the keys can be
    /// checked with any compiler.
    compilers: BTreeMap<Runner, String>,
    fingerprints: Fingerprints<'a>,
}

impl<'a> Keys<'a> {
    /// Looks up the compilers that `variants` need. A missing Python isn't an error here: checking
    /// the records doesn't need it, and a verdict says how to install it.
    pub fn new(
        course: &'a Course,
        judge: &Judge,
        variants: &[Exercise],
    ) -> Result<Self, EnvironmentError> {
        let mut compilers = BTreeMap::new();
        for runner in BTreeSet::from_iter(variants.iter().map(Exercise::runner)) {
            let compiler = match runner {
                Runner::Rust => {
                    let toolchain = judge.toolchain()?;
                    format!("{} {}", toolchain.version, toolchain.host)
                }
                Runner::Python | Runner::Go => judge.compiler(runner).unwrap_or_default(),
            };
            compilers.insert(runner, compiler);
        }
        Ok(Self {
            compilers,
            fingerprints: Fingerprints::new(course),
        })
    }

    /// Returns the compiler that judges `exercise`.
    pub fn compiler(&self, exercise: &Exercise) -> &str {
        self.compilers
            .get(&exercise.runner())
            .map_or("", String::as_str)
    }

    /// Lists all of the compilers.
    pub fn compilers(&self) -> String {
        Vec::from_iter(self.compilers.values().map(String::as_str)).join(", ")
    }

    /// Hashes the inputs that all targets of an exercise share.
    pub fn exercise(&self, course: &Course, exercise: &Exercise) -> Result<Inputs, CourseError> {
        let rules = serde_json::json!(course.house_rules());
        let with_rules = |fingerprint| hash(&format!("{fingerprint} {rules}"), []);
        let own = self.fingerprints.own_tests(exercise)?;
        let all = exercise
            .edits_project()
            .then(|| self.fingerprints.exercise(exercise));
        let all = all.transpose()?;
        Ok(Inputs {
            own: with_rules(own),
            with_regressions: all.map(with_rules),
            tests: all.unwrap_or(own),
            own_files: own_files::fingerprint(course, exercise)?,
        })
    }
}

/// The hashes of the inputs that all targets of an exercise have in common.
#[derive(Clone, Copy, Default)]
pub struct Inputs {
    pub(crate) own: ContentHash,
    /// For a stage, the same with the earlier stages' tests.
    pub(crate) with_regressions: Option<ContentHash>,
    /// See [`backlings_course::Verification::tests`].
    pub(crate) tests: ContentHash,
    pub(crate) own_files: ContentHash,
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
