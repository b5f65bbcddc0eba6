//! The keys of the local cache. They extend the judge's fingerprints, which cover the kit, with the
//! compiler, the backlings release, the house rules and the files of each target.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::{ContentHash, Course, CourseError, Exercise, File, Runner};
use backlings_judge::fingerprint::{Normalizer, hash, text};
use backlings_judge::{EnvironmentError, Fingerprints, Judge};

use crate::check::target::TargetKind;

/// Computes the cache keys for one course.
pub struct Keys<'a> {
    /// For each runner that is being checked, the compiler's version and host triple, or the
    /// interpreter's version.
    compilers: BTreeMap<Runner, String>,
    fingerprints: Fingerprints<'a>,
}

impl<'a> Keys<'a> {
    /// Looks up the compilers that `variants` need. A missing Python or Go isn't an error here,
    /// because a verdict says how to install it.
    pub fn new(
        course: &'a Course,
        judge: &Judge,
        variants: &[Exercise],
    ) -> Result<Self, EnvironmentError> {
        let mut compilers = BTreeMap::new();
        let runners: BTreeSet<Runner> = variants.iter().map(Exercise::runner).collect();
        for runner in runners {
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
    fn compiler(&self, exercise: &Exercise) -> &str {
        self.compilers
            .get(&exercise.runner())
            .map_or("", String::as_str)
    }

    /// Lists all of the compilers.
    pub fn compilers(&self) -> String {
        let compilers: Vec<&str> = self.compilers.values().map(String::as_str).collect();
        compilers.join(", ")
    }

    /// Hashes the inputs that all targets of an exercise share.
    pub fn exercise(&self, course: &Course, exercise: &Exercise) -> Result<Inputs, CourseError> {
        let rules = serde_json::json!(course.house_rules());
        let compiler = self.compiler(exercise);
        let release = env!("CARGO_PKG_VERSION");
        let extend = |fingerprint| hash(&format!("{fingerprint} {rules} {compiler} {release}"), []);

        let own = extend(self.fingerprints.own_tests(exercise)?);
        let with_regressions = if exercise.edits_project() {
            Some(extend(self.fingerprints.exercise(exercise)?))
        } else {
            None
        };
        Ok(Inputs {
            own,
            with_regressions,
        })
    }
}

/// The hashes of the inputs that all targets of an exercise have in common.
#[derive(Clone, Copy)]
pub struct Inputs {
    pub(crate) own: ContentHash,
    /// For a stage, the same with the earlier stages' tests.
    pub(crate) with_regressions: Option<ContentHash>,
}

/// Returns the key of a target that consists of these files.
pub(crate) fn target_key(
    context: ContentHash,
    normalizer: &Normalizer<'_>,
    kind: &TargetKind,
    files: &[File],
) -> String {
    let files = files.iter().map(|file| {
        let content = match kind {
            // Comments and formatting matter to rustfmt and clippy, so hash the full text.
            TargetKind::Lints => text(&file.bytes),
            _ => normalizer.code(&file.name, &file.bytes),
        };
        (file.name.clone(), content)
    });
    hash(&context.to_string(), files).to_string()
}
