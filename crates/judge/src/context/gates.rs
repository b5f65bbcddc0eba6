//! Holds each test of a stage at its first statement, until the judge lets it start.
//!
//! libtest only starts tests in alphabetical order, and a process for each would keep them from sharing a
//! running service. So libtest starts all of them, and each waits for a lock on a file with its name. The
//! judge adds that code itself, so it works with any copy of the kit.

use std::collections::HashMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use backlings_course::{Exercise, File};

use crate::sources::rust_source::test_functions;

/// The environment variable with the directory of the lock files. Without it, no test waits.
pub(crate) const VARIABLE: &str = "BACKLINGS_GATES_DIR";

/// What a test binary needs for a scheduled run.
pub(crate) struct Scheduling {
    /// A directory that no other run uses, and that the tests can write to.
    pub(crate) dir: PathBuf,
    /// The tests that wait at a gate.
    pub(crate) gated_tests: Vec<String>,
}

/// Adds the gates to a stage's or a ticket's tests.
pub(crate) fn add_to(exercise: &Exercise, files: &mut [File]) {
    if !exercise.edits_project() {
        return;
    }
    if let Some(tests) = files.iter_mut().find(|it| it.name == exercise.tests_file()) {
        tests.bytes = with_gates(&tests.text()).into_bytes();
    }
}

/// Adds no line breaks, so messages keep their line numbers.
fn with_gates(source: &str) -> String {
    let mut result = source.to_string();
    for test in test_functions::find(source).iter().rev() {
        let Some(path) = &test.path else {
            continue;
        };

        let name = file_name(path);
        let open = format!("::std::fs::File::open(::std::path::Path::new(&dir).join({name:?}))");
        let wait = format!("::std::env::var_os({VARIABLE:?}).map(|dir| {open}?.lock_shared())");
        result.insert_str(test.body.end, " }");
        result.insert_str(test.body.start, &format!("{{ let _ = {wait}; "));
    }
    result
}

/// Returns the names of the tests in `source` that get a gate.
pub(crate) fn gated_tests(source: &str) -> Vec<String> {
    let tests = test_functions::find(source).into_iter();
    tests.filter_map(|test| test.path).collect()
}

fn file_name(test: &str) -> String {
    format!("{}.lock", test.replace(':', "-"))
}

/// The gates that are still closed. Dropping this opens them.
pub(crate) struct Gates {
    locks: HashMap<String, fs::File>,
}

impl Gates {
    /// Closes the gates of `tests`. This fails if the file system doesn't support locking.
    pub(crate) fn close<'a>(dir: &Path, tests: impl Iterator<Item = &'a str>) -> io::Result<Self> {
        let mut locks = HashMap::new();
        for test in tests {
            let file = fs::File::create(dir.join(file_name(test)))?;
            file.try_lock()?;
            locks.insert(test.to_string(), file);
        }
        Ok(Self { locks })
    }

    pub(crate) fn open(&mut self, test: &str) {
        // Closing the file isn't enough while a child that is being spawned shares it.
        if let Some(file) = self.locks.remove(test) {
            file.unlock().log_error("starting a test");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_named_test_gets_a_gate_on_its_own_line() {
        let source = "#[test]\nfn a() {}\nmod m {\n#[test]\nfn b() -> R { Ok(()) }\n}\nfn helper() {}\n\
                      macro_rules! t { ($n:ident) => { #[test] fn $n() {} } }\n";

        let gated = with_gates(source);

        assert_eq!(gated_tests(source), ["a", "m::b"]);
        let lines = Vec::from_iter(gated.lines());
        assert!(lines[1].starts_with("fn a() { let _ =") && lines[1].contains("\"a.lock\""));
        assert!(lines[4].contains("\"m--b.lock\"") && lines[4].ends_with("; { Ok(()) } }"));
        assert_eq!(gated.matches(VARIABLE).count(), 2);
        assert_eq!(lines.len(), source.lines().count());
    }
}
