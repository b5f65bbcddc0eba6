//! Parses the JSON events of libtest, Rust's test harness, as they arrive.
//!
//! On a stable toolchain, libtest prints JSON if `RUSTC_BOOTSTRAP=1` is set for the test binary.
//! It isn't set for the compiler, where it would enable unstable features in the learner's code.
//! The exit code can't be trusted, because a test can call `exit(0)`. A pass therefore requires an
//! `ok` event for each expected test, plus the final summary.

pub(crate) mod report;
pub(crate) mod text;

use serde::{Deserialize, Serialize};

use crate::external::line_buffer::{Line, LineBuffer};
use report::{Report, TestResult};
use text::Plain;

/// libtest's output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Format {
    /// JSON events.
    #[default]
    Json,
    /// Human-readable text, which doesn't say which file defines a test.
    Plain,
}

impl Format {
    /// Returns the arguments that select this format.
    pub fn arguments(self) -> &'static [&'static str] {
        match self {
            Self::Json => &["-Z", "unstable-options", "--format", "json"],
            Self::Plain => &["--format", "pretty", "--color", "never"],
        }
    }
}

/// Builds a [`Report`] from chunks of output.
#[derive(Default)]
pub struct Reader {
    lines: LineBuffer,
    pub report: Report,
    /// The parser for the text format, or `None` for JSON.
    plain: Option<Plain>,
}

impl Reader {
    pub fn new(format: Format) -> Self {
        Self {
            plain: (format == Format::Plain).then(Plain::default),
            ..Self::default()
        }
    }

    /// Consumes a chunk of stdout. Returns whether it completed an event.
    pub fn push(&mut self, bytes: &[u8]) -> bool {
        let report = &mut self.report;
        let plain = &mut self.plain;
        let mut saw_event = false;
        self.lines
            .push(bytes, &mut |line| saw_event |= consume(line, plain, report));
        saw_event
    }

    /// Returns the numbers of finished tests and of all tests, without those known to be ignored.
    pub fn progress(&self) -> (usize, usize) {
        let results = || self.report.tests.iter().filter_map(|it| it.end.as_ref());
        let ignored = results().filter(|it| **it == TestResult::Ignored).count();
        let total = self.report.planned.saturating_sub(ignored);
        (results().count() - ignored, total)
    }

    /// Consumes any unterminated last line and returns the report.
    pub fn finish(mut self) -> Report {
        if let Some(line) = self.lines.finish() {
            consume(line, &mut self.plain, &mut self.report);
        }
        self.report
    }
}

#[derive(Deserialize)]
struct Event {
    #[serde(rename = "type")]
    kind: String,
    event: String,
    name: Option<String>,
    test_count: Option<usize>,
    stdout: Option<String>,
    message: Option<String>,
}

/// The prefix of every event. It may appear mid-line if a test printed something without a newline.
const EVENT: &[u8] = b"{ \"type\": \"";

/// Adds a line to the report. Returns whether it had an event.
fn consume(line: Line, plain: &mut Option<Plain>, report: &mut Report) -> bool {
    match plain {
        Some(plain) => plain.line(&String::from_utf8_lossy(&line.head), report),
        None => consume_json(&line, report),
    }
}

/// Adds a line of the JSON format to the report. Returns whether it had an event.
fn consume_json(line: &Line, report: &mut Report) -> bool {
    let Some((start, event)) = find_event(line) else {
        report.print_bytes(&line.head);
        return false;
    };

    if start > 0 {
        report.print_bytes(&line.head[..start]);
    }
    record(event, report)
}

/// Returns the event in a line, and the index at which it starts.
fn find_event(line: &Line) -> Option<(usize, Event)> {
    let start = line
        .head
        .windows(EVENT.len())
        .position(|window| window == EVENT)?;
    Some((start, parse(line, start)?))
}

/// Applies an event to the report. Returns whether the event is of a known kind.
fn record(event: Event, report: &mut Report) -> bool {
    match (event.kind.as_str(), event.event.as_str(), event.name) {
        ("suite", "started", _) => report.planned = event.test_count.unwrap_or(0),
        ("suite", _, _) => report.finished = true,
        ("test", "started", Some(name)) => report.start(name),
        ("test", "ok", Some(name)) => {
            report.end(&name, TestResult::Ok);
            report.printed.extend(event.stdout.map(|text| (name, text)));
        }
        ("test", "ignored", Some(name)) => report.end(&name, TestResult::Ignored),
        ("test", "failed", Some(name)) => {
            let output = event.stdout.unwrap_or_default();
            report.end(
                &name,
                TestResult::Failed {
                    output,
                    message: event.message,
                },
            );
        }
        _ => return false,
    }
    true
}

fn parse(line: &Line, start: usize) -> Option<Event> {
    if line.dropped == 0 {
        return serde_json::from_slice(&line.head[start..]).ok();
    }
    serde_json::from_slice(&join(&line.head[start..], &line.tail, line.dropped)).ok()
}

/// Reassembles valid JSON from an event whose long `stdout` was truncated in the middle, without
/// splitting an escape sequence.
fn join(head: &[u8], tail: &[u8], dropped: usize) -> Vec<u8> {
    const LONGEST_ESCAPE: usize = 6;
    let free_of_escapes = |at: usize, bytes: &[u8]| {
        bytes[at.saturating_sub(LONGEST_ESCAPE)..at]
            .iter()
            .all(|byte| *byte != b'\\' && byte.is_ascii())
    };
    let end = (1..=head.len())
        .rev()
        .find(|&at| free_of_escapes(at, head))
        .unwrap_or(0);
    let from = (LONGEST_ESCAPE..tail.len())
        .find(|&at| free_of_escapes(at, tail))
        .unwrap_or(tail.len());
    let mut event = head[..end].to_vec();
    event.extend_from_slice(format!("\\n… {dropped} bytes cut …\\n").as_bytes());
    event.extend_from_slice(&tail[from..]);
    event
}

/// A test in the output of `--list --format json`. The location points to the test's name, even if
/// a macro generated the test.
#[derive(Deserialize)]
struct Listed {
    #[serde(default)]
    ignore: bool,
    event: String,
    name: String,
    source_path: String,
    start_line: usize,
    start_col: usize,
}

/// Parses `--list` output and returns the tests that `source` defines, in source order, without the
/// ignored ones.
pub fn listed(output: &[u8], source: &str) -> Vec<String> {
    let tests = output
        .split(|&byte| byte == b'\n')
        .filter_map(|line| serde_json::from_slice::<Listed>(line).ok());
    let mut tests: Vec<Listed> = tests
        .filter(|test| test.event == "discovered" && test.source_path.replace('\\', "/") == source)
        .filter(|test| !test.ignore)
        .collect();
    tests.sort_by_key(|test| (test.start_line, test.start_col));
    tests.into_iter().map(|test| test.name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(output: &[u8]) -> Report {
        let mut reader = Reader::default();
        for chunk in output.chunks(7) {
            reader.push(chunk);
        }
        reader.finish()
    }

    #[test]
    fn an_ignored_test_is_not_counted_as_progress() {
        let mut reader = Reader::default();
        reader.push(
            br#"{ "type": "suite", "event": "started", "test_count": 3 }
{ "type": "test", "event": "started", "name": "serve" }
{ "type": "test", "name": "serve", "event": "ignored" }
"#,
        );
        assert_eq!(reader.progress(), (0, 2));
    }

    #[test]
    fn parses_a_run() {
        let report = read(
            br#"{ "type": "suite", "event": "started", "test_count": 3 }
{ "type": "test", "event": "started", "name": "tests::a" }
{ "type": "test", "event": "started", "name": "tests::b" }
{ "type": "test", "name": "tests::a", "event": "ok" }
printed past the harness
no newline{ "type": "test", "name": "tests::b", "event": "failed", "stdout": "one\ntwo" }
{ "type": "test", "event": "started", "name": "tests::c" }
{ "type": "test", "name": "tests::c", "event": "ignored" }
{ "type": "suite", "event": "failed", "passed": 1, "failed": 1, "ignored": 1, "measured": 0, "filtered_out": 0, "exec_time": 0.1 }
"#,
        );
        let ends: Vec<_> = report
            .tests
            .iter()
            .map(|test| test.end.as_ref().unwrap())
            .collect();
        let failed = TestResult::Failed {
            output: "one\ntwo".into(),
            message: None,
        };
        assert_eq!(ends, [&TestResult::Ok, &failed, &TestResult::Ignored]);
        assert!(report.finished);
        assert_eq!(report.planned, 3);
        assert_eq!(report.other, b"printed past the harness\nno newline\n");
    }

    #[test]
    fn a_run_without_a_summary_is_unfinished() {
        let report = read(b"{ \"type\": \"test\", \"event\": \"started\", \"name\": \"a\" }\n");
        assert!(!report.finished);
        assert_eq!(
            (report.tests[0].name.as_str(), &report.tests[0].end),
            ("a", &None)
        );
    }

    #[test]
    fn a_truncated_event_keeps_its_name_and_the_end_of_its_output() {
        for filler in ["plain text ", "\\n\\u001b[31m\\\\\\\"", "ä€🦀"] {
            let mut output = b"{ \"type\": \"test\", \"name\": \"tests::loud\", \"event\": \"failed\", \"stdout\": \"".to_vec();
            while output.len() < 2 << 20 {
                output.extend_from_slice(filler.as_bytes());
            }
            output.extend_from_slice(b"panicked at src.rs:1:1: the reason\\n\" }\n");
            let report = read(&output);
            let Some(TestResult::Failed { output, .. }) = &report.tests[0].end else {
                panic!("{filler}: {report:?}")
            };
            assert!(output.contains("bytes cut"), "{filler}");
            assert!(output.ends_with("the reason\n"), "{filler}");
            assert!(report.other.is_empty());
        }
    }

    #[test]
    fn invalid_events_are_treated_as_output() {
        let report = read(b"{ \"type\": \"test\", nonsense\n\xff\xfe\n");
        assert!(report.tests.is_empty());
        assert_eq!(report.other, b"{ \"type\": \"test\", nonsense\n\xff\xfe\n");
    }

    #[test]
    fn lists_the_tests_of_one_file_in_source_order() {
        let test = |name: &str, path: &str, line: usize, column: usize| {
            format!(
                "{{ \"type\": \"test\", \"event\": \"discovered\", \"name\": \"{name}\", \"ignore\": false, \"ignore_message\": \"\", \"source_path\": \"{path}\", \"start_line\": {line}, \"start_col\": {column}, \"end_line\": {line}, \"end_col\": 99 }}\n"
            )
        };
        let output = [
            "{ \"type\": \"suite\", \"event\": \"discovery\" }\n".to_string(),
            test("mine::a", "x/x.rs", 1, 1),
            test("tests::a", "x/tests.rs", 40, 4),
            test("tests::deep::b", "x\\\\tests.rs", 9, 30),
            test("tests::r#match", "x/tests.rs", 9, 4),
            "{ \"type\": \"suite\", \"event\": \"completed\", \"tests\": 4 }\n".to_string(),
        ];
        assert_eq!(
            listed(output.concat().as_bytes(), "x/tests.rs"),
            ["tests::r#match", "tests::deep::b", "tests::a"]
        );
    }
}
