//! Confirms that tests really passed, without relying on the test binary's output.
//!
//! A submission shares a process with its tests, so it can print anything that libtest can. Each
//! test therefore also writes a *receipt* after its last statement: a directory named after a keyed
//! hash of the test's name. The key is different for every submission.
//!
//! The key is in a module with a random name. `include_str!("tests.rs")` reveals that name, but
//! only as a string, which can't be used in a path or in another `include_str!`. The module's file
//! is deleted before the tests run, so the only remaining copy of the key is in the machine code.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_course::{Exercise, File};

use super::instrument::{Instrumented, instrument};
use crate::{Verdict, VerdictKind};

/// The source of the module that writes receipts, without its constants.
const SIGNER: &str = include_str!("signer.rs.txt");

/// The receipts of one submission for one exercise.
#[derive(PartialEq, Eq)]
pub(crate) struct Receipts {
    /// The directory that the tests write their receipts to.
    pub(super) dir: PathBuf,
    key: (u64, u64),
    /// The name of the module that contains the key.
    module: String,
    instrumented: Instrumented,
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
    /// Generates a key and creates `dir`. `tests` is the source of the course's `tests.rs`.
    pub(crate) fn new(dir: PathBuf, exercise: &Exercise, tests: &str) -> io::Result<Self> {
        fs::create_dir_all(&dir)?;
        // Unlike `fastrand`, this is seeded by the operating system, and one value doesn't reveal
        // the others.
        let random = || RandomState::new().hash_one(0);
        let module = format!("receipts_{:016x}", random());
        let signer = format!("crate::{}{module}", exercise.test_prefix());
        Ok(Self {
            dir,
            key: (random(), random()),
            module,
            instrumented: instrument(tests, &signer),
        })
    }

    /// Returns the source of a `tests.rs` whose tests write receipts.
    pub(super) fn tests_source(&self) -> String {
        let source = &self.instrumented.source;
        let module = &self.module;
        format!("{source}\n#[path = \"{module}.rs\"] mod {module};")
    }

    /// Returns the file that contains the key. It must be staged next to `tests.rs`.
    pub(super) fn key_file(&self) -> File {
        let key = self.key;
        let dir = self.dir.to_string_lossy();
        let constants = format!("const KEY: (u64, u64) = {key:?};\nconst DIR: &str = {dir:?};\n");
        File {
            name: format!("{}.rs", self.module),
            bytes: [SIGNER, &constants].concat().into_bytes(),
        }
    }

    /// Deletes the key's file from the staged exercise directory.
    pub(super) fn remove_key_file(&self, dir: &Path) -> io::Result<()> {
        fs::remove_file(dir.join(self.key_file().name))
    }

    /// Corrects `verdict` if it counts a test as passed that should have a receipt but doesn't.
    pub(crate) fn check(&self, exercise: &Exercise, verdict: &mut Verdict) -> Confirmed {
        let confirmed_tests: BTreeSet<String> = verdict
            .passed
            .iter()
            .filter(|test| self.has_receipt(exercise, test))
            .cloned()
            .collect();

        let mut has_all_receipts = true;
        let mut forged_passes = Vec::new();
        for test in &self.instrumented.tests {
            if confirmed_tests.contains(test) {
                continue;
            }
            has_all_receipts = false;
            if verdict.passed.contains(test) {
                forged_passes.push(test);
            }
        }
        reject(verdict, &forged_passes);

        // Keep reports reproducible if the compiler quotes a rewritten line.
        for diagnostic in &mut verdict.diagnostics {
            diagnostic.rendered = diagnostic.rendered.replace(&self.module, "receipts");
        }

        Confirmed {
            is_complete: has_all_receipts && !self.instrumented.has_generated,
            listed: verdict.expected.clone(),
            tests: confirmed_tests,
        }
    }

    fn has_receipt(&self, exercise: &Exercise, test: &str) -> bool {
        // The standard library's other hashers may differ between our compiler and the course's.
        #[expect(deprecated)]
        let mut hasher = std::hash::SipHasher::new_with_keys(self.key.0, self.key.1);
        hasher.write(format!("{}::{}{test}", exercise.name, exercise.test_prefix()).as_bytes());
        self.dir.join(hasher.finish().to_string()).exists()
    }
}

impl Confirmed {
    /// Takes the verdict's word for tests that can't write receipts. They are still compared with
    /// the reference solution's.
    pub(crate) fn as_reported(verdict: &Verdict) -> Self {
        Self {
            tests: verdict.passed.iter().cloned().collect(),
            listed: verdict.expected.clone(),
            is_complete: false,
        }
    }

    /// Corrects `verdict` unless it has all the receipts that the reference solution
    /// earned. If there is no working `reference`, it must have at least one.
    pub fn require(&self, reference: Option<&Self>, verdict: &mut Verdict) {
        let missing: Vec<String> = match reference {
            Some(reference) => reference.tests.difference(&self.tests).cloned().collect(),
            None if self.tests.is_empty() => verdict.passed.clone(),
            None => Vec::new(),
        };
        reject(verdict, &Vec::from_iter(&missing));
        // Tests that the submission made up must not raise its count either.
        let real = &reference.unwrap_or(self).listed;
        verdict.passed.retain(|test| real.contains(test));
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
