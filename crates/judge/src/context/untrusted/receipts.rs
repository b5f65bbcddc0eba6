//! Confirms that tests really passed, without relying on the test binary's output.
//!
//! A submission shares a process with its tests, so it can print anything that the harness can. Each
//! test therefore also writes a *receipt* after its last statement: a directory named after a keyed
//! hash that identifies the test. The key is different for every submission. The modules `rust`, `go`
//! and `python` add the code that writes the receipts, and hide it from the submission.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::path::PathBuf;
use std::{fs, io};

use backlings_base::fs_util;
use backlings_course::{Exercise, Runner};

use super::rust::{Instrumented, instrument};
use crate::{Verdict, VerdictKind};

/// Starts the name of the directory with which Go and Python tests report that the submission has
/// changed the harness. The rest says how. A file could be a link to one of the teacher's.
const TAMPERED: &str = "tampered ";

/// The receipts of one submission for one exercise.
#[derive(PartialEq, Eq)]
pub(crate) struct Receipts {
    /// The directory that the tests write their receipts to.
    pub(in crate::context) dir: PathBuf,
    pub(super) key: (u64, u64),
    /// The name of the Rust module or the Go package that contains the secrets.
    pub(super) module: String,
    /// What precedes a test's name in the hash. In Rust, it is the path of the tests' module.
    namespace: String,
    /// The rewritten `tests.rs`, which is empty in the other languages.
    pub(super) instrumented: Instrumented,
}

/// The tests that are known to have passed, because they wrote a receipt.
#[derive(Debug)]
pub struct Confirmed {
    tests: BTreeSet<String>,
    /// The required tests, according to the test binary.
    listed: Vec<String>,
    /// Whether `tests` certainly has all the tests that can write a receipt. If not, the submission
    /// may have hidden some from the test list, or they may be disabled on this machine.
    pub is_complete: bool,
}

impl Receipts {
    /// Generates a key and creates `dir`. `tests` is the source of the course's tests.
    pub(crate) fn new(dir: PathBuf, exercise: &Exercise, tests: &str) -> io::Result<Self> {
        fs::create_dir_all(&dir)?;
        // Unlike `fastrand`, this is seeded by the operating system, and one value doesn't reveal
        // the others.
        let random = || RandomState::new().hash_one(0);
        let module = format!("receipts_{:016x}", random());
        let instrumented = match exercise.runner() {
            Runner::Rust => {
                instrument(tests, &format!("crate::{}{module}", exercise.test_prefix()))
            }
            Runner::Python | Runner::Go => Instrumented::default(),
        };

        Ok(Self {
            dir,
            key: (random(), random()),
            module,
            namespace: format!("{}::{}", exercise.name, exercise.test_prefix()),
            instrumented,
        })
    }

    /// Returns the number that a test's receipt is named after.
    pub(super) fn secret(&self, test: &str) -> u64 {
        // The standard library's other hashers may differ between our compiler and the course's.
        #[expect(deprecated)]
        let mut hasher = std::hash::SipHasher::new_with_keys(self.key.0, self.key.1);
        hasher.write(format!("{}{test}", self.namespace).as_bytes());
        hasher.finish()
    }

    /// Returns the path of a test's receipt.
    fn path(&self, test: &str) -> PathBuf {
        self.dir.join(self.secret(test).to_string())
    }

    /// Returns the start of the path that reports tampering.
    pub(super) fn tampering_prefix(&self) -> String {
        self.dir.join(TAMPERED).to_string_lossy().into()
    }

    /// Corrects `verdict` if it counts a test as passed that should have a receipt but doesn't.
    pub(crate) fn check(&self, exercise: &Exercise, verdict: &mut Verdict) -> Confirmed {
        let confirmed_tests: BTreeSet<String> = verdict
            .passed
            .iter()
            .filter(|test| self.has_receipt(exercise.runner(), test, &verdict.expected))
            .cloned()
            .collect();

        // Only Rust has tests that can't write a receipt.
        let signing_tests = match exercise.runner() {
            Runner::Rust => self.instrumented.tests.clone(),
            Runner::Python | Runner::Go => verdict.passed.clone(),
        };
        let mut unconfirmed = Vec::from_iter(&signing_tests);
        unconfirmed.retain(|test| !confirmed_tests.contains(*test));
        let has_all_receipts = unconfirmed.is_empty();
        unconfirmed.retain(|test| verdict.passed.contains(test));
        reject(verdict, &unconfirmed);

        if let Some(change) = self.reported_tampering() {
            verdict.passed.clear();
            verdict.kind = VerdictKind::Tampered {
                what: format!("the submission {change}"),
            };
        }

        // Keep reports reproducible if the compiler quotes a rewritten line.
        for diagnostic in &mut verdict.diagnostics {
            diagnostic.rendered = diagnostic.rendered.replace(&self.module, "receipts");
        }

        Confirmed {
            // The other languages' lists of tests come from a process that the submission runs in.
            is_complete: exercise.runner() == Runner::Rust
                && has_all_receipts
                && !self.instrumented.has_generated,
            listed: verdict.expected.clone(),
            tests: confirmed_tests,
        }
    }

    fn has_receipt(&self, runner: Runner, test: &str, listed: &[String]) -> bool {
        match runner {
            Runner::Rust | Runner::Go => self.path(test).exists(),
            Runner::Python => {
                let position = listed.iter().position(|name| name == test);
                position.is_some_and(|it| self.path(&it.to_string()).exists())
            }
        }
    }

    fn reported_tampering(&self) -> Option<String> {
        fs_util::entries(&self.dir).iter().find_map(|path| {
            let change = path.file_name()?.to_str()?.strip_prefix(TAMPERED)?;
            Some(change.to_string())
        })
    }
}

impl Confirmed {
    /// Corrects `verdict` unless it has all the receipts that the reference solution
    /// earned. If there is no working `reference`, it must have at least one.
    pub fn require(&self, reference: Option<&Self>, mut verdict: Verdict) -> Verdict {
        let missing: Vec<String> = match reference {
            Some(reference) => reference.tests.difference(&self.tests).cloned().collect(),
            None if self.tests.is_empty() => verdict.passed.clone(),
            None => Vec::new(),
        };
        reject(&mut verdict, &Vec::from_iter(&missing));
        // Tests that the submission made up must not raise its count either.
        let real = &reference.unwrap_or(self).listed;
        verdict.passed.retain(|test| real.contains(test));
        verdict
    }
}

/// Records that `tests` didn't pass, whatever the test binary printed.
fn reject(verdict: &mut Verdict, tests: &[&String]) {
    verdict.passed.retain(|test| !tests.contains(&test));
    if verdict.kind == VerdictKind::Passed && !tests.is_empty() {
        let names: Vec<&str> = tests.iter().map(|test| test.as_str()).collect();
        verdict.kind = VerdictKind::Tampered {
            what: format!(
                "the output reports a pass that could not be confirmed for {}",
                names.join(", ")
            ),
        };
    }
}
