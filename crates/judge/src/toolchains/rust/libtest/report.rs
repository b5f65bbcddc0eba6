//! The results of one run of a test binary, whichever of libtest's formats they were parsed from.

use std::time::Instant;

use crate::Failure;

/// How many bytes of other output to retain.
const KEEP_OTHER: usize = 64 << 10;

/// Everything that libtest reported during one run.
#[derive(Debug, Default)]
pub struct Report {
    /// The tests that started, in order.
    pub tests: Vec<TestRun>,
    /// The number of tests that libtest planned to run.
    pub planned: usize,
    /// Whether the final summary was seen.
    pub finished: bool,
    /// The names and output of the passing tests that printed something. Requires `--show-output`.
    pub printed: Vec<(String, String)>,
    /// Any output other than libtest's events.
    pub other: Vec<u8>,
}

impl Report {
    /// Records that a test started.
    pub fn start(&mut self, name: String) {
        self.tests.push(TestRun::new(name, None));
    }

    /// Records a line that didn't come from libtest.
    pub fn print(&mut self, line: &str) {
        self.print_bytes(line.as_bytes());
    }

    /// Like [`Report::print`], for a line that may not be UTF-8.
    pub fn print_bytes(&mut self, line: &[u8]) {
        if self.other.len() < KEEP_OTHER {
            self.other.extend_from_slice(line);
            self.other.push(b'\n');
        }
    }

    /// Records a test's result.
    pub fn end(&mut self, name: &str, end: TestResult) {
        match self.tests.iter_mut().find(|test| test.name == name) {
            Some(test) => test.end = Some(end),
            None => self.tests.push(TestRun::new(name.to_string(), Some(end))),
        }
    }
}

/// A test that has started.
#[derive(Debug)]
pub struct TestRun {
    /// The test's full name, as libtest reports it.
    pub name: String,
    /// The result, or `None` while the test is running.
    pub end: Option<TestResult>,
    /// When its start event arrived.
    pub since: Instant,
}

impl TestRun {
    fn new(name: String, end: Option<TestResult>) -> Self {
        Self {
            name,
            end,
            since: Instant::now(),
        }
    }
}

/// The result of one test.
#[derive(Debug, PartialEq, Eq)]
pub enum TestResult {
    Ok,
    Ignored,
    Failed {
        /// The test's output, including the panic message.
        output: String,
        /// libtest's own explanation, if it gave one.
        message: Option<String>,
    },
    /// A failure that needs no parsing, because the test runner described it.
    Described(Failure),
}
